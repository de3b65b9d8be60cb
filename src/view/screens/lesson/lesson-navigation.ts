/** The transitions that move through a section. The place is saved by an answer, by Next and by reading on in an article. */
import { isArticle } from '#content/lessons/lesson.ts';
import { hasStepVerdict } from '#content/lessons/step-answers.ts';
import { toSectionLogKey } from '#content/lessons/section-log-key.ts';
import { seenStepKey } from '#study/progress/course/played-steps.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import {
  hasLessonEnded,
  getLessonIds,
  isExtraStep,
  isInArticle,
  getCurrentLessonStep,
  getStepRecord,
  withoutId,
  updateStepRecord,
  type LessonTransition,
  type LessonState,
  type LessonPosition,
} from './lesson-state.ts';

export const moveToPosition = (state: LessonState, at: LessonPosition): LessonState => ({
  ...state,
  at,
  onePageAt: null,
  repeated: [],
  hasNavigated: true,
});

/** Only the way through the main steps has a place in the log. Among the extra steps, it follows from those that are played. */
export function saveLessonPosition(state: LessonState, ...events: PendingEvent[]): LessonTransition {
  const { section, at, savedAt, repeated } = state;
  const step = getCurrentLessonStep(state);
  const isOnMainWay = at === 'cards' || (step !== undefined && !isExtraStep(section, at) && repeated.length === 0);
  // A visit may have opened at a place that was only worked out from an older one, so its first answer saves that.
  const isSaved = at === savedAt && (state.hasNavigated || events.length === 0);
  const isNeedless = isInArticle(state) && (!state.isLoaded || state.isRead || at === savedAt);
  if (!isOnMainWay || isSaved || isNeedless) return [state, ...events];
  const place = step
    ? { screen: step.screen, step: step.id, stepIndex: section.steps.indexOf(step) }
    : { screen: section.cardsScreen, stepIndex: section.mainSteps };
  return [{ ...state, savedAt: at }, ...events, { kind: 'sectionReached', ...getLessonIds(state), ...place }];
}

/** Follows the reader through an article, and saves nothing. */
export const setVisiblePart = (state: LessonState, at: number): LessonState =>
  isInArticle(state) && state.at !== at ? { ...state, at } : state;

/** Saves the part of an article that's being read, in either direction. Staying at the top doesn't begin the article. */
export const saveReadingPart = (state: LessonState, at: number): LessonTransition =>
  isInArticle(state) && at !== (state.savedAt ?? 0) ? saveLessonPosition({ ...state, at }) : [state];

/** Notes that the open step is played if it is an extra one, although the reader has given no answer that would say so. */
export function markExtraStepSeen(state: LessonState): LessonTransition {
  const step = getCurrentLessonStep(state);
  if (!step || !isExtraStep(state.section, state.at) || getStepRecord(state, step.id).isPlayed) return [state];
  const prompt = toSectionLogKey(state.section, seenStepKey(step.id));
  return [
    updateStepRecord(state, step.id, { isPlayed: true }),
    { kind: 'promptAnswered', prompt, choice: 'seen', isRight: false },
  ];
}

export function goToNextStep(state: LessonState): LessonTransition {
  const { section, at, repeated } = state;
  if (repeated.length > 0) return [moveInRound(state, 1)];
  if (typeof at !== 'number') return [moveToPosition({ ...state, hasQuestions: false }, 'end')];
  if (at + 1 === section.mainSteps) return goToCards(state);
  const [passed, ...events] = markExtraStepSeen(state);
  return saveLessonPosition(moveToPosition(passed, at + 1 < section.steps.length ? at + 1 : 'end'), ...events);
}

/** The cards are asked once on each visit. */
export const goToCards = (state: LessonState): LessonTransition =>
  saveLessonPosition(moveToPosition(state, state.isFinished ? getPositionAfterCards(state) : 'cards'));

export const getPositionAfterCards = ({ hasQuestions }: LessonState): LessonPosition =>
  hasQuestions ? 'questions' : 'end';

/** A section is finished only through its cards. */
export function jumpToEnd(state: LessonState): LessonState {
  if (state.isFinished) return moveToPosition(state, getPositionAfterCards(state));
  return moveToPosition(state, hasLessonEnded(state) ? 'end' : 'cards');
}

export function goToPreviousStep(state: LessonState): LessonState {
  const { section, at, repeated } = state;
  if (repeated.length > 0) return moveInRound(state, -1);
  if (typeof at !== 'number') return moveToPosition(state, section.mainSteps - 1);
  return moveToPosition(state, at === section.mainSteps && hasLessonEnded(state) ? 'end' : Math.max(0, at - 1));
}

/** The indexes of the steps that were wrong at the first try or had their answer shown, and are not mended yet. An article has no steps to go through again. */
export const listStepsToRepeat = (state: LessonState): readonly number[] =>
  (isArticle(state.section) ? [] : state.section.steps).flatMap((step, index) => {
    const { firstTry, isMended } = getStepRecord(state, step.id);
    return hasStepVerdict(step) && firstTry && !firstTry.isRight && !isMended ? index : [];
  });

/** Those of them that were wrong, because asking for the answer is no mistake. */
export const listMissedSteps = (state: LessonState): readonly number[] =>
  listStepsToRepeat(state).filter(
    (index) => getStepRecord(state, state.section.steps[index]?.id ?? '').firstTry?.isRight === false,
  );

/** The round of the missed steps begins and ends at the ending. */
function moveInRound(state: LessonState, by: 1 | -1): LessonState {
  const { repeated } = state;
  const at = repeated[repeated.findIndex((index) => index === state.at) + by];
  return at === undefined ? moveToPosition(state, 'end') : { ...moveToPosition(state, at), repeated };
}

export function setAtWorkExpanded(state: LessonState, id: string, isOpen: boolean): LessonState {
  return { ...state, unfolded: [...withoutId(state.unfolded, id), ...(isOpen ? [id] : [])] };
}
