import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import type { Standing } from '#study/progress/course/standing.ts';

export type SectionStatus = 'new' | 'open' | 'read' | 'known';

/** Keyed by section ID. A section with no entry is new. */
export type SectionStatuses = ReadonlyMap<string, SectionStatus>;

export function getSectionStatuses(
  modules: readonly ModuleSummary[],
  { sections: rows, known, begun }: Standing,
): SectionStatuses {
  const getStatus = ({ id }: SectionSummary): SectionStatus => {
    const row = rows.find(({ section }) => section === id);
    if (row?.isRead && !row.isSkipped) return 'read';
    if (known.has(id)) return 'known';
    return begun.has(id) ? 'open' : 'new';
  };
  return new Map(
    modules
      .flatMap(({ sections, deeper }) => [...sections, ...deeper])
      .map((section) => [section.id, getStatus(section)]),
  );
}

export const isSectionDone = (status: SectionStatus | undefined): boolean => status === 'read' || status === 'known';
