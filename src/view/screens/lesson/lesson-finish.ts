/**
 * State transitions for ending a section, either by skipping it or by answering its recall prompts (the flashcards that
 * follow the main steps).
 */
import type { EventBody } from '#study/progress/log/event.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import type { ScreenTransition } from '#device/services/journal/transition-saver.ts';
import { moveToPosition, getPositionAfterCards } from './lesson-navigation.ts';
import { getLessonIds, withoutId, type LessonState } from './lesson-state.ts';

/**
 * Grades a recall prompt, which is usually its card's first grade. Grading the last prompt finishes the section. A
 * second grade for the same card is ignored.
 */
export function answerRecall(
  state: LessonState,
  answer: Extract<PendingEvent, { readonly kind: 'recallAnswered' }>,
  promptCount: number,
): ScreenTransition<LessonState> {
  const { card, grade } = answer;
  if (state.recalled.some((recall) => recall.card === card)) return [state];
  const nextState = { ...state, cardShownOn: null, recalled: [...state.recalled, { card, grade, reversal: null }] };
  return nextState.recalled.length < promptCount ? [nextState, answer] : finishSection(nextState, answer);
}

/**
 * A grade has to reflect what the learner recalls today, so an answer that was revealed on another day is hidden again.
 */
export const hideStaleAnswer = (state: LessonState, today: StudyDay): LessonState =>
  (state.cardShownOn ?? today) === today ? state : { ...state, cardShownOn: null };

/** Call this once a grade has been written to the log. `reversal` holds the events that would undo the grade. */
export function markRecallSaved(state: LessonState, card: string, reversal: readonly EventBody[]): LessonState {
  return {
    ...state,
    recalled: state.recalled.map((recall) => (recall.card === card ? { ...recall, reversal } : recall)),
  };
}

/**
 * Undoes the last grade of this visit and shows its card again, unless the grade has no undo events yet. The section
 * still counts as read.
 */
export function undoRecall(state: LessonState): ScreenTransition<LessonState> {
  const reversal = state.recalled.at(-1)?.reversal;
  return reversal
    ? [{ ...state, at: 'cards', cardShownOn: null, recalled: state.recalled.slice(0, -1) }, ...reversal]
    : [state];
}

/**
 * Moves past the recall prompts. The first call in each visit also logs that the section was read, in the same
 * transaction as `answerEvents`. If there's anything to write, `isRead` is cleared, and the model sets it once the
 * write succeeds.
 */
export function finishSection(state: LessonState, ...answerEvents: PendingEvent[]): ScreenTransition<LessonState> {
  const events = state.isFinished
    ? answerEvents
    : [...answerEvents, { kind: 'sectionRead', ...getLessonIds(state) } as const];
  const nextState = { ...moveToPosition(state, getPositionAfterCards(state)), savedAt: null, isFinished: true };
  if (events.length === 0) return [nextState];
  return [
    { ...nextState, isRead: false, skippedSectionIds: withoutId(state.skippedSectionIds, state.section.id) },
    ...events,
  ];
}

/** Marks the section as already known and skips to its wrap-up, or removes that mark and returns to the first step. */
export function setSectionKnown(state: LessonState, isKnown: boolean): ScreenTransition<LessonState> {
  const { id } = state.section;
  const skippedSectionIds = [...withoutId(state.skippedSectionIds, id), ...(isKnown ? [id] : [])];
  const movedState = moveToPosition(state, isKnown ? 'end' : 0);
  return [
    {
      ...movedState,
      savedAt: null,
      isRead: isKnown,
      skippedSectionIds,
      previouslyReadSectionIds: withoutId(state.previouslyReadSectionIds, id),
    },
    { kind: 'sectionMarked', ...getLessonIds(state), isKnown },
  ];
}
