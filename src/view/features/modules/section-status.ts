import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import type { Standing } from '#study/progress/course/standing.ts';

export type SectionStatus = 'new' | 'open' | 'read' | 'known';

/** By the id of the section. A section without an entry is new. */
export type SectionStatuses = ReadonlyMap<string, SectionStatus>;

export function getSectionStatuses(
  modules: readonly ModuleSummary[],
  { sections: rows, known, begun }: Standing,
): SectionStatuses {
  const markOf = ({ id }: SectionSummary): SectionStatus => {
    const row = rows.find(({ section }) => section === id);
    if (row?.isRead && !row.isSkipped) return 'read';
    if (known.has(id)) return 'known';
    return begun.has(id) ? 'open' : 'new';
  };
  return new Map(
    modules.flatMap(({ sections, deeper }) => [...sections, ...deeper]).map((each) => [each.id, markOf(each)]),
  );
}

export const isSectionDone = (mark: SectionStatus | undefined): boolean => mark === 'read' || mark === 'known';
