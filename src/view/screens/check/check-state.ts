/** The state of the screen of a check and its transitions. They are pure, so the model does all reading and writing. */
import { markResponse } from '#study/assessment/mark.ts';
import type { ItemResponse } from '#study/assessment/item-kinds.ts';
import { listAnswersBySection } from '#study/assessment/reading-list.ts';
import type { Confidence } from '#study/assessment/response.ts';
import type { CheckBank } from '#content/compiled.ts';
import type { Item, ItemMetadata } from '#content/questions/item.ts';
import type { CheckHistory } from '#study/progress/course/attempt-day.ts';
import {
  findItemMetadata,
  findNextItem,
  findOpenAttempt,
  getAttemptResult,
  findFollowUpItem,
  addCheckAnswer,
  type CheckAnswer,
} from '#study/assessment/check-attempt.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import type { DrillFactory, DrillOptions } from '#study/assessment/drill-metadata.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import type { AnswerDraft } from '#view/features/item/answer-draft.ts';
import { draftToResponse } from '#view/features/item/renderers.ts';
import { restoreAnsweredItem, createOpenCheckItem, type OpenCheckItem } from './check-item.ts';

export interface CheckState {
  readonly bank: CheckBank;
  /** `null` until the code of the drills has been loaded. */
  readonly drillOf: DrillFactory | null;
  /** All attempts at the check of this module, newest first. `null` until the log has been read. */
  readonly attempts: readonly CheckRow[] | null;
  /** The attempt on the screen. It has every answer that the learner has given, even if the answer is not saved yet. */
  readonly attempt: CheckRow | null;
  /** How many answers of this attempt are not saved yet. */
  readonly unsavedCount: number;
  readonly open: OpenCheckItem | null;
  /** What is shown of a finished attempt. */
  readonly page: AttemptPage;
  /** The page of that attempt from which the learner has come. */
  readonly previousPage: AttemptPage;
  /** The modules whose checks had been passed when the screen was opened. */
  readonly passedModules: ReadonlySet<string>;
  /** Gives the attempts their dates. */
  readonly history: CheckHistory;
  /** The ids of the sections that the learner has read, or `null` if that is not known. */
  readonly readSections: ReadonlySet<string> | null;
  /** Those of them that are only marked as known. */
  readonly skippedSections: ReadonlySet<string>;
  /** Whether another tab or device has led to the question or result on the screen. */
  readonly isContinuedElsewhere: boolean;
  readonly error: StorageError | null;
  /** The ids of the extra questions that were asked in this attempt. */
  readonly variantsSeen: ReadonlySet<string>;
}

/** The next state, and the events of the attempt that are to be written in one transaction. */
export type CheckTransition = readonly [state: CheckState, ...events: PendingEvent[]];

export const createInitialCheckState = (bank: CheckBank): CheckState => ({
  bank,
  drillOf: null,
  attempts: null,
  attempt: null,
  unsavedCount: 0,
  open: null,
  page: 'result',
  previousPage: 'result',
  passedModules: new Set(),
  history: { checks: [], days: [] },
  readSections: null,
  skippedSections: new Set(),
  isContinuedElsewhere: false,
  error: null,
  variantsSeen: new Set(),
});

/** If the drills could not be loaded, new questions are drawn from the written ones alone. */
export const getUsableBank = ({ bank, drillOf }: CheckState): CheckBank => (drillOf ? bank : { ...bank, drills: [] });

const itemOf = (
  { bank, drillOf }: CheckState,
  head: ItemMetadata | undefined,
  options?: DrillOptions,
): Item | undefined => head && (bank.items.find(({ id }) => id === head.id) ?? drillOf?.(head, options));

export const findCheckItem = (state: CheckState, id: string): Item | undefined =>
  itemOf(state, findItemMetadata(id, state.bank));

/** The answer that the learner is about to give, or `undefined` while something is missing. */
export const getDraftResponse = ({ open }: CheckState): ItemResponse | undefined =>
  open && !open.given ? draftToResponse(open.item, open.draft) : undefined;

