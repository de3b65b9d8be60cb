import type { Drawing, Point } from '#content/figures/drawing.ts';
import { DIAGRAM_SIZE, getOutageWireKey } from '#content/outages/outage-diagram.ts';
import type { DiagramOverrides, OutageDiagram } from '#content/outages/outage.ts';
import { svgCanvasClass } from '#view/ui/drawing/canvas.ts';
import { getNodeHalfSize } from '#view/ui/drawing/geometry.ts';
import { TextShape } from '#view/ui/drawing/shapes.tsx';
import { DrawingParts } from '#view/ui/drawing/drawing-view.tsx';
import styles from './diagram.module.css';

interface DiagramProps {
  readonly diagram: OutageDiagram;
  readonly look: DiagramOverrides;
  readonly meaning: string;
  /** The parts that have evidence, and those among them that the reader has looked at. */
  readonly tappable?: readonly string[];
  readonly seen?: readonly string[];
  /** The part that the words beside the diagram are about. */
  readonly highlightedPart?: string | undefined;
  readonly onTap?: (part: string) => void;
}

const { width, height } = DIAGRAM_SIZE;

/** The diagram of an outage. A button lies over each part that has evidence. */
export function OutageDiagramView({
  diagram,
  look,
  meaning,
  tappable = [],
  seen = [],
  highlightedPart,
  onTap,
}: DiagramProps) {
  const parts = diagram.parts.map((part) => ({ ...part, ...look.parts?.[part.id] }));
  const notes = parts.flatMap(({ name, note }) => (note ? [`${name}: ${note}.`] : []));
  const withEvidence = parts.filter(({ id }) => tappable.includes(id));
  return (
    <div class={styles.diagram}>
      <svg
        class={svgCanvasClass}
        viewBox={`0 0 ${width} ${height}`}
        role="img"
        aria-label={[meaning, ...notes].join(' ')}
      >
        {diagram.areas?.map((area) => (
          <Area key={area.name} {...area} />
        ))}
        {parts.map(({ id, name, at }) => id === highlightedPart && <Halo key={id} name={name} at={at} />)}
        <DrawingParts {...drawnWith(diagram, look)} />
        <g class={styles.notes} data-notes>
          {parts.map(
            ({ id, at, note, hasCrown }) => note && <TextShape key={id} at={placeOfNote(at, hasCrown)} text={note} />,
          )}
        </g>
        {withEvidence.map(({ id, name, at }) => !seen.includes(id) && <Unseen key={id} name={name} at={at} />)}
      </svg>
      {withEvidence.map(({ id, name, at }) => (
        <button
          key={id}
          type="button"
          class={styles.target}
          ref={(button) => layOver(button, { name, at })}
          aria-label={seen.includes(id) ? `Look at ${name} again` : `Look at ${name}`}
          onClick={() => onTap?.(id)}
        />
      ))}
    </div>
  );
}

/** The content security policy refuses a style attribute in a prerendered page, so the script places the buttons. */
function layOver(button: HTMLElement | null, { name, at: [x, y] }: AtPart): void {
  if (!button) return;
  button.style.left = share(x, width);
  button.style.top = share(y, height);
  button.style.width = share(2 * halfWidth(name) + 8, width);
}

/** The wires of the top row lead down, so its notes stand above their parts unless a crown is there. */
const placeOfNote = ([x, y]: Point, hasCrown = false): Point => [x, y < 0.4 * height && !hasCrown ? y - 23 : y + 23];

const share = (part: number, whole: number): string => `${(100 * part) / whole}%`;
const halfWidth = (name: string): number => getNodeHalfSize({ label: name })[0];

function drawnWith({ parts, wires }: OutageDiagram, look: DiagramOverrides): Pick<Drawing, 'nodes' | 'wires'> {
  return {
    nodes: parts.map(({ id, name, at }) => {
      const { state, hasCrown } = look.parts?.[id] ?? {};
      return { id, at, label: name, state, hasCrown };
    }),
    wires: wires.map((wire) => {
      const state = look.wires?.[getOutageWireKey(wire)];
      return state === 'busy' ? { ...wire, hasArrow: true, message: {} } : { ...wire, hasArrow: true, state };
    }),
  };
}

function Area({ name, from: [left, top], to: [right, bottom] }: NonNullable<OutageDiagram['areas']>[number]) {
  return (
    <g class={styles.area}>
      <rect x={left} y={top} width={right - left} height={bottom - top} rx="12" />
      <text x={left + 9} y={top + 10}>
        {name}
      </text>
    </g>
  );
}

interface AtPart {
  readonly name: string;
  readonly at: Point;
}

function Halo({ name, at: [x, y] }: AtPart) {
  const across = halfWidth(name) + 5;
  return <rect class={styles.halo} x={x - across} y={y - 17} width={2 * across} height="34" rx="17" />;
}

/** The badge stands at the left corner, because the right one is for the cross of a part that is down. */
const Unseen = ({ name, at: [x, y] }: AtPart) => (
  <g class={styles.unseen} transform={`translate(${x - halfWidth(name) + 1} ${y - 13})`}>
    <circle r="7.5" />
    <text>?</text>
  </g>
);
