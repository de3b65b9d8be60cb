/**
 * A review's state and its transitions. The transitions are pure, so the model does all the reading and writing.
 *
 * A step is one action by the learner, such as grading or suspending a card. The open card is the one at the front of
 * the session's queue. In the transitions, `nowMs` is a reading of the `AnswerClock`, and `now` is the wall-clock time.
 */
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import type { Collection } from '#study/planner/collection.ts';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import {
  getCurrentCard,
  getFirstGrades,
  gradeCurrentCard,
  removeCard,
  getSessionCounts,
  startSession,
  type Session,
  type SessionStart,
} from '#study/scheduling/session.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { LoadedReview } from '#device/services/cards/read-filtered-review.ts';
import type { StudyCard } from '#study/cards/study-card.ts';
import { createCardGradedEvent, refreshGradePreview, type GradePreview } from '#device/services/study/grading.ts';
import { nothingToSave, type SavingState, type ScreenTransition } from '#device/services/journal/transition-saver.ts';
import { isDoubleTap } from '#view/features/cards/double-tap.ts';
import { buildGradeUndoEvents } from '#view/features/cards/grade-undo-events.ts';
import { listDaysGrades } from './days-grades.ts';
import type { QuestionAnswer, ReviewQuestion } from './review-question.ts';

/** The state to restore when a step is undone, and the events that reverse the step in the log. */
export interface ReviewUndo extends Pick<ReviewState, 'session' | 'question' | 'skippedCards'> {
  readonly events: readonly EventBody[];
}

export interface ReviewState extends SavingState {
  /** `null` until the review has loaded. */
  readonly review: LoadedReview | null;
  /** The learner's own cards in this review, by ID. The text of their other cards isn't read. */
  readonly ownCards: ReadonlyMap<string, StudyCard>;
  /**
   * The card rows when the review started, for detecting later grades. `review.collection` can't serve for this,
   * because it's reloaded when the review ends.
   */
  readonly rowsAtStart: Collection['rows'];
  /** The key concepts whose Cards part was done when the review started. */
  readonly rememberedConcepts: readonly string[];
  /** Set if the learner has asked to review only part of the queue. */
  readonly maxCards?: number | undefined;
  /** Whether the counter and the score cover every card that's been reviewed today. */
  readonly isDaysReview?: boolean;
  /** The queue of remaining cards, and the history of grades. */
  readonly session: Session;
  /** The open card's latest row, and the due day that each grade would give it. `null` until they've been read. */
  readonly preview: GradePreview | null;
  /** The question on screen. It stays after it's answered, when the session may already have moved on. */
  readonly question: ReviewQuestion | undefined;
  readonly isAnswerRevealed: boolean;
  /**
   * The counter in the header. It changes when an answer is saved, which is just after the next card appears. After a
   * question, it also waits until the explanation is closed.
   */
  readonly counts: ReturnType<typeof getSessionCounts>;
  /** Whether the rows are being reloaded for the summary, which happens once the last card's step is saved. */
  readonly isSummaryLoading: boolean;
  /** How to undo each step of this review, oldest first. */
  readonly undos: readonly ReviewUndo[];
  /** All the questions that have been loaded for this review. */
  readonly questions: readonly ReviewQuestion[];
  /** Undo never removes an answer, so a question isn't asked again once its solution has been shown. */
  readonly answers: ReadonlyMap<ReviewQuestion, QuestionAnswer>;
  /** The cards whose questions the learner has skipped. */
  readonly skippedCards: readonly string[];
  /** Both times are readings of the `AnswerClock`. */
  readonly cardShownAtMs: number;
  readonly answerShownAtMs: number;
}

const emptySession = startSession([]);

export const initialReviewState: ReviewState = {
  ...nothingToSave,
  review: null,
  ownCards: new Map(),
  rowsAtStart: new Map(),
  rememberedConcepts: [],
  session: emptySession,
  preview: null,
  question: undefined,
  isAnswerRevealed: false,
  counts: getSessionCounts(emptySession),
  isSummaryLoading: false,
  undos: [],
  questions: [],
  answers: new Map(),
  skippedCards: [],
  cardShownAtMs: 0,
  answerShownAtMs: 0,
};

/** Whether the screen is waiting for the log. Further steps are ignored in the meantime. */
export const isBusy = ({ unsavedCount, isSummaryLoading }: ReviewState): boolean =>
  unsavedCount > 0 || isSummaryLoading;

export function getOpenCard({ session, review, ownCards }: ReviewState): StudyCard | undefined {
  const queuedCard = getCurrentCard(session);
  return queuedCard && (review?.collection.cards.get(queuedCard.card) ?? ownCards.get(queuedCard.card));
}

/**
 * Prefers the preview's row, which is newer than the collection's rows because those were read when the review started.
 */
export const getReviewCardRow = ({ preview, review }: ReviewState, cardId: string): CardRow | undefined =>
  preview?.card === cardId ? preview.row : review?.collection.rows.get(cardId);

