import type { VNode } from 'preact';
import type { ModuleSummary } from '#content/compiled.ts';
import { computeModuleProgress } from '#study/progress/course/module-progress.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import styles from './course-ring.module.css';

/** Lengths are in SVG user units. */
const RADIUS = 31;
const CIRCUMFERENCE = 2 * Math.PI * RADIUS;
const ARC_GAP = 2.5;

/**
 * A ring with an arc for each module, filled in proportion to its finished steps (its sections and its check). It's
 * hidden from screen readers, because the headline beside it says the same thing.
 */
export function CourseRing({
  modules,
  standing,
}: {
  readonly modules: readonly ModuleSummary[];
  readonly standing: Standing;
}): VNode | null {
  const arcs = modules
    .filter(({ sections }) => sections.length > 0)
    .map((module) => ({
      hue: module.hue,
      all: module.sections.length + Number(module.items > 0),
      done:
        computeModuleProgress(module, standing.known).done + Number(module.items > 0 && standing.passed.has(module.id)),
    }));
  // Sums the total or finished steps of the arcs before `endIndex`, or of every arc if it's omitted.
  const sumSteps = (key: 'all' | 'done', endIndex?: number): number =>
    arcs.slice(0, endIndex).reduce((total, arc) => total + arc[key], 0);
  if (arcs.length === 0) return null;
  const lengthPerStep = CIRCUMFERENCE / sumSteps('all');
  return (
    <svg class={styles.ring} viewBox="-36 -36 72 72" aria-hidden>
      {arcs.map(({ hue, all: stepCount, done: doneCount }, index) => {
        const arcLength = Math.max(0, stepCount * lengthPerStep - (arcs.length > 1 ? ARC_GAP : 0));
        // A circle's stroke starts at 3 o'clock, so the rotation below subtracts 90° to start at the top.
        const startOffset = sumSteps('all', index) * lengthPerStep + ARC_GAP / 2;
        return (
          <g key={index} data-hue={hue} transform={`rotate(${(360 * startOffset) / CIRCUMFERENCE - 90})`}>
            <circle r={RADIUS} stroke-dasharray={`${arcLength} ${CIRCUMFERENCE}`} opacity="0.24" />
            {doneCount > 0 && (
              <circle r={RADIUS} stroke-dasharray={`${(arcLength * doneCount) / stepCount} ${CIRCUMFERENCE}`} />
            )}
          </g>
        );
      })}
      {standing.isCoursePassed ? (
        <path d="M-11 1l7 8L11-8" />
      ) : (
        <text y="5.5">{Math.round((100 * sumSteps('done')) / sumSteps('all'))}%</text>
      )}
    </svg>
  );
}
