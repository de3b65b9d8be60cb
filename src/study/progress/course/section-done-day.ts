import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { Standing } from './standing.ts';

/**
 * Returns the day on which a section was first read, skipped or covered by a passed check, or `undefined` if it isn't
 * done. There's nothing to wait for if the course has no such section.
 */
export function findSectionDoneDay(
  { modules, sections, checks, known }: Standing,
  sectionId: string,
): StudyDay | undefined {
  const module = modules.find((candidate) => candidate.sections.some(({ id }) => id === sectionId));
  if (!module) return 0;
  if (!known.has(sectionId)) return undefined;
  const sources = [
    ...sections.filter(({ section }) => section === sectionId),
    ...checks.filter((check) => check.module === module.id),
  ];
  const days = sources.flatMap(({ added }) => added?.day ?? []);
  return days.length > 0 ? Math.min(...days) : 0;
}

export const hasSectionsLeft = ({ modules, known }: Pick<Standing, 'modules' | 'known'>): boolean =>
  modules.some(({ sections }) => sections.some(({ id }) => !known.has(id)));
