import type { SectionSummary } from '#content/compiled.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { firstHalfPromptKey } from '#study/progress/course/split-sections.ts';

/** What has to be written when unread sections are finished or skipped, so that their second halves stay unread. */
export const buildSplitSectionEvents = (
  sections: readonly SectionSummary[],
  ended: readonly string[],
): readonly EventBody[] =>
  ended
    .filter((id) => sections.some(({ splitFrom }) => splitFrom === id))
    .map((id) => ({ kind: 'promptAnswered', prompt: firstHalfPromptKey(id), choice: 'finished', isRight: false }));
