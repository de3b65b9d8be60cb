/** The transitions that answer the questions of a section: its steps, predictions and those in one's own words. */
import type { OwnWords } from '#content/lessons/own-words.ts';
import { majorOf } from '#content/revision.ts';
import { isArticle, type Lesson } from '#content/lessons/lesson.ts';
import type { Step } from '#content/lessons/step.ts';
import { storedName } from '#content/lessons/section-log-key.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import { moveTo, passStep, savePlace, stepsToRepeat } from './lesson-navigation.ts';
import {
  recordOf,
  SHOWN,
  without,
  withRecord,
  type LessonChange,
  type LessonState,
  type StepAnswer,
} from './lesson-state.ts';
import type { ReadContent } from './lesson-positions.ts';

/** The prefix keeps a step's answer apart from that of a released figure with the same id, which had other options. */
export const promptOfStep = (section: Lesson, { id }: Pick<Step, 'id'>): string =>
  storedName(section, isArticle(section) ? id : `step:${id}`);

function answerBlock(state: LessonState, id: string, choice: string, isRight: boolean): LessonChange {
  const answered = withRecord(state, id, { answer: { choice, isRight }, isPlayed: true });
  return savePlace(answered, { kind: 'promptAnswered', prompt: storedName(state.section, id), choice, isRight });
}

/** A miss leaves the question open if `hasAnotherTry`. Only the first try goes into the log, so that none hides a miss. */
export function answerStep(
  state: LessonState,
  step: Pick<Step, 'id'>,
  answer: StepAnswer,
  hasAnotherTry = false,
): LessonChange {
  const { answer: closing, misses = [], firstTry } = recordOf(state, step.id);
  if (closing) return [state];
  const isRight = answer.isRight === true;
  const isFirst = !firstTry;
  const next = withRecord(state, step.id, {
    isPlayed: true,
    firstTry: firstTry ?? answer,
    ...((isRight || !hasAnotherTry) && { answer }),
    ...(!isRight && { misses: [...without(misses, answer.choice), answer.choice] }),
    ...(isRight && !isFirst && misses.length === 0 && { isMended: true }),
  });
  // Until the log has been read, nobody knows whether this is the first try.
  if (!state.isLoaded) return [next];
  return savePlace(next, ...(isFirst ? firstTryLogged(state.section, step, answer) : []));
}

export const firstTryLogged = (
  section: Lesson,
  step: Pick<Step, 'id'>,
  { choice, isRight }: StepAnswer,
): readonly PendingEvent[] =>
  isRight === null ? [] : [{ kind: 'promptAnswered', prompt: promptOfStep(section, step), choice, isRight }];

/** Shows the answer to a step, or the end of a run that was to be predicted. */
export function showAnswer(state: LessonState, { id }: Pick<Step, 'id'>): LessonChange {
  const shown = withRecord(state, id, { answer: SHOWN, firstTry: recordOf(state, id).firstTry ?? SHOWN });
  return state.isLoaded ? savePlace(...passStep(shown)) : [shown];
}

export const keepDraft = (state: LessonState, { id }: Pick<Step, 'id'>, draft: string | undefined): LessonState =>
  withRecord(state, id, { draft });

export const askAgain = (state: LessonState, { id }: Step): LessonState =>
  withRecord(state, id, { answer: undefined, misses: undefined, draft: undefined });

/** Asks the missed steps once more. */
export function beginRound(state: LessonState): LessonState {
  const repeated = stepsToRepeat(state);
  const reopened = repeated.flatMap((index) => state.section.steps[index] ?? []).reduce(askAgain, state);
  return { ...moveTo(reopened, repeated[0] ?? state.at), repeated };
}

/** Grades the card of a question that the learner has answered in writing, by how many points the answer had. */
export function answerInOwnWords(
  state: LessonState,
  { id, points }: OwnWords,
  card: ReadContent['recallCards'][number] | undefined,
  had: number,
  elapsedMs: number,
): LessonChange {
  const chosen = answerBlock(state, id, String(had), had === points.length);
  const grade = gradeOf(had, points.length);
  return card ? [...chosen, { kind: 'recallAnswered', card: card.id, major: majorOf(card), grade, elapsedMs }] : chosen;
}

/** All points are a good answer, at least half of them a hesitant one, and fewer a miss. */
export function gradeOf(had: number, of: number): Grade {
  if (had === of) return 'good';
  return had >= of / 2 ? 'hard' : 'again';
}
