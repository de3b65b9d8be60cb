import type { Section } from './section.ts';

/** The fragment that opens the summary of a section. */
export const SUMMARY_ID = 'summary';

/** The takeaway and the points, or nothing if the section has no summary. */
export const getSummaryTexts = ({ takeaway, summary }: Pick<Section, 'takeaway' | 'summary'>): readonly string[] =>
  summary ? [...(takeaway === undefined ? [] : [takeaway]), ...summary.points] : [];

/** The points that add something to the concept card that the section ends with. */
export const omitPointsRepeatingCard = ({ points, repeatsCard }: NonNullable<Section['summary']>): readonly string[] =>
  points.filter((_, index) => !repeatsCard?.includes(index + 1));

/** The summaries of a module's core make its revision sheet, but only if none is missing. */
export const canMakeRevisionSheet = (sections: readonly Section[]): boolean =>
  sections.length > 0 && sections.every(({ summary }) => summary !== undefined);
