/** The pictures of the tiles on Practise. They belong to the app, so they hold no words of a course. */
import type { ComponentChildren } from 'preact';
import { svgCanvasClass } from '#view/ui/drawing/canvas.ts';
import { pointsOnCircle } from '#view/ui/drawing/geometry.ts';
import { NodeShape } from '#view/ui/drawing/shapes.tsx';
import type { Hue } from '#view/ui/styles/hue.ts';
import styles from './practise-screen.module.css';

const Canvas = ({ children }: { readonly children: ComponentChildren }) => (
  <svg class={`${svgCanvasClass} ${styles.picture}`} viewBox="0 0 160 100">
    {children}
  </svg>
);

/** A stack whose top card says how many cards today has. */
export const CardsIllustration = ({ today }: { readonly today: number }) => (
  <Canvas>
    {[-14, -6, 3].map((degrees) => (
      <rect key={degrees} x="42" y="21" width="80" height="56" rx="9" transform={`rotate(${degrees} 70 90)`} />
    ))}
    <g transform="rotate(3 70 90)">
      {today > 0 ? (
        <text class={styles.count} x="82" y="48">
          {today}
        </text>
      ) : (
        <path class={styles.lines} d="M58 41h48M58 55h30" />
      )}
    </g>
  </Canvas>
);

interface CheckLine {
  readonly hue: Hue;
  /** The share of right answers in the best attempt. */
  readonly share: number;
  readonly isPassed: boolean;
}

/** A line for each check, which grows with the best score, behind a node that a pass fills. */
export function ChecksIllustration({ checks }: { readonly checks: readonly CheckLine[] }) {
  const gap = Math.min(27, 72 / Math.max(1, checks.length - 1));
  return (
    <Canvas>
      {checks.map(({ hue, share, isPassed }, index) => (
        <g key={index} data-hue={hue} transform={`translate(0 ${50 + gap * (index - (checks.length - 1) / 2)})`}>
          <NodeShape at={[36, 0]} size="small" state={isPassed ? 'filled' : undefined} />
          <path class={styles.track} d="M56 0h72" />
          {share > 0 && <path class={styles.score} d={`M56 0h${72 * share}`} />}
        </g>
      ))}
    </Canvas>
  );
}

export const PuzzlesIllustration = () => (
  <Canvas>
    <path d="M34 70L80 26l46 44" />
    <NodeShape at={[80, 26]} />
    <NodeShape at={[34, 70]} state="filled" hasCrown />
    <NodeShape at={[126, 70]} state="filled" hasCrown />
  </Canvas>
);

interface ConceptRow {
  readonly hue: Hue;
  readonly areBegun: readonly boolean[];
}

/** A row for each module, with a node for each key concept, which fills once it is begun. */
export const ConceptsIllustration = ({ rows }: { readonly rows: readonly ConceptRow[] }) => (
  <Canvas>
    {rows.map(({ hue, areBegun }, row) => {
      const y = (100 * (row + 0.5)) / rows.length;
      const xOf = (index: number): number => (160 * (index + 1)) / (areBegun.length + 1);
      return (
        <g key={row} data-hue={hue}>
          {areBegun.length > 1 && <path class={styles.lines} d={`M${xOf(0)} ${y}H${xOf(areBegun.length - 1)}`} />}
          {areBegun.map((isBegun, index) => (
            <NodeShape key={index} at={[xOf(index), y]} size="small" state={isBegun ? 'filled' : undefined} />
          ))}
        </g>
      );
    })}
  </Canvas>
);

/** The course's questions, all put to one system. It fills once the learner has reviewed one. */
export function QuestionsIllustration({
  questions,
  isReviewed,
}: {
  readonly questions: number;
  readonly isReviewed: boolean;
}) {
  const points = pointsOnCircle(Math.min(questions, 8), 36).map(([x, y]): [number, number] => [
    80 - 1.5 * y,
    50 + 1.08 * x,
  ]);
  return (
    <Canvas>
      <path d={points.map(([x, y]) => `M80 50L${x} ${y}`).join('')} />
      {points.map((at, index) => (
        <NodeShape key={index} at={at} size="small" state={isReviewed ? 'filled' : undefined} />
      ))}
      <NodeShape at={[80, 50]} size="large" state="filled" label="?" />
    </Canvas>
  );
}
