/**
 * State transitions for moving through a section: the main steps, the recall prompts (`cards`), the quiz if there is
 * one, the wrap-up (`end`), and then any extra steps. The position is saved when the learner answers a question,
 * presses Next or reads further in an article.
 */
import { isArticle } from '#content/lessons/lesson.ts';
import { hasStepVerdict } from '#content/lessons/step-answers.ts';
import { toSectionLogKey } from '#content/lessons/section-log-key.ts';
import { seenStepKey } from '#study/progress/course/played-steps.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import type { ScreenTransition } from '#device/services/journal/transition-saver.ts';
import {
  hasLessonEnded,
  getLessonIds,
  isExtraStep,
  isInArticle,
  getCurrentLessonStep,
  getStepRecord,
  withoutId,
  updateStepRecord,
  type LessonState,
  type LessonPosition,
} from './lesson-state.ts';

/** Moves without saving the position. This also leaves the one-page view and ends any retry round. */
export const moveToPosition = (state: LessonState, position: LessonPosition): LessonState => ({
  ...state,
  at: position,
  onePageAt: null,
  repeated: [],
  hasNavigated: true,
});

/**
 * Returns a transition with `events`, plus a `sectionReached` event if the position needs saving. Only the recall
 * prompts and the main steps (outside a retry round) are saved as positions. The position in the extra steps is derived
 * from which have been played.
 */
export function saveLessonPosition(state: LessonState, ...events: PendingEvent[]): ScreenTransition<LessonState> {
  const { section, at: position, savedAt, repeated: retryIndexes } = state;
  const step = getCurrentLessonStep(state);
  const isOnMainPath =
    position === 'cards' || (step !== undefined && !isExtraStep(section, position) && retryIndexes.length === 0);
  // `savedAt` may only have been inferred from an older saved position, so an answer that's given before the learner
  // has moved saves the position explicitly.
  const isSaved = position === savedAt && (state.hasNavigated || events.length === 0);
  const shouldSkipArticleSave = isInArticle(state) && (!state.isLoaded || state.isRead || position === savedAt);
  if (!isOnMainPath || isSaved || shouldSkipArticleSave) return [state, ...events];
  // The log may hold a later position, which this one mustn't replace, so `openSection` saves it if it still applies.
  if (!state.isLoaded) return [{ ...state, savedAt: position }, ...events];
  const positionFields = step
    ? { screen: step.screen, step: step.id, stepIndex: section.steps.indexOf(step) }
    : { screen: section.cardsScreen, stepIndex: section.mainSteps };
  return [
    { ...state, savedAt: position },
    ...events,
    { kind: 'sectionReached', ...getLessonIds(state), ...positionFields },
  ];
}

/** Tracks which part of an article the learner has scrolled to, without saving it. */
export const setVisiblePart = (state: LessonState, partIndex: number): LessonState =>
  isInArticle(state) && state.at !== partIndex ? { ...state, at: partIndex } : state;

/**
 * Saves the part of an article that's being read, whether the learner scrolled down or up. Staying at the top doesn't
 * count as starting the article.
 */
export const saveReadingPart = (state: LessonState, partIndex: number): ScreenTransition<LessonState> =>
  isInArticle(state) && partIndex !== (state.savedAt ?? 0) ? saveLessonPosition({ ...state, at: partIndex }) : [state];

/** If the current step is an extra step, marks it as played, even though the learner hasn't answered it. */
export function markExtraStepSeen(state: LessonState): ScreenTransition<LessonState> {
  const step = getCurrentLessonStep(state);
  if (!step || !isExtraStep(state.section, state.at) || getStepRecord(state, step.id).isPlayed) return [state];
  const prompt = toSectionLogKey(state.section, seenStepKey(step.id));
  return [
    updateStepRecord(state, step.id, { isPlayed: true }),
    { kind: 'promptAnswered', prompt, choice: 'seen', isRight: false },
  ];
}

