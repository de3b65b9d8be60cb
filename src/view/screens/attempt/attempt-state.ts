/**
 * The state of a screen that runs an attempt, and its pure transitions. The rules are in `study/assessment`, and
 * `attempt-model.ts` does all the I/O.
 *
 * A variant is an extra, unscored question that the learner can ask for after a wrong answer.
 */
import type { Item, ItemMetadata } from '#content/questions/item.ts';
import {
  assessmentRules,
  findCase,
  findItemMetadata,
  findNextItem,
  type Assessment,
  type AttemptItem,
} from '#study/assessment/assessment.ts';
import {
  answerItem,
  buildStartEvent,
  finishAttempt,
  type AttemptContext,
  type AttemptStep,
} from '#study/progress/course/attempt-steps.ts';
import { hasAnswerTo, type DatedAttempt } from '#study/assessment/attempt.ts';
import { buildCaseResponse } from '#study/assessment/cases/case-answer.ts';
import type { DrillFactory, DrillOptions } from '#study/assessment/drill-metadata.ts';
import { findFollowUpItem } from '#study/assessment/follow-up.ts';
import type { ItemResponse } from '#study/assessment/item-kinds.ts';
import { markResponse } from '#study/assessment/mark.ts';
import type { Confidence } from '#study/assessment/response.ts';
import { emptyQuestionHistory, type QuestionHistory } from '#study/assessment/start-attempt.ts';
import { emptyQuizHistory } from '#study/progress/course/quiz-history.ts';
import type { QuizHistoryRow } from '#study/progress/projections/rows.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import { nothingToSave, type SavingState, type ScreenTransition } from '#device/services/journal/transition-saver.ts';
import type { AnswerDraft } from '#view/features/item/answer-draft.ts';
import { draftToResponse } from '#view/features/item/renderers.ts';
import { createOpenAttemptItem, type OpenAttemptItem } from './attempt-item.ts';

export interface AttemptState extends AttemptContext, SavingState {
  /** Generates drills. `null` until the drills' code has loaded, or if it fails to load or isn't needed. */
  readonly drillFactory: DrillFactory | null;
  /** All attempts at this assessment, newest first. `null` until the log has been read. */
  readonly attempts: readonly DatedAttempt[] | null;
  /** The attempt on screen. It includes every answer that the learner has given, even those that aren't saved yet. */
  readonly attempt: DatedAttempt | null;
  /** The question on screen, if there is one. `open.given` is its submitted answer, or `null` until there is one. */
  readonly open: OpenAttemptItem | null;
  /** Which page of a finished attempt is shown. */
  readonly page: AttemptPage;
  /** The page of the same attempt that the learner was on before `page`. */
  readonly previousPage: AttemptPage;
  /** The modules whose checks had already been passed before the attempt on screen. */
  readonly passedModules: ReadonlySet<string>;
  /** The IDs of the sections that the learner has read or skipped, or `null` if that isn't known. */
  readonly readSections: ReadonlySet<string> | null;
  readonly quizHistory: QuizHistoryRow;
  readonly questionHistory: QuestionHistory;
  /** Why the screen moved to this page by itself, or `null` if it didn't. */
  readonly interruption: Interruption | null;
  /** The IDs of the variants that have been asked in this attempt. */
  readonly variantsSeen: ReadonlySet<string>;
}

/** A page of a finished attempt: the result, the retry of the missed questions, or a question's 1-based number. */
export type AttemptPage = 'result' | 'retry' | number;

/**
 * The attempt on screen was `continued` or `replaced` in another tab or on another device, or it has `lapsed`: it
 * couldn't be passed any more, and its day is over.
 */
export type Interruption = 'continued' | 'replaced' | 'lapsed';

export type AttemptTransition = ScreenTransition<AttemptState>;

export const createInitialAttemptState = (assessment: Assessment): AttemptState => ({
  ...nothingToSave,
  assessment,
  drillFactory: null,
  attempts: null,
  attempt: null,
  open: null,
  page: 'result',
  previousPage: 'result',
  passedModules: new Set(),
  readSections: null,
  knownSections: new Set(),
  quizHistory: emptyQuizHistory,
  questionHistory: emptyQuestionHistory,
  interruption: null,
  variantsSeen: new Set(),
});

/** If the drills failed to load, new questions are only drawn from the written ones. */
export const getUsableAssessment = ({ assessment, drillFactory }: AttemptState): Assessment =>
  drillFactory ? assessment : { ...assessment, drills: [] };

/** Returns the full item for some metadata, by finding it in a bank or generating it as a drill. */
function resolveItem(
  { assessment, drillFactory }: AttemptState,
  metadata: ItemMetadata | undefined,
  options?: DrillOptions,
): Item | undefined {
  if (!metadata) return undefined;
  const writtenItem = assessment.banks.flatMap(({ items }) => items).find(({ id }) => id === metadata.id);
  return writtenItem ?? drillFactory?.(metadata, options);
}

export const findAttemptQuestion = (state: AttemptState, id: string): Item | undefined =>
  resolveItem(state, findItemMetadata(id, state.assessment));

export const findAttemptItem = (state: AttemptState, id: string): AttemptItem | undefined =>
  findAttemptQuestion(state, id) ?? findCase(id, state.assessment);