export function startReview(
  state: ReviewState,
  loaded: Pick<ReviewState, 'ownCards' | 'questions' | 'maxCards' | 'isDaysReview' | 'rememberedConcepts'> & {
    readonly review: LoadedReview;
  },
  nowMs: number,
  sessionStart?: SessionStart,
): ReviewState {
  const { entries, leftMs, collection } = loaded.review;
  const session = startSession(entries, leftMs, sessionStart);
  const counts = getSessionCounts(session);
  const startedState = { ...state, ...loaded, rowsAtStart: collection.rows, session, counts };
  return askCard({ ...startedState, undos: [], answers: new Map(), skippedCards: [] }, nowMs);
}

/** Starts asking the open card, or the next question that replaces it. */
export const askCard = (state: ReviewState, nowMs: number): ReviewState => ({
  ...state,
  question: findNextQuestion(state),
  cardShownAtMs: nowMs,
});

/**
 * Returns the next unanswered question that replaces the open card. There's none if the learner has skipped the card's
 * questions, or if the card has already been graded, because a retry always shows the card itself.
 */
function findNextQuestion({ session, questions, answers, skippedCards }: ReviewState): ReviewQuestion | undefined {
  const cardId = getCurrentCard(session)?.card ?? '';
  const nextQuestion = questions.find((question) => question.card === cardId && !answers.has(question));
  return nextQuestion && !skippedCards.includes(cardId) && !getFirstGrades(session).has(cardId)
    ? nextQuestion
    : undefined;
}

/**
 * Returns the session as the screen shows it. Once a question has graded its card, the real session has moved on, so
 * this returns the previous one until the explanation is closed.
 */
export const getDisplayedSession = ({ question, answers, session }: ReviewState): Session =>
  question && answers.get(question)?.grading && session.past ? session.past.session : session;

export const revealCardAnswer = (state: ReviewState, nowMs: number): ReviewState =>
  getOpenCard(state) && !state.question ? { ...state, isAnswerRevealed: true, answerShownAtMs: nowMs } : state;

/**
 * Grades the open card and asks the next one. Returns `null` if the card can't be graded yet, or if this is the second
 * half of a double tap on "Show answer".
 */
export function gradeOpenCard(
  state: ReviewState,
  grade: Grade,
  nowMs: number,
  now: Instant,
): ScreenTransition<ReviewState> | null {
  const { preview, isAnswerRevealed, answerShownAtMs } = state;
  if (!preview || !isAnswerRevealed || isDoubleTap(answerShownAtMs, nowMs) || isBusy(state) || !getOpenCard(state)) {
    return null;
  }
  const [nextState, ...events] = recordGrade(state, preview, grade, nowMs, now);
  return [askCard(nextState, nowMs), ...events];
}

/**
 * Grades the open card, without asking the next one. Undoing the grade shows the card itself, even if a question had
 * replaced it. The undo entry has no events until `markStepSaved`, because they need the ID that the log assigns.
 */
export function recordGrade(
  state: ReviewState,
  preview: GradePreview,
  grade: Grade,
  nowMs: number,
  now: Instant,
): ScreenTransition<ReviewState> {
  const gradedEvent = createCardGradedEvent(
    refreshGradePreview(preview, now),
    grade,
    'review',
    Math.round(nowMs - state.cardShownAtMs),
  );
  const gradeUndo = { ...buildUndo(state), question: undefined };
  const nextState = advanceSession(state, gradeCurrentCard(state.session, grade, gradedEvent.elapsedMs));
  return [{ ...nextState, undos: [...state.undos, gradeUndo] }, gradedEvent];
}

/**
 * Removes the card on screen, or the open question's card, from the review. It's buried (postponed) until the study day
 * `until`, or suspended if that's omitted. Returns `null` if there's no card, or while the review is busy.
 */
export function suspendOrBuryCard(
  state: ReviewState,
  nowMs: number,
  until?: number,
): ScreenTransition<ReviewState> | null {
  const cardId = state.question?.card ?? getOpenCard(state)?.id;
  if (cardId === undefined || isBusy(state)) return null;
  const buriedUntil = getReviewCardRow(state, cardId)?.buriedUntil ?? null;
  // `cardResumed` also cancels any earlier burial of the card, so the undo has to restore that.
  const undoEvents: EventBody[] = [{ kind: 'cardResumed', card: cardId }];
  if (buriedUntil !== null) undoEvents.push({ kind: 'cardBuried', card: cardId, until: buriedUntil });
  const nextState = advanceSession(state, removeCard(state.session, cardId));
  return [
    askCard({ ...nextState, undos: [...state.undos, buildUndo(state, undoEvents)] }, nowMs),
    until === undefined ? { kind: 'cardSuspended', card: cardId } : { kind: 'cardBuried', card: cardId, until },
  ];
}

