/** The transitions that answer the questions of a section: its steps, predictions and those in one's own words. */
import type { OwnWords } from '#content/lessons/own-words.ts';
import { getMajorRevision } from '#content/revision.ts';
import { isArticle, type Lesson } from '#content/lessons/lesson.ts';
import type { Step } from '#content/lessons/step.ts';
import { toSectionLogKey } from '#content/lessons/section-log-key.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import { moveToPosition, markExtraStepSeen, saveLessonPosition, listStepsToRepeat } from './lesson-navigation.ts';
import {
  getStepRecord,
  REVEALED_ANSWER,
  withoutId,
  updateStepRecord,
  type LessonTransition,
  type LessonState,
  type StepAnswer,
} from './lesson-state.ts';
import type { LessonContent } from './lesson-positions.ts';

/** The prefix keeps a step's answer apart from that of a released figure with the same id, which had other options. */
export const getStepPromptKey = (section: Lesson, { id }: Pick<Step, 'id'>): string =>
  toSectionLogKey(section, isArticle(section) ? id : `step:${id}`);

function answerBlock(state: LessonState, id: string, choice: string, isRight: boolean): LessonTransition {
  const answered = updateStepRecord(state, id, { answer: { choice, isRight }, isPlayed: true });
  return saveLessonPosition(answered, {
    kind: 'promptAnswered',
    prompt: toSectionLogKey(state.section, id),
    choice,
    isRight,
  });
}

/** A miss leaves the question open if `hasAnotherTry`. Only the first try goes into the log, so that none hides a miss. */
export function submitStepAnswer(
  state: LessonState,
  step: Pick<Step, 'id'>,
  answer: StepAnswer,
  hasAnotherTry = false,
): LessonTransition {
  const { answer: closing, misses = [], firstTry } = getStepRecord(state, step.id);
  if (closing) return [state];
  const isRight = answer.isRight === true;
  const isFirst = !firstTry;
  const next = updateStepRecord(state, step.id, {
    isPlayed: true,
    firstTry: firstTry ?? answer,
    ...((isRight || !hasAnotherTry) && { answer }),
    ...(!isRight && { misses: [...withoutId(misses, answer.choice), answer.choice] }),
    ...(isRight && !isFirst && misses.length === 0 && { isMended: true }),
  });
  // Until the log has been read, nobody knows whether this is the first try.
  if (!state.isLoaded) return [next];
  return saveLessonPosition(next, ...(isFirst ? buildFirstTryEvents(state.section, step, answer) : []));
}

export const buildFirstTryEvents = (
  section: Lesson,
  step: Pick<Step, 'id'>,
  { choice, isRight }: StepAnswer,
): readonly PendingEvent[] =>
  isRight === null ? [] : [{ kind: 'promptAnswered', prompt: getStepPromptKey(section, step), choice, isRight }];

/** Shows the answer to a step, or the end of a run that was to be predicted. */
export function revealStepAnswer(state: LessonState, { id }: Pick<Step, 'id'>): LessonTransition {
  const shown = updateStepRecord(state, id, {
    answer: REVEALED_ANSWER,
    firstTry: getStepRecord(state, id).firstTry ?? REVEALED_ANSWER,
  });
  return state.isLoaded ? saveLessonPosition(...markExtraStepSeen(shown)) : [shown];
}

export const setStepDraft = (state: LessonState, { id }: Pick<Step, 'id'>, draft: string | undefined): LessonState =>
  updateStepRecord(state, id, { draft });

export const reopenStep = (state: LessonState, { id }: Step): LessonState =>
  updateStepRecord(state, id, { answer: undefined, misses: undefined, draft: undefined });

/** Asks the missed steps once more. */
export function startRetryRound(state: LessonState): LessonState {
  const repeated = listStepsToRepeat(state);
  const reopened = repeated.flatMap((index) => state.section.steps[index] ?? []).reduce(reopenStep, state);
  return { ...moveToPosition(reopened, repeated[0] ?? state.at), repeated };
}

/** Grades the card of a question that the learner has answered in writing, by how many points the answer had. */
export function answerInOwnWords(
  state: LessonState,
  { id, points }: OwnWords,
  card: LessonContent['recallCards'][number] | undefined,
  had: number,
  elapsedMs: number,
): LessonTransition {
  const chosen = answerBlock(state, id, String(had), had === points.length);
  const grade = gradeCoveredPoints(had, points.length);
  return card
    ? [...chosen, { kind: 'recallAnswered', card: card.id, major: getMajorRevision(card), grade, elapsedMs }]
    : chosen;
}

/** All points are a good answer, at least half of them a hesitant one, and fewer a miss. */
export function gradeCoveredPoints(had: number, of: number): Grade {
  if (had === of) return 'good';
  return had >= of / 2 ? 'hard' : 'again';
}
