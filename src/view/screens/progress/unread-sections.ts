import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import { rankSectionFamiliarity, isAddedSince } from '#study/progress/course/familiarity.ts';
import type { SectionRow } from '#study/progress/projections/rows.ts';

export interface UnreadSection {
  readonly module: ModuleSummary;
  readonly section: SectionSummary;
  readonly isDeeper: boolean;
}

/**
 * What somebody who has finished the course has neither read nor marked as known, the least familiar first. Among
 * equals, a deeper section comes before one that a pass has covered, and the modules take turns, except that
 * added sections keep the order of the course. The closing section is left out, because it has the main button.
 */
export function listUnreadSections(
  modules: readonly ModuleSummary[],
  rows: readonly SectionRow[],
  finishedAt: number,
): readonly UnreadSection[] {
  const read = new Set(rows.filter(({ isRead }) => isRead).map(({ section }) => section));
  const familiarity = (section: SectionSummary): number => rankSectionFamiliarity(section, finishedAt);
  const unreadIn = (module: ModuleSummary, isDeeper: boolean) => {
    const unread = (isDeeper ? module.deeper : module.sections).filter(
      ({ id, isClosing }) => !read.has(id) && !isClosing,
    );
    return unread.map((section) => {
      const turn = unread.filter((other) => familiarity(other) === familiarity(section)).indexOf(section);
      return { module, section, isDeeper, turn: isAddedSince(section, finishedAt) ? 0 : turn };
    });
  };
  return modules
    .filter(({ status }) => status === 'complete')
    .flatMap((module) => [...unreadIn(module, true), ...unreadIn(module, false)])
    .sort(
      (one, other) =>
        familiarity(one.section) - familiarity(other.section) ||
        Number(other.isDeeper) - Number(one.isDeeper) ||
        one.turn - other.turn,
    );
}