/** `passedModules` was read before the attempt, so this is false for a later pass, and after a return to this one. */
export const isFirstPassSaved = ({ attempt, passedModules, unsavedCount }: CheckState): boolean =>
  attempt?.result?.passed === true && !passedModules.has(attempt.module) && unsavedCount === 0;

/** An extra question about what the learner has just missed, or `null` if there is none. */
export function findOfferedVariant(state: CheckState): Item | null {
  const { open, attempt, variantsSeen } = state;
  if (!open || !attempt || open.given?.isRight !== false) return null;
  const head = findFollowUpItem(open.item, attempt, getUsableBank(state), variantsSeen);
  return itemOf(state, head, { isFresh: true }) ?? null;
}

/** What the address should name: an answered item, or a page of a finished attempt. Empty if there is neither. */
export function getCheckFragment({ open, attempt, page }: CheckState): string {
  if (open === null) return attempt ? fragmentOfPage(attempt.attempt, page) : '';
  if (open.isVariant) return attempt?.answers.at(-1)?.item ?? '';
  return open.given ? open.item.id : '';
}

/**
 * Shows what a fragment names. An empty one leads from a result back to the start. Any other is ignored, so that it
 * cannot take the learner away from an open question.
 */
export function openCheckFragment(state: CheckState, fragment: string): CheckState {
  const { attempts, open } = state;
  const [id, page] = fragment.split('/');
  const finished = attempts?.find(({ attempt, result }) => attempt === id && result !== null);
  if (finished) {
    const isContinuedElsewhere = state.isContinuedElsewhere && finished.attempt === state.attempt?.attempt;
    return {
      ...state,
      attempt: finished,
      previousPage: finished.attempt === state.attempt?.attempt ? state.page : 'result',
      page: pageNamed(page, finished),
      unsavedCount: 0,
      open: null,
      isContinuedElsewhere,
    };
  }
  const attempt = attempts
    ?.filter((each) => each.result !== null || each === findOpenAttempt(attempts))
    .find(({ answers }) => answers.some(({ item }) => item === fragment));
  const answer = attempt?.answers.find(({ item }) => item === fragment);
  const item = findCheckItem(state, fragment);
  const answered = attempt && answer && item && restoreAnsweredItem(attempt, item, answer);
  if (answered && open?.item.id !== fragment) return { ...state, attempt, unsavedCount: 0, open: answered };
  return fragment === '' && state.attempt?.result && open === null ? { ...state, attempt: null } : state;
}

export const enterAttempt = (state: CheckState, attempt: CheckRow, nowMs: number): CheckTransition =>
  askNextItem({ ...withAttempt(state, attempt), unsavedCount: 0, variantsSeen: new Set() }, nowMs);

/** Shows the next item of the attempt, or the result if there are no more items. */
export function askNextItem(state: CheckState, nowMs: number): CheckTransition {
  const { attempt, bank } = state;
  if (!attempt) return [state];
  const head = findNextItem(attempt, bank);
  const item = itemOf(state, head);
  if (item) return [{ ...state, open: createOpenCheckItem(attempt, item, false) }];
  // The attempt stays open until its drills can be loaded, which the first page explains.
  if (head) return [{ ...state, attempt: null, open: null }];
  // If the bank has no substitutes for items that were removed, only the answers that were given count.
  return attempt.result ? [{ ...state, open: null }] : finish({ ...state, open: null }, attempt, nowMs);
}

/** Changes parts of the answer. This has no effect once the answer has been given. */
export function updateAnswerDraft(state: CheckState, part: Partial<AnswerDraft>): CheckState {
  const { open } = state;
  return open && !open.given ? { ...state, open: { ...open, draft: { ...open.draft, ...part } } } : state;
}

