import type { ModuleSummary } from '#content/compiled.ts';
import type { Attempt } from '#study/assessment/attempt.ts';
import { countMissesBySection } from '#study/assessment/exam-result.ts';
import type { AttemptState } from '../attempt-state.ts';

export interface MissedSection {
  readonly title: string;
  readonly path: string;
  readonly missCount: number;
  readonly isDone: boolean;
}

/** Describes the sections that teach an attempt's missed questions, most misses first. */
export function listMissedSections(
  attempt: Attempt,
  { assessment, knownSections }: AttemptState,
  modules: readonly ModuleSummary[],
): readonly MissedSection[] {
  const sections = modules.flatMap((module) =>
    module.sections.map(({ id, title }) => ({ id, title, path: `/learn/${module.id}/${id}/` })),
  );
  return countMissesBySection(attempt, assessment, sections).map(({ section, missCount }) => ({
    ...section,
    missCount,
    isDone: knownSections.has(section.id),
  }));
}
