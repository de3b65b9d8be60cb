/** What a check says about the sections that the learner has not read. */
import type { CheckBank } from '#content/compiled.ts';
import { findItemMetadata, getAttemptResult, type CheckAttempt } from './check-attempt.ts';
import { MIN_CORRECT_TO_PASS } from './check-result.ts';
import { getItemSectionId } from './mixed-draw.ts';

export interface ReadingList {
  /** In the order of the course, each with the number of its questions that were missed. */
  readonly toRead: readonly { readonly id: string; readonly title: string; readonly missed: number }[];
  /** The ids of the sections that a near miss lets the learner skip. */
  readonly toSkip: readonly string[];
}

const NEAR_MISS_RIGHT = MIN_CORRECT_TO_PASS - 2;

/**
 * After a near miss, a section can be skipped if it was asked about and every answer was right, and all others are to be
 * read. After any other result, or once the module is passed, the list has the sections with a miss.
 */
export function buildReadingList(
  attempt: CheckAttempt,
  bank: CheckBank,
  unread: readonly { readonly id: string; readonly title: string }[],
  isModulePassed = false,
): ReadingList {
  const answers = listAnswersBySection(attempt, bank);
  const sections = unread.map(({ id, title }) => ({
    id,
    title,
    missed: answers.filter(({ section, isRight }) => section === id && !isRight).length,
  }));
  const { right, passed } = getAttemptResult(attempt);
  if (passed || isModulePassed || right < NEAR_MISS_RIGHT) {
    return { toRead: sections.filter(({ missed }) => missed > 0), toSkip: [] };
  }
  const toSkip = sections
    .filter(({ id, missed }) => missed === 0 && answers.some(({ section }) => section === id))
    .map(({ id }) => id);
  return { toRead: sections.filter(({ id }) => !toSkip.includes(id)), toSkip };
}

/** Each answer with the section that teaches its question. Questions on what is now an extra step say nothing. */
export function listAnswersBySection(
  attempt: CheckAttempt,
  bank: CheckBank,
): readonly { readonly section: string; readonly isRight: boolean }[] {
  return attempt.answers.flatMap(({ item, isRight }) => {
    const head = findItemMetadata(item, bank);
    return head && !(head.teaches in bank.extraSteps) ? { section: getItemSectionId(head), isRight } : [];
  });
}