/** Gives the answer. The learner does this by saying how sure they are, and cannot change the answer afterwards. */
export function submitCheckAnswer(state: CheckState, confidence: Confidence, nowMs: number): CheckTransition {
  const { open, attempt, bank } = state;
  const response = getDraftResponse(state);
  if (!open || open.isVariant || !attempt || !response) return [state];
  const { id: item, objective, card } = open.item;
  const answer: CheckAnswer = { item, objective, response, ...markResponse(open.item, response), confidence };
  const { attempt: id, module } = attempt;
  const event = {
    kind: 'itemAnswered',
    attempt: id,
    module,
    ...answer,
    card,
    major: bank.cardMajors[card] ?? 1,
  } as const;
  const shown = { ...state, open: { ...open, given: answer } };
  const answered = addCheckAnswer(attempt, answer);
  if (findNextItem(answered, bank)) return [withAttempt(shown, answered), event];
  // The result is written with the last answer, so the log never has an attempt with all its answers but no result.
  const [finished, ...ending] = finish(shown, answered, nowMs);
  return [finished, event, ...ending];
}

export function askVariant(state: CheckState, item: Item): CheckState {
  if (!state.attempt) return state;
  return {
    ...state,
    open: createOpenCheckItem(state.attempt, item, true),
    variantsSeen: new Set(state.variantsSeen).add(item.id),
  };
}

export function answerVariant(state: CheckState): CheckState {
  const { open } = state;
  const response = getDraftResponse(state);
  if (!open?.isVariant || !response) return state;
  return { ...state, open: { ...open, given: { response, ...markResponse(open.item, response), confidence: null } } };
}

function finish(state: CheckState, attempt: CheckRow, nowMs: number): CheckTransition {
  const { module } = attempt;
  const { right, of, passed } = getAttemptResult(attempt);
  const unskipped = passed ? [] : findSectionsToUnskip(state, attempt);
  const without = (ids: ReadonlySet<string>): ReadonlySet<string> =>
    new Set([...ids].filter((id) => !unskipped.includes(id)));
  return [
    {
      ...withAttempt(state, { ...attempt, result: { right, of, passed, at: nowMs } }),
      readSections: state.readSections && without(state.readSections),
      skippedSections: without(state.skippedSections),
    },
    ...unskipped.map((section) => ({ kind: 'sectionMarked', section, module, isKnown: false }) as const),
    { kind: 'checkFinished', attempt: attempt.attempt, module, right, of, passed },
  ];
}

/** A failed check shows that a skipped section with a missed question wasn't known after all. */
function findSectionsToUnskip({ bank, attempts, skippedSections }: CheckState, attempt: CheckRow): readonly string[] {
  if (attempts?.some(({ result }) => result?.passed)) return [];
  const answers = listAnswersBySection(attempt, bank);
  return [...skippedSections].filter((id) => answers.some(({ section, isRight }) => section === id && !isRight));
}

export function withAttempt(state: CheckState, attempt: CheckRow): CheckState {
  const attempts = state.attempts ?? [];
  const index = attempts.findIndex((each) => each.attempt === attempt.attempt);
  return {
    ...state,
    attempt,
    attempts: index < 0 ? [attempt, ...attempts] : attempts.toSpliced(index, 1, attempt),
    page: 'result',
    previousPage: 'result',
    isContinuedElsewhere: false,
  };
}

/**
 * The pages of a finished attempt, as the fragment of the address names them: the result, the retry of the missed
 * questions, or the number of one question, from 1.
 */
type AttemptPage = 'result' | 'retry' | number;

/** `name` is what follows the attempt's id and a slash. "answers" begins with the first mistake. */
function pageNamed(name: string | undefined, { answers }: CheckRow): AttemptPage {
  const firstMissed = answers.findIndex(({ isRight }) => !isRight);
  if (name === 'retry') return firstMissed < 0 ? 'result' : 'retry';
  const number = name === 'answers' ? Math.max(0, firstMissed) + 1 : Number(name);
  return answers[number - 1] ? number : 'result';
}

const fragmentOfPage = (attempt: string, page: AttemptPage): string =>
  page === 'result' ? attempt : `${attempt}/${page}`;
