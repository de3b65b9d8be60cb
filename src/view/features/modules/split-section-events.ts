import type { SectionSummary } from '#content/compiled.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { firstHalfPromptKey } from '#study/progress/course/split-sections.ts';

/**
 * Returns the extra events to write when unread sections are finished or skipped. When a released section is split in
 * two, its first half keeps the ID, so finishing it would also mark the second half as read. These events record that
 * only the first half is done (see `split-sections.ts`).
 */
export const buildSplitSectionEvents = (
  sections: readonly SectionSummary[],
  endedSectionIds: readonly string[],
): readonly EventBody[] =>
  endedSectionIds
    .filter((id) => sections.some(({ splitFrom }) => splitFrom === id))
    .map((id) => ({ kind: 'promptAnswered', prompt: firstHalfPromptKey(id), choice: 'finished', isRight: false }));
