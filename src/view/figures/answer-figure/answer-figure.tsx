import { useLayoutEffect, useRef } from 'preact/hooks';
import type { AnswerFigure, Timeline } from '#content/card-figure.ts';
import type { Point } from '#content/drawing.ts';
import { CellGrid } from '#ui/answers/cell-grid.tsx';
import { canvas } from '#ui/drawing/canvas.ts';
import { Cross, Crown } from '#ui/drawing/parts.tsx';
import { DrawingView } from '#ui/drawing/drawing-view.tsx';
import css from './answer-figure.module.css';
import { clearOfFoot } from './clear-of-foot.ts';
import { LANES_TOP, layOutTimeline, type PlacedStep, WIDTH } from './timeline-layout.ts';

interface DrawnAnswerProps {
  readonly figure: AnswerFigure;
  /** Whether the page may scroll to show all of the figure, because the learner has just asked for this answer. */
  readonly scrolls: boolean;
}

/** Draws the figure below the answer of a card. */
export function DrawnAnswer({ figure, scrolls }: DrawnAnswerProps) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (scrolls && box.current) clearOfFoot(box.current);
  }, []);
  return (
    <div ref={box} class={css.figure} data-kind={figure.kind}>
      {figure.kind === 'timeline' && <DrawnTimeline timeline={figure} />}
      {figure.kind === 'grid' && <CellGrid grid={figure.grid} />}
      {figure.kind === 'drawing' && <DrawingView drawing={figure.drawing} />}
    </div>
  );
}

function DrawnTimeline({ timeline }: { readonly timeline: Timeline }) {
  const { lanes, placed, height } = layOutTimeline(timeline);
  return (
    <svg class={canvas} viewBox={`0 0 ${WIDTH} ${height}`} role="img" aria-label={timeline.meaning}>
      {lanes.map(({ name, x, crashY = height }) => (
        <g key={name}>
          <text x={x} y={9}>
            {name}
          </text>
          <path class={css.lane} d={`M${x} ${LANES_TOP}V${crashY}`} />
        </g>
      ))}
      {placed.map((each, index) => (
        <Marks key={index} {...each} height={height} />
      ))}
      {placed.map((each, index) => (
        <Label key={index} {...each} />
      ))}
    </svg>
  );
}

/**
 * The lines and signs of a step, which lie below all labels. As in all drawings, a cross marks a fault of the machine,
 * link or message that it stands on. A refusal is no fault, so that message arrives and ends at a bar.
 */
function Marks({ step, at, end, height }: PlacedStep & { readonly height: number }) {
  if (step.kind === 'crash' || step.kind === 'cut')
    return (
      <>
        <path class={css[step.kind]} d={`M${at.join(' ')}V${height}`} />
        <Cross at={at} />
        {step.kind === 'crash' && <Word beside={at} side={1} text="crash" />}
      </>
    );
  if (step.kind !== 'message' || !end) return null;
  const degrees = Math.round((Math.atan2(end[1] - at[1], end[0] - at[0]) * 180) / Math.PI);
  return (
    <g class={css.message} data-tone={step.fate ? 'bad' : step.tone} data-fate={step.fate}>
      <path d={`M${at.join(' ')}L${end.join(' ')}`} />
      {step.fate === 'lost' ? (
        <Cross at={end} />
      ) : (
        <path transform={`translate(${end.join(' ')}) rotate(${degrees})`} d="M-6-3.5L-1 0-6 3.5" />
      )}
      {step.fate === 'refused' && (
        <>
          <path class={css.bar} d={`M${end[0]} ${end[1] - 7}v14`} />
          <Word beside={end} side={Math.sign(end[0] - at[0])} text="refused" />
        </>
      )}
    </g>
  );
}

interface WordProps {
  readonly beside: Point;
  /** 1 for the right, and -1 for the left. */
  readonly side: number;
  readonly text: string;
}

/** Names a sign, so that nobody needs a legend. */
function Word({ beside: [x, y], side, text }: WordProps) {
  return (
    <text class={css.word} x={x + side * 23} y={y}>
      {text}
    </text>
  );
}

function Label({ step, box }: PlacedStep) {
  if (!box || !('label' in step)) return null;
  const { centre, width, height } = box;
  const hasCrown = step.kind === 'note' && step.hasCrown;
  const tone = step.kind === 'wait' ? undefined : step.tone;
  return (
    <g
      class={css.label}
      data-kind={step.kind}
      data-tone={step.kind === 'message' && step.fate ? 'failed' : tone}
      transform={`translate(${centre.join(' ')})`}
    >
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={step.kind === 'note' ? 5 : 9.5} />
      {hasCrown && (
        <g transform={`translate(${12 - width / 2} 0) scale(0.7)`}>
          <Crown at={[0, 0]} />
        </g>
      )}
      <text x={hasCrown ? 8 : 0}>{step.label}</text>
    </g>
  );
}