/** Returns the response that the learner is about to submit, or `undefined` if it's incomplete or already submitted. */
export function getDraftResponse({ open }: AttemptState): ItemResponse | undefined {
  if (!open || open.given) return undefined;
  return open.item.kind === 'case' ? buildCaseResponse(open.draft.pairs) : draftToResponse(open.item, open.draft);
}

/** Returns a variant of the item that the learner has just missed, or `null` if there's no miss or no variant. */
export function findOfferedVariant(state: AttemptState): Item | null {
  const { open, attempt, variantsSeen, questionHistory } = state;
  if (!open || !attempt || open.given?.isRight !== false || open.item.kind === 'case') return null;
  const assessment = getUsableAssessment(state);
  const metadata = findFollowUpItem(open.item, attempt, assessment, variantsSeen, questionHistory.seenIds);
  return resolveItem(state, metadata, { isFresh: true }) ?? null;
}

/** Puts a new attempt on screen and shows its first item. */
export function enterAttempt(state: AttemptState, attempt: DatedAttempt, now: Instant): AttemptTransition {
  const [nextState, ...events] = askNextItem({ ...withAttempt(state, attempt), variantsSeen: new Set() }, now);
  return [nextState, buildStartEvent(state.assessment, attempt), ...events];
}

/** Shows the next item of the attempt, or the result if there are no more items. */
export function askNextItem(state: AttemptState, now: Instant): AttemptTransition {
  const { attempt, assessment } = state;
  if (!attempt) return [state];
  if (attempt.result) return [{ ...state, open: null }];
  const metadata = findNextItem(attempt, assessment);
  const item = metadata && findAttemptItem(state, metadata.id);
  if (item) return [{ ...state, open: createOpenAttemptItem(attempt, item, false) }];
  // The next item is a drill that failed to load. The attempt stays open, and the start page explains the problem.
  if (metadata) return [{ ...state, attempt: null, open: null }];
  // The remaining items were removed from the course without a substitute, so finish with the answers given so far.
  return applyAttemptStep({ ...state, open: null }, finishAttempt(state, attempt, now));
}

/** Updates part of the draft answer. This has no effect once the answer has been submitted. */
export function updateAnswerDraft(state: AttemptState, draftChange: Partial<AnswerDraft>): AttemptState {
  const { open } = state;
  return open && !open.given ? { ...state, open: { ...open, draft: { ...open.draft, ...draftChange } } } : state;
}

/** Submits the answer, which can't be changed afterwards. Without instant feedback, the next question follows at once. */
export function submitAnswer(state: AttemptState, confidence: Confidence | null, now: Instant): AttemptTransition {
  const { open, attempt, assessment } = state;
  const response = getDraftResponse(state);
  if (!open || open.isVariant || !attempt || !response) return [state];
  const step = answerItem(state, attempt, { item: open.item, response, confidence }, now);
  const given = step[0].answers.at(-1) ?? null;
  const [answeredState, ...events] = applyAttemptStep({ ...state, open: { ...open, given } }, step);
  const { hasInstantFeedback } = assessmentRules[assessment.kind];
  return [hasInstantFeedback ? answeredState : askNextItem(answeredState, now)[0], ...events];
}

export function askVariant(state: AttemptState, item: Item): AttemptState {
  if (!state.attempt) return state;
  return {
    ...state,
    open: createOpenAttemptItem(state.attempt, item, true),
    variantsSeen: new Set(state.variantsSeen).add(item.id),
  };
}

/** Marks the answer to the open variant. It isn't scored or logged. */
export function answerVariant(state: AttemptState): AttemptState {
  const { open } = state;
  const response = getDraftResponse(state);
  if (!open?.isVariant || !response) return state;
  return { ...state, open: { ...open, given: { response, ...markResponse(open.item, response), confidence: null } } };
}

/**
 * Shows a version of the attempt that another tab or device has continued. The open question stays, unless it has been
 * answered there or the attempt is over.
 */
export function showContinuedAttempt(state: AttemptState, attempt: DatedAttempt, now: Instant): AttemptTransition {
  const { open } = state;
  const nextState = withAttempt(state, attempt);
  const isOpenItemTaken = open !== null && !open.given && hasAnswerTo(attempt, open.item.id);
  return attempt.result || isOpenItemTaken
    ? askNextItem({ ...nextState, interruption: 'continued' }, now)
    : [nextState];
}

/** Goes back to the start page. */
export const closeAttempt = (state: AttemptState, interruption: Interruption | null): AttemptState => ({
  ...state,
  attempt: null,
  open: null,
  interruption,
});

/** Puts `attempt` on screen, and adds it to `attempts` or replaces its older version there. */
export function withAttempt(state: AttemptState, attempt: DatedAttempt): AttemptState {
  const attempts = state.attempts ?? [];
  const index = attempts.findIndex((row) => row.attempt === attempt.attempt);
  return {
    ...state,
    attempt,
    attempts: index < 0 ? [attempt, ...attempts] : attempts.toSpliced(index, 1, attempt),
    page: 'result',
    previousPage: 'result',
    interruption: null,
  };
}

function applyAttemptStep(state: AttemptState, [attempt, ...events]: AttemptStep): AttemptTransition {
  return [withAttempt(state, attempt), ...events];
}
