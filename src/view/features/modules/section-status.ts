import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import type { Standing } from '#study/progress/course/standing.ts';

/**
 * `open` means started but not finished. `known` means done without being read: the learner skipped the section, or
 * passed its module's check.
 */
export type SectionStatus = 'new' | 'open' | 'read' | 'known';

/** Keyed by section ID. A section with no entry is new. */
export type SectionStatuses = ReadonlyMap<string, SectionStatus>;

export function getSectionStatuses(
  modules: readonly ModuleSummary[],
  { sections: rows, known: knownSectionIds, begun: startedSectionIds }: Standing,
): SectionStatuses {
  const getStatus = ({ id }: SectionSummary): SectionStatus => {
    const row = rows.find(({ section }) => section === id);
    if (row?.isRead && !row.isSkipped) return 'read';
    if (knownSectionIds.has(id)) return 'known';
    return startedSectionIds.has(id) ? 'open' : 'new';
  };
  return new Map(
    modules
      .flatMap(({ sections, deeper }) => [...sections, ...deeper])
      .map((section) => [section.id, getStatus(section)]),
  );
}

export const isSectionDone = (status: SectionStatus | undefined): boolean => status === 'read' || status === 'known';
