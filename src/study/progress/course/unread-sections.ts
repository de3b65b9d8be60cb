import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import { rankSectionFamiliarity, isAddedSince } from './familiarity.ts';
import type { SectionRow } from '#study/progress/projections/rows.ts';

export interface UnreadSection {
  readonly module: ModuleSummary;
  readonly section: SectionSummary;
  /** True for an optional "Go deeper" section. */
  readonly isDeeper: boolean;
}

/**
 * Lists the sections that a learner who has finished the course has neither read nor marked as known. The order is:
 * 1. Least familiar first (see `rankSectionFamiliarity`).
 * 2. "Go deeper" sections before core sections, which a passed check has covered.
 * 3. One from each module in turn, except that sections added since `finishedAt` stay in course order.
 */
export function listSectionsLeftToRead(
  modules: readonly ModuleSummary[],
  rows: readonly SectionRow[],
  finishedAt: number,
): readonly UnreadSection[] {
  const readSectionIds = new Set(rows.filter(({ isRead }) => isRead).map(({ section }) => section));
  const rankFamiliarity = (section: SectionSummary): number => rankSectionFamiliarity(section, finishedAt);
  const listUnreadInModule = (module: ModuleSummary, isDeeper: boolean) => {
    const unreadSections = (isDeeper ? module.deeper : module.sections).filter(({ id }) => !readSectionIds.has(id));
    return unreadSections.map((section) => {
      // The section's position among equally familiar ones in this list. Sorting by it interleaves the modules.
      const turn = unreadSections
        .filter((candidate) => rankFamiliarity(candidate) === rankFamiliarity(section))
        .indexOf(section);
      return { module, section, isDeeper, turn: isAddedSince(section, finishedAt) ? 0 : turn };
    });
  };
  return modules
    .filter(({ status }) => status === 'complete')
    .flatMap((module) => [...listUnreadInModule(module, true), ...listUnreadInModule(module, false)])
    .sort(
      (a, b) =>
        rankFamiliarity(a.section) - rankFamiliarity(b.section) ||
        Number(b.isDeeper) - Number(a.isDeeper) ||
        a.turn - b.turn,
    );
}
