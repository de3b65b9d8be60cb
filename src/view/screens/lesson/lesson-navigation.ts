/** The transitions that move through a section. The place is saved by an answer, by Next and by reading on in an article. */
import { isArticle } from '#content/lessons/lesson.ts';
import { isJudged } from '#content/lessons/step-answers.ts';
import { storedName } from '#content/lessons/section-log-key.ts';
import { seenName } from '#study/progress/course/played-steps.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import {
  hasEnded,
  idsOf,
  isExtra,
  isInArticle,
  openStep,
  recordOf,
  without,
  withRecord,
  type LessonChange,
  type LessonState,
  type Place,
} from './lesson-state.ts';

export const moveTo = (state: LessonState, at: Place): LessonState => ({
  ...state,
  at,
  onePageAt: null,
  repeated: [],
  isMoved: true,
});

/** Only the way through the main steps has a place in the log. Among the extra steps, it follows from those that are played. */
export function savePlace(state: LessonState, ...events: PendingEvent[]): LessonChange {
  const { section, at, savedAt, repeated } = state;
  const step = openStep(state);
  const isOnMainWay = at === 'cards' || (step !== undefined && !isExtra(section, at) && repeated.length === 0);
  // A visit may have opened at a place that was only worked out from an older one, so its first answer saves that.
  const isSaved = at === savedAt && (state.isMoved || events.length === 0);
  const isNeedless = isInArticle(state) && (!state.isLoaded || state.isRead || at === savedAt);
  if (!isOnMainWay || isSaved || isNeedless) return [state, ...events];
  const place = step
    ? { screen: step.screen, step: step.id, stepIndex: section.steps.indexOf(step) }
    : { screen: section.cardsScreen, stepIndex: section.mainSteps };
  return [{ ...state, savedAt: at }, ...events, { kind: 'sectionReached', ...idsOf(state), ...place }];
}

/** Follows the reader through an article, and saves nothing. */
export const scrollToPart = (state: LessonState, at: number): LessonState =>
  isInArticle(state) && state.at !== at ? { ...state, at } : state;

/** Saves the part of an article that's being read, in either direction. Staying at the top doesn't begin the article. */
export const readPart = (state: LessonState, at: number): LessonChange =>
  isInArticle(state) && at !== (state.savedAt ?? 0) ? savePlace({ ...state, at }) : [state];

/** Notes that the open step is played if it is an extra one, although the reader has given no answer that would say so. */
export function passStep(state: LessonState): LessonChange {
  const step = openStep(state);
  if (!step || !isExtra(state.section, state.at) || recordOf(state, step.id).isPlayed) return [state];
  const prompt = storedName(state.section, seenName(step.id));
  return [
    withRecord(state, step.id, { isPlayed: true }),
    { kind: 'promptAnswered', prompt, choice: 'seen', isRight: false },
  ];
}

export function goOn(state: LessonState): LessonChange {
  const { section, at, repeated } = state;
  if (repeated.length > 0) return [moveInRound(state, 1)];
  if (typeof at !== 'number') return [moveTo({ ...state, hasQuestions: false }, 'end')];
  if (at + 1 === section.mainSteps) return goToCards(state);
  const [passed, ...events] = passStep(state);
  return savePlace(moveTo(passed, at + 1 < section.steps.length ? at + 1 : 'end'), ...events);
}

/** The cards are asked once on each visit. */
export const goToCards = (state: LessonState): LessonChange =>
  savePlace(moveTo(state, state.isFinished ? placeAfterCards(state) : 'cards'));

export const placeAfterCards = ({ hasQuestions }: LessonState): Place => (hasQuestions ? 'questions' : 'end');

/** A section is finished only through its cards. */
export function jumpToEnd(state: LessonState): LessonState {
  if (state.isFinished) return moveTo(state, placeAfterCards(state));
  return moveTo(state, hasEnded(state) ? 'end' : 'cards');
}

export function goBack(state: LessonState): LessonState {
  const { section, at, repeated } = state;
  if (repeated.length > 0) return moveInRound(state, -1);
  if (typeof at !== 'number') return moveTo(state, section.mainSteps - 1);
  return moveTo(state, at === section.mainSteps && hasEnded(state) ? 'end' : Math.max(0, at - 1));
}

/** The indexes of the steps that were wrong at the first try or had their answer shown, and are not mended yet. An article has no steps to go through again. */
export const stepsToRepeat = (state: LessonState): readonly number[] =>
  (isArticle(state.section) ? [] : state.section.steps).flatMap((step, index) => {
    const { firstTry, isMended } = recordOf(state, step.id);
    return isJudged(step) && firstTry && !firstTry.isRight && !isMended ? index : [];
  });

/** Those of them that were wrong, because asking for the answer is no mistake. */
export const missedSteps = (state: LessonState): readonly number[] =>
  stepsToRepeat(state).filter(
    (index) => recordOf(state, state.section.steps[index]?.id ?? '').firstTry?.isRight === false,
  );

/** The round of the missed steps begins and ends at the ending. */
function moveInRound(state: LessonState, by: 1 | -1): LessonState {
  const { repeated } = state;
  const at = repeated[repeated.findIndex((index) => index === state.at) + by];
  return at === undefined ? moveTo(state, 'end') : { ...moveTo(state, at), repeated };
}

export function unfoldAtWork(state: LessonState, id: string, isOpen: boolean): LessonState {
  return { ...state, unfolded: [...without(state.unfolded, id), ...(isOpen ? [id] : [])] };
}
