/** Draws what happened in a run, on which node and in which order. It does not know where the run comes from. */
import { useEffect, useMemo, useRef } from 'preact/hooks';
import type { Run } from '#content/figure.ts';
import { classNames } from '#ui/styles/class-names.ts';
import { Events, Lifelines, TimeAxis } from './layers.tsx';
import { heightOf, layOut, type DiagramLayout, type Spot } from './lay-out.ts';
import type { EventMark } from './mark.ts';
import { NAME_LINE_PX } from './columns.ts';
import css from './space-time-diagram.module.css';
import { useNearby } from './use-nearby.ts';
import { useOverflow } from './use-overflow.ts';
import { useWidth } from './use-width.ts';

interface SpaceTimeDiagramProps {
  readonly run: Run;
  /** How many events to draw, counted from the first. The picture leaves room for the rest, unless `isOpen` is set. */
  readonly until?: number;
  /** Whether the learner has yet to predict what happens next. The picture then ends after the events drawn so far. */
  readonly isOpen?: boolean;
  /** The index of the event to point out. */
  readonly selected?: number | null;
  /** Called when an event is tapped. The list beside the picture must offer the same, because not everybody can tap. */
  readonly onSelect?: ((index: number) => void) | undefined;
  /** Describes the picture to screen readers. */
  readonly label: string;
  /** Draws everything larger by this factor, as a larger size of text does. */
  readonly zoom?: number;
  readonly spots?: readonly Spot[];
  readonly selectedSpot?: string | null;
  /** The ids of the correct spots, once the question is answered. The chosen spot is then marked as right or wrong. */
  readonly rightSpots?: readonly string[] | undefined;
  readonly onSelectSpot?: (id: string) => void;
}

const NO_SPOTS: readonly Spot[] = [];
const QUESTION_PX = 36;

export function SpaceTimeDiagram(props: SpaceTimeDiagramProps) {
  const { run, until = run.events.length, isOpen = false, selected = null, label, spots = NO_SPOTS } = props;
  const frame = useRef<HTMLDivElement>(null);
  const width = useWidth(frame, run.nodes.length, props.zoom);
  const layout = useMemo(() => layOut(run, width, spots), [run, width, spots]);
  const height = isOpen ? heightOf(layout, until) + QUESTION_PX : layout.height;
  useKeptInView(frame, layout, selected, isOpen);
  const scrolls = useOverflow(frame, [layout, height]);
  const [nearby, followScroll] = useNearby(frame, height + layout.headHeight);

  const choose = (event: MouseEvent) => {
    const target = event.target instanceof Element ? event.target : null;
    const spot = target?.closest('[data-spot]')?.getAttribute('data-spot');
    const index = target?.closest('[data-event]')?.getAttribute('data-event');
    if (spot) props.onSelectSpot?.(spot);
    else if (index) props.onSelect?.(Number(index));
  };
  const mark = selected === null || selected >= until ? undefined : layout.marks[selected];
  return (
    <div
      class={css.frame}
      ref={frame}
      onScroll={followScroll}
      {...(scrolls && { tabIndex: 0, role: 'group', 'aria-label': 'Diagram' })}
    >
      <Names layout={layout} />
      <svg
        class={css.picture}
        data-taps={props.onSelect || props.onSelectSpot ? 'yes' : undefined}
        viewBox={`${-layout.axisWidth} 0 ${width} ${height}`}
        width={width}
        height={height}
        role="img"
        aria-label={label}
        onClick={choose}
      >
        <TimeAxis layout={layout} height={height} />
        <Lifelines layout={layout} />
        {mark && <Highlight mark={mark} />}
        <Events layout={layout} until={until} nearby={nearby} />
        <Spots layout={layout} selected={props.selectedSpot ?? null} right={props.rightSpots} />
        {isOpen && <OpenQuestion x={layout.width / 2} y={height - QUESTION_PX / 2 - 2} />}
      </svg>
    </div>
  );
}

