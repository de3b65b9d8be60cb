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
  { sections, minutes: moduleMinutes }: ModuleSummary,
  knownSectionIds: ReadonlySet<string>,
): ModuleProgress {
  const remainingSections = sections.filter(({ id }) => !knownSectionIds.has(id));
  const doneCount = sections.length - remainingSections.length;
  // Each section's minutes are rounded, so their sum can differ from the module's total. Use that total until a section
  // is done, and never exceed it.
  const remainingMinutes = remainingSections.reduce((total, section) => total + section.minutes, 0);
  return {
    done: doneCount,
    minutesLeft:
      doneCount === 0 && remainingSections.length > 0 ? moduleMinutes : Math.min(moduleMinutes, remainingMinutes),
  };
}
