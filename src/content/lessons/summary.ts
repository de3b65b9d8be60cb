import type { Section } from './section.ts';

/** The URL fragment that opens a section's summary. */
export const SUMMARY_ID = 'summary';

/** Returns the takeaway and the summary's points, or an empty list if the section has no summary. */
export const getSummaryTexts = ({ takeaway, summary }: Pick<Section, 'takeaway' | 'summary'>): readonly string[] =>
  summary ? [...(takeaway === undefined ? [] : [takeaway]), ...summary.points] : [];

/** Returns the summary's points, except those that only repeat the concept card at the end of the section. */
export const omitPointsRepeatingCard = ({ points, repeatsCard }: NonNullable<Section['summary']>): readonly string[] =>
  points.filter((_, index) => !repeatsCard?.includes(index + 1));

/** A module's revision sheet is built from its core sections' summaries, so every one of those sections needs one. */
export const canMakeRevisionSheet = (sections: readonly Section[]): boolean =>
  sections.length > 0 && sections.every(({ summary }) => summary !== undefined);