export function buildUndo(
  { session, question, skippedCards }: ReviewState,
  events: readonly EventBody[] = [],
): ReviewUndo {
  return { session, question, skippedCards, events };
}

/** Undoes the last step of this review. It never undoes an answer from before the review, such as one in a lesson. */
export function undoLastStep(state: ReviewState, nowMs: number): ScreenTransition<ReviewState> | null {
  const undo = state.undos.at(-1);
  if (!undo || isBusy(state)) return null;
  const { events, ...previousState } = undo;
  const nextState = {
    ...advanceSession(state, previousState.session),
    ...previousState,
    undos: state.undos.slice(0, -1),
    cardShownAtMs: nowMs,
  };
  // Skipping a question isn't logged, so its undo has no write to wait for.
  return events.length > 0 ? [nextState, ...events] : [markStepSaved(nextState, nextState, [])];
}

/**
 * Updates the counter once a step's events are in the log, and fills in a grade's undo events. `stepState` is the state
 * that the step showed, whereas `state` may have changed since.
 */
export function markStepSaved(
  state: ReviewState,
  stepState: ReviewState,
  writtenEvents: readonly LogEvent[],
): ReviewState {
  const { session } = stepState;
  const events = buildGradeUndoEvents(writtenEvents);
  const gradeUndo = events.length > 0 ? stepState.undos.at(-1) : undefined;
  return {
    ...state,
    isSummaryLoading: !getCurrentCard(session),
    counts: getSessionCounts(getDisplayedSession({ ...state, session })),
    undos: state.undos.map((undo) => (undo === gradeUndo ? { ...undo, events } : undo)),
  };
}

/** Stores newly read own cards. A card is removed from the review if it, or its cloze, has been deleted. */
export function applyLoadedOwnCards(state: ReviewState, ownCards: ReviewState['ownCards']): ReviewState {
  const waitingIds = state.session.waiting.map(({ card }) => card);
  const removedIds = [...state.ownCards.keys(), ...waitingIds].filter((id) => isOwnCardId(id) && !ownCards.has(id));
  return withoutCards({ ...state, ownCards }, removedIds);
}

/** Removes the cards that another tab or device has graded since this review started. `rows` must be freshly read. */
export function dropCardsGradedElsewhere(state: ReviewState, rows: readonly CardRow[], nowMs: number): ReviewState {
  const gradedHere = getFirstGrades(state.session);
  const waitingIds = new Set(state.session.waiting.map(({ card }) => card));
  // `reps` counts a card's grades, so this means that it was graded today (or later), after the review started.
  const hasNewGrade = ({ card, lastDay, reps }: CardRow): boolean =>
    (lastDay ?? 0) >= (state.review?.collection.today ?? 0) && reps !== (state.rowsAtStart.get(card)?.reps ?? 0);
  // A card that was graded here has a new grade anyway (this review's Again), so it's only done if it no longer needs a
  // retry.
  const isDone = (row: CardRow): boolean => (gradedHere.has(row.card) ? !row.isToRetry : hasNewGrade(row));
  const removedIds = rows.filter((row) => waitingIds.has(row.card) && isDone(row)).map(({ card }) => card);
  const nextState = withoutCards(countCardsGradedElsewhere(state, rows, removedIds), removedIds);
  return removedIds.includes(getCurrentCard(state.session)?.card ?? '') ? askCard(nextState, nowMs) : nextState;
}

/** The cards that leave the day's review because they were reviewed elsewhere still count towards it. */
function countCardsGradedElsewhere(state: ReviewState, rows: readonly CardRow[], ids: readonly string[]): ReviewState {
  const { session, review, isDaysReview } = state;
  if (!isDaysReview || !review || ids.length === 0) return state;
  const countedIds = getFirstGrades(session);
  const newRows = rows.filter(({ card }) => ids.includes(card) && !countedIds.has(card));
  const earlierGrades = [...session.earlierGrades, ...listDaysGrades(newRows, review.collection.today, [])];
  return { ...state, session: { ...session, earlierGrades } };
}

function withoutCards(state: ReviewState, removedIds: readonly string[]): ReviewState {
  if (removedIds.length === 0) return state;
  // Keep the old `past`, so that these removals aren't recorded as steps.
  const session = { ...removedIds.reduce(removeCard, state.session), past: state.session.past };
  const isOpenCardRemoved = removedIds.includes(getCurrentCard(state.session)?.card ?? '');
  // Clear the undo history, because undoing a step would bring a removed card back.
  const nextState = { ...state, session, counts: getSessionCounts(session), undos: [] };
  return isOpenCardRemoved
    ? { ...nextState, question: findNextQuestion(nextState), isAnswerRevealed: false, preview: null }
    : nextState;
}

/** Switches to `session`, and resets the per-card state. */
function advanceSession(state: ReviewState, session: Session): ReviewState {
  return { ...state, session, isAnswerRevealed: false, preview: null };
}
