import type { SectionSummary } from '#content/compiled.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { firstHalfPromptKey } from '#study/progress/course/split-sections.ts';

/**
 * Returns the extra events to write when unread sections are finished or skipped. For a section that has been split in
 * two, they record that only the first half is done, so that the second half stays unread.
 */
export const buildSplitSectionEvents = (
  sections: readonly SectionSummary[],
  endedSectionIds: readonly string[],
): readonly EventBody[] =>
  endedSectionIds
    .filter((id) => sections.some(({ splitFrom }) => splitFrom === id))
    .map((id) => ({ kind: 'promptAnswered', prompt: firstHalfPromptKey(id), choice: 'finished', isRight: false }));