/** Marks the place where the run will continue after the learner's prediction. */
function OpenQuestion({ x, y }: { readonly x: number; readonly y: number }) {
  return (
    <g class={css.question}>
      <rect x={x - 58} y={y - 14} width="116" height="28" rx="14" />
      <text x={x} y={y + 4} text-anchor="middle">
        your prediction
      </text>
    </g>
  );
}

/** The names are a separate picture, so that they stay visible while a long run scrolls. */
function Names({ layout }: { readonly layout: DiagramLayout }) {
  const names = useRef<SVGSVGElement>(null);
  // The names stick to the frame, so they have to move down by as much of the frame as has left the window.
  useEffect(() => {
    const follow = () => {
      const top = names.current?.parentElement?.getBoundingClientRect().top ?? 0;
      names.current?.style.setProperty('--scrolled-away', `${Math.max(0, -top)}px`);
    };
    addEventListener('scroll', follow, true);
    return () => removeEventListener('scroll', follow, true);
  }, []);
  return (
    <svg
      ref={names}
      class={css.names}
      viewBox={`${-layout.axisWidth} 0 ${layout.axisWidth + layout.width} ${layout.headHeight}`}
      width={layout.axisWidth + layout.width}
      height={layout.headHeight}
      aria-hidden="true"
    >
      {layout.columns.map((column) => (
        <text key={column.node} class={css.name} font-size={column.nameSize} text-anchor="middle">
          {column.nameLines.map((line, index) => (
            <tspan key={index} x={column.x} y={index * NAME_LINE_PX + 12}>
              {line}
            </tspan>
          ))}
        </text>
      ))}
    </svg>
  );
}

function Highlight({ mark: { x, y, line } }: { readonly mark: EventMark }) {
  return line ? (
    <path class={css.chosenLine} d={`M${line.x1} ${line.y1}L${line.x2} ${line.y2}`} />
  ) : (
    <circle class={css.chosenDot} cx={x} cy={y} r="12" />
  );
}

interface SpotsProps {
  readonly layout: DiagramLayout;
  readonly selected: string | null;
  readonly right: readonly string[] | undefined;
}

function Spots({ layout, selected, right }: SpotsProps) {
  const look = (id: string) => {
    if (right?.includes(id)) return css.spotRight;
    return id === selected && (right ? css.spotWrong : css.spotChosen);
  };
  return (
    <>
      {layout.spots.map(({ id, number, box }) => (
        <g key={id} data-spot={id} class={classNames(css.spot, look(id))}>
          <circle class={css.spotReach} cx={box.x + box.width / 2} cy={box.y + box.height / 2} r="22" />
          <circle cx={box.x + box.width / 2} cy={box.y + box.height / 2} r={box.width / 2 - 1} />
          <text x={box.x + box.width / 2} y={box.y + box.height / 2 + 4} text-anchor="middle">
            {number}
          </text>
        </g>
      ))}
    </>
  );
}

/** Scrolls the frame of a long picture to the selected event or the open question. The page stays where it is. */
function useKeptInView(
  frame: { readonly current: HTMLDivElement | null },
  layout: DiagramLayout,
  index: number | null,
  isOpen: boolean,
): void {
  useEffect(() => {
    const element = frame.current;
    const mark = index === null ? undefined : layout.marks[index];
    if (!element || !mark || element.scrollHeight <= element.clientHeight) return;
    if (isOpen) {
      element.scrollTop = element.scrollHeight;
      return;
    }
    const scale = element.scrollHeight / (layout.height + layout.headHeight);
    const lower = Math.max(mark.y, mark.line?.y2 ?? 0) + layout.headHeight + 40;
    const isAbove = mark.y * scale < element.scrollTop;
    const isBelow = lower * scale > element.scrollTop + element.clientHeight;
    if (isAbove || isBelow) element.scrollTop = lower * scale - element.clientHeight * (isAbove ? 0.3 : 1);
  }, [layout, index, isOpen]);
}
