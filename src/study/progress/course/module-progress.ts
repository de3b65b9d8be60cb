/**
 * Measures a learner's progress through a module. The Today, Learn and Progress screens all use this, so their numbers
 * agree.
 */
import type { ModuleSummary } from '#content/compiled.ts';

export interface ModuleProgress {
  /** How many core sections have been read, skipped or covered by passing the check. */
  readonly done: number;
  /** The estimated time for the remaining core sections. */
  readonly minutesLeft: number;
}

export function computeModuleProgress(
  { sections, minutes }: ModuleSummary,
  knownSections: ReadonlySet<string>,
): ModuleProgress {
  const remainingSections = sections.filter(({ id }) => !knownSections.has(id));
  const done = sections.length - remainingSections.length;
  // Each section's minutes are rounded, so their sum can exceed the module's total.
  const remainingMinutes = remainingSections.reduce((total, section) => total + section.minutes, 0);
  return {
    done,
    minutesLeft: done === 0 && remainingSections.length > 0 ? minutes : Math.min(minutes, remainingMinutes),
  };
}
