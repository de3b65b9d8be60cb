/** The transitions that end a section, either through its recall prompts or by skipping it. */
import type { EventBody } from '#study/progress/log/event.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { moveToPosition, getPositionAfterCards } from './lesson-navigation.ts';
import { getLessonIds, withoutId, type LessonTransition, type LessonState } from './lesson-state.ts';

/** Grades one of the section's `prompts` recall prompts. Usually this is the first grade of its card. */
export function answerRecall(
  state: LessonState,
  answer: Extract<PendingEvent, { readonly kind: 'recallAnswered' }>,
  prompts: number,
): LessonTransition {
  const { card, grade } = answer;
  if (state.recalled.some((each) => each.card === card)) return [state];
  const next = { ...state, cardShownOn: null, recalled: [...state.recalled, { card, grade, reversal: null }] };
  return next.recalled.length < prompts ? [next, answer] : finishSection(next, answer);
}

/** A grade says what the learner recalls today, so a card that was turned on another day is asked again. */
export const hideStaleAnswer = (state: LessonState, today: StudyDay): LessonState =>
  (state.cardShownOn ?? today) === today ? state : { ...state, cardShownOn: null };

export function markRecallSaved(state: LessonState, card: string, reversal: readonly EventBody[]): LessonState {
  return { ...state, recalled: state.recalled.map((each) => (each.card === card ? { ...each, reversal } : each)) };
}

/** Undoes the last grade of this visit, and asks the card again. The section still counts as read. */
export function undoRecall(state: LessonState): LessonTransition {
  const reversal = state.recalled.at(-1)?.reversal;
  return reversal
    ? [{ ...state, at: 'cards', cardShownOn: null, recalled: state.recalled.slice(0, -1) }, ...reversal]
    : [state];
}

/**
 * Goes on after the recall prompts. On each visit, the first call also records that the section was read, in one
 * transaction with the grade of the last recall prompt. The section shows as read once that is saved.
 */
export function finishSection(state: LessonState, ...answer: PendingEvent[]): LessonTransition {
  const events = state.isFinished ? answer : [...answer, { kind: 'sectionRead', ...getLessonIds(state) } as const];
  const next = { ...moveToPosition(state, getPositionAfterCards(state)), savedAt: null, isFinished: true };
  if (events.length === 0) return [next];
  return [{ ...next, isRead: false, markedKnown: withoutId(state.markedKnown, state.section.id) }, ...events];
}

/** Skips the section as already known, or takes that back. */
export function setSectionKnown(state: LessonState, isKnown: boolean): LessonTransition {
  const { id } = state.section;
  const markedKnown = [...withoutId(state.markedKnown, id), ...(isKnown ? [id] : [])];
  const moved = moveToPosition(state, isKnown ? 'end' : 0);
  return [
    { ...moved, savedAt: null, isRead: isKnown, markedKnown, readBefore: withoutId(state.readBefore, id) },
    { kind: 'sectionMarked', ...getLessonIds(state), isKnown },
  ];
}
