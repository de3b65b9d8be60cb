/** State transitions for answering a section's questions: steps, predictions and "in your own words" questions. */
import type { OwnWords } from '#content/lessons/own-words.ts';
import { getMajorRevision } from '#content/revision.ts';
import { isArticle, type Lesson, type LessonStep } from '#content/lessons/lesson.ts';
import { toSectionLogKey } from '#content/lessons/section-log-key.ts';
import { gradeCoveredPoints } from '#study/assessment/own-words-grade.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import type { ScreenTransition } from '#device/services/journal/transition-saver.ts';
import { moveToPosition, markExtraStepSeen, saveLessonPosition, listStepsToRepeat } from './lesson-navigation.ts';
import {
  getStepRecord,
  REVEALED_ANSWER,
  withoutId,
  updateStepRecord,
  type LessonState,
  type StepAnswer,
} from './lesson-state.ts';
import type { LessonContent } from './lesson-positions.ts';

/**
 * Returns the key under which a step's answer is logged. The `step:` prefix separates it from answers to a previously
 * released figure that had the same ID but different options.
 */
export const getStepPromptKey = (section: Lesson, { id }: Pick<LessonStep, 'id'>): string =>
  toSectionLogKey(section, isArticle(section) ? id : `step:${id}`);

/** Records and logs the answer to a block, as opposed to a step. */
function answerBlock(state: LessonState, id: string, choice: string, isRight: boolean): ScreenTransition<LessonState> {
  const nextState = updateStepRecord(state, id, { answer: { choice, isRight }, isPlayed: true });
  return saveLessonPosition(nextState, {
    kind: 'promptAnswered',
    prompt: toSectionLogKey(state.section, id),
    choice,
    isRight,
  });
}

/**
 * Records an answer to a step. If `hasAnotherTry` is true, a wrong answer leaves the question open. Only the first try
 * is logged, so that a later try can't hide a miss. Does nothing once the question is closed.
 */
export function submitStepAnswer(
  state: LessonState,
  step: Pick<LessonStep, 'id'>,
  answer: StepAnswer,
  hasAnotherTry = false,
): ScreenTransition<LessonState> {
  const { answer: finalAnswer, misses = [], firstTry } = getStepRecord(state, step.id);
  if (finalAnswer) return [state];
  const isRight = answer.isRight === true;
  const isFirstTry = !firstTry;
  const nextState = updateStepRecord(state, step.id, {
    isPlayed: true,
    firstTry: firstTry ?? answer,
    ...((isRight || !hasAnotherTry) && { answer }),
    ...(!isRight && { misses: [...withoutId(misses, answer.choice), answer.choice] }),
    // `reopenStep` clears `misses`, so this is a reopened step that was answered correctly straight away.
    ...(isRight && !isFirstTry && misses.length === 0 && { isMended: true }),
  });
  // Until the log has loaded, we can't tell whether this is the first try, so `openSection` logs it later.
  if (!state.isLoaded) return [nextState];
  return saveLessonPosition(nextState, ...(isFirstTry ? buildFirstTryEvents(state.section, step, answer) : []));
}

/** Returns the event that logs a first try, or no events if the answer was only revealed. */
export const buildFirstTryEvents = (
  section: Lesson,
  step: Pick<LessonStep, 'id'>,
  { choice, isRight }: StepAnswer,
): readonly PendingEvent[] =>
  isRight === null ? [] : [{ kind: 'promptAnswered', prompt: getStepPromptKey(section, step), choice, isRight }];

/** Reveals a step's answer. For a prediction, that's the end of the run. */
export function revealStepAnswer(state: LessonState, { id }: Pick<LessonStep, 'id'>): ScreenTransition<LessonState> {
  const nextState = updateStepRecord(state, id, {
    answer: REVEALED_ANSWER,
    firstTry: getStepRecord(state, id).firstTry ?? REVEALED_ANSWER,
  });
  return state.isLoaded ? saveLessonPosition(...markExtraStepSeen(nextState)) : [nextState];
}

export const setStepDraft = (
  state: LessonState,
  { id }: Pick<LessonStep, 'id'>,
  draft: string | undefined,
): LessonState => updateStepRecord(state, id, { draft });

/** Clears a step's answer so that it's asked again. Its `firstTry` is kept. */
export const reopenStep = (state: LessonState, { id }: Pick<LessonStep, 'id'>): LessonState =>
  updateStepRecord(state, id, { answer: undefined, misses: undefined, draft: undefined });

/** Reopens the steps that were missed or revealed, and moves to the first of them. */
export function startRetryRound(state: LessonState): LessonState {
  const retryIndexes = listStepsToRepeat(state);
  const reopenedState = retryIndexes.flatMap((index) => state.section.steps[index] ?? []).reduce(reopenStep, state);
  return { ...moveToPosition(reopenedState, retryIndexes[0] ?? state.at), repeated: retryIndexes };
}

/** Records a written answer, and grades its card by how many of the model answer's points the learner covered. */
export function answerInOwnWords(
  state: LessonState,
  { id, points }: OwnWords,
  card: LessonContent['recallCards'][number] | undefined,
  coveredCount: number,
  elapsedMs: number,
): ScreenTransition<LessonState> {
  const transition = answerBlock(state, id, String(coveredCount), coveredCount === points.length);
  const grade = gradeCoveredPoints(coveredCount, points.length);
  return card
    ? [...transition, { kind: 'recallAnswered', card: card.id, major: getMajorRevision(card), grade, elapsedMs }]
    : transition;
}
