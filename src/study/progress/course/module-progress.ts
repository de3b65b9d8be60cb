/** How far a learner has come. Today, Learn and You all take their figures from here, so that they agree. */
import type { ModuleSummary } from '#content/compiled.ts';

export interface ModuleProgress {
  /** How many core sections are read, skipped or covered by a pass. */
  readonly done: number;
  /** How long the other core sections take. */
  readonly minutesLeft: number;
}

/** `known` are the known sections of the learner's standing. */
export function computeModuleProgress(
  { sections, minutes }: ModuleSummary,
  known: ReadonlySet<string>,
): ModuleProgress {
  const left = sections.filter(({ id }) => !known.has(id));
  const done = sections.length - left.length;
  // Each section's minutes are rounded, so their sum may exceed those of the module.
  const sum = left.reduce((total, section) => total + section.minutes, 0);
  return { done, minutesLeft: done === 0 && left.length > 0 ? minutes : Math.min(minutes, sum) };
}