/**
 * Moves on from the current position. After the last main step come the recall prompts. After the last extra step or
 * the quiz comes the wrap-up.
 */
export function goToNextStep(state: LessonState): ScreenTransition<LessonState> {
  const { section, at: position, repeated: retryIndexes } = state;
  if (retryIndexes.length > 0) return [moveInRetryRound(state, 1)];
  if (typeof position !== 'number') return [moveToPosition({ ...state, hasQuestions: false }, 'end')];
  if (position + 1 === section.mainSteps) return goToCards(state);
  const [nextState, ...events] = markExtraStepSeen(state);
  return saveLessonPosition(
    moveToPosition(nextState, position + 1 < section.steps.length ? position + 1 : 'end'),
    ...events,
  );
}

/** Moves to the recall prompts, or past them if they've already been answered in this visit. */
export const goToCards = (state: LessonState): ScreenTransition<LessonState> =>
  saveLessonPosition(moveToPosition(state, state.isFinished ? getPositionAfterCards(state) : 'cards'));

export const getPositionAfterCards = ({ hasQuestions }: LessonState): LessonPosition =>
  hasQuestions ? 'questions' : 'end';

/**
 * Jumps to the wrap-up, or to the quiz if that's still to do. A section that hasn't been finished or skipped goes to
 * its recall prompts instead, because answering them is what finishes it.
 */
export function jumpToEnd(state: LessonState): LessonState {
  if (state.isFinished) return moveToPosition(state, getPositionAfterCards(state));
  return moveToPosition(state, hasLessonEnded(state) ? 'end' : 'cards');
}

/**
 * Moves back one step. From anywhere after the steps, that's the last main step. From the first extra step, it's the
 * wrap-up, provided that the section has ended.
 */
export function goToPreviousStep(state: LessonState): LessonState {
  const { section, at: position, repeated: retryIndexes } = state;
  if (retryIndexes.length > 0) return moveInRetryRound(state, -1);
  if (typeof position !== 'number') return moveToPosition(state, section.mainSteps - 1);
  return moveToPosition(
    state,
    position === section.mainSteps && hasLessonEnded(state) ? 'end' : Math.max(0, position - 1),
  );
}

/**
 * Lists the indexes of the steps that were wrong or revealed on the first try, and haven't been corrected since.
 * Articles have no retry round, so their list is empty.
 */
export const listStepsToRepeat = (state: LessonState): readonly number[] =>
  (isArticle(state.section) ? [] : state.section.steps).flatMap((step, index) => {
    const { firstTry, isMended } = getStepRecord(state, step.id);
    return hasStepVerdict(step) && firstTry && !firstTry.isRight && !isMended ? index : [];
  });

/** Like `listStepsToRepeat`, but leaves out revealed steps, because asking for the answer isn't a mistake. */
export const listMissedSteps = (state: LessonState): readonly number[] =>
  listStepsToRepeat(state).filter(
    (index) => getStepRecord(state, state.section.steps[index]?.id ?? '').firstTry?.isRight === false,
  );

/**
 * Moves to the next or previous step of the retry round. Leaving the round in either direction returns to the wrap-up.
 */
function moveInRetryRound(state: LessonState, direction: 1 | -1): LessonState {
  const { repeated: retryIndexes } = state;
  const nextIndex = retryIndexes[retryIndexes.findIndex((index) => index === state.at) + direction];
  return nextIndex === undefined
    ? moveToPosition(state, 'end')
    : { ...moveToPosition(state, nextIndex), repeated: retryIndexes };
}

/** Expands or collapses a step's "At work" blocks, or "Go deeper" if `id` is the section's ID. */
export function setDisclosureExpanded(state: LessonState, id: string, isOpen: boolean): LessonState {
  return { ...state, unfolded: [...withoutId(state.unfolded, id), ...(isOpen ? [id] : [])] };
}
