import type { VNode } from 'preact';
import type { ModuleSummary } from '#content/compiled.ts';
import { computeModuleProgress } from '#study/progress/course/module-progress.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import styles from './course-ring.module.css';

const RADIUS = 31;
const LENGTH = 2 * Math.PI * RADIUS;
const GAP = 2.5;

/** An arc for each module, filled as far as its sections and its check are done. The headline beside it says the same in words. */
export function CourseRing({
  modules,
  standing,
}: {
  readonly modules: readonly ModuleSummary[];
  readonly standing: Standing;
}): VNode | null {
  const parts = modules
    .filter(({ sections }) => sections.length > 0)
    .map((module) => ({
      hue: module.hue,
      all: module.sections.length + Number(module.items > 0),
      done:
        computeModuleProgress(module, standing.known).done + Number(module.items > 0 && standing.passed.has(module.id)),
    }));
  const sum = (key: 'all' | 'done', end?: number): number =>
    parts.slice(0, end).reduce((total, part) => total + part[key], 0);
  if (parts.length === 0) return null;
  const perStep = LENGTH / sum('all');
  return (
    <svg class={styles.ring} viewBox="-36 -36 72 72" aria-hidden>
      {parts.map(({ hue, all, done }, index) => {
        const arc = Math.max(0, all * perStep - (parts.length > 1 ? GAP : 0));
        const start = sum('all', index) * perStep + GAP / 2;
        return (
          <g key={index} data-hue={hue} transform={`rotate(${(360 * start) / LENGTH - 90})`}>
            <circle r={RADIUS} stroke-dasharray={`${arc} ${LENGTH}`} opacity="0.24" />
            {done > 0 && <circle r={RADIUS} stroke-dasharray={`${(arc * done) / all} ${LENGTH}`} />}
          </g>
        );
      })}
      {standing.isCoursePassed ? (
        <path d="M-11 1l7 8L11-8" />
      ) : (
        <text y="5.5">{Math.round((100 * sum('done')) / sum('all'))}%</text>
      )}
    </svg>
  );
}
