import type { SectionSummary } from '#content/compiled.ts';

const DAY_MS = 24 * 60 * 60 * 1000;

/** Only the day of a release is known, so whoever finished on that day counts as having finished before it. */
export const isAddedSince = ({ addedAt }: SectionSummary, at: number): boolean =>
  addedAt !== undefined && at < addedAt + DAY_MS;

/**
 * How late an unread section is offered to somebody who has finished the course. What was added since comes first,
 * then steps, then texts, and last the topic of the first visit.
 */
export function rankSectionFamiliarity(section: SectionSummary, finishedAt: number): number {
  if (isAddedSince(section, finishedAt)) return 0;
  if (section.isFamiliar) return 3;
  return section.isText ? 2 : 1;
}
