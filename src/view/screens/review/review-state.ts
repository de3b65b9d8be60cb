/** A review's state and its transitions. The transitions are pure, so the model does all the reading and writing. */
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
} from '#study/scheduling/session.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { LoadedReview } from '#device/services/cards/read-filtered-review.ts';
import type { StudyCard } from '#device/services/cards/study-card.ts';
import { createCardGradedEvent, refreshGradePreview, type GradePreview } from '#device/services/study/grading.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import { isDoubleTap } from '#view/features/cards/double-tap.ts';
import { buildGradeUndoEvents } from '#view/features/cards/grade-undo-events.ts';
import type { QuestionAnswer, ReviewQuestion } from './review-question.ts';

/** The state to restore when a step is undone, and the events that reverse the step in the log. */
export interface ReviewUndo extends Pick<ReviewState, 'session' | 'question' | 'skippedCards'> {
  readonly events: readonly EventBody[];
}

export interface ReviewState {
  readonly review: LoadedReview | null;
  /** The learner's own cards in this review, by ID. The text of their other cards isn't read. */
  readonly ownCards: ReadonlyMap<string, StudyCard>;
  /** Used to detect cards that were graded elsewhere. The collection's own rows are reloaded when the review ends. */
  readonly rowsAtStart: Collection['rows'];
  /** Set if the learner has asked to review only part of the queue. */
  readonly maxCards?: number | undefined;
  /** The order of the cards in this review. It's only held in memory. */
  readonly session: Session;
  /** The due days for the open card's grade buttons, or `null` until they've been read. */
  readonly preview: GradePreview | null;
  /** The question on screen. It stays after it's answered, when the session may already have moved on. */
  readonly question: ReviewQuestion | undefined;
  /** Whether the open card's answer has been revealed. */
  readonly isShown: boolean;
  /**
   * The counter in the header. It changes when an answer is saved, which is just after the next card appears. After a
   * question, it also waits until the explanation is closed.
   */
  readonly counts: ReturnType<typeof getSessionCounts>;
  /**
   * Whether the screen is waiting for the log, either to save an answer or, after the last card, to read the next due
   * day. Further answers are ignored in the meantime.
   */
  readonly isWriting: boolean;
  readonly error: StorageError | null;
  /** How to undo each step of this review, oldest first. */
  readonly undos: readonly ReviewUndo[];
  /** All the questions that have been loaded for this review. */
  readonly questions: readonly ReviewQuestion[];
  /** Undo never removes an answer, so a question isn't asked again once its solution has been shown. */
  readonly answers: ReadonlyMap<ReviewQuestion, QuestionAnswer>;
  /** The cards whose questions the learner has skipped. */
  readonly skippedCards: readonly string[];
  /** Both times are in milliseconds since the page loaded. */
  readonly cardShownAtMs: number;
  readonly answerShownAtMs: number;
}

/**
 * An optimistic update for a learner's action. `state` is shown at once, and `markStepSaved` is applied once `events`
 * are in the log.
 */
export interface PendingReviewStep {
  readonly state: ReviewState;
  readonly events: readonly EventBody[];
  /** The undo entry for a grade. Its events are filled in later, once the log has assigned the grade an ID. */
  readonly gradeUndo?: ReviewUndo;
}

const emptySession = startSession([]);

export const initialReviewState: ReviewState = {
  review: null,
  ownCards: new Map(),
  rowsAtStart: new Map(),
  session: emptySession,
  preview: null,
  question: undefined,
  isShown: false,
  counts: getSessionCounts(emptySession),
  isWriting: false,
  error: null,
  undos: [],
  questions: [],
  answers: new Map(),
  skippedCards: [],
  cardShownAtMs: 0,
  answerShownAtMs: 0,
};

export function getOpenCard({ session, review, ownCards }: ReviewState): StudyCard | undefined {
  const queuedCard = getCurrentCard(session);
  return queuedCard && (review?.collection.cards.get(queuedCard.card) ?? ownCards.get(queuedCard.card));
}

/**
 * Prefers the preview's row, which is newer than the collection's rows because those were read when the review started.
 */
export const getReviewCardRow = ({ preview, review }: ReviewState, card: string): CardRow | undefined =>
  preview?.card === card ? preview.row : review?.collection.rows.get(card);

export function startReview(
  state: ReviewState,
  loaded: Pick<ReviewState, 'ownCards' | 'questions' | 'maxCards'> & { readonly review: LoadedReview },
  nowMs: number,
): ReviewState {
  const { entries, leftMs, collection } = loaded.review;
  const session = startSession(entries, leftMs);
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

/** A retry always shows the card itself. */
function findNextQuestion({ session, questions, answers, skippedCards }: ReviewState): ReviewQuestion | undefined {
  const card = getCurrentCard(session)?.card ?? '';
  const nextQuestion = questions.find(
    (question) => question.card === card && question.kind !== 'quiz' && !answers.has(question),
  );
  return nextQuestion && !skippedCards.includes(card) && !getFirstGrades(session).has(card) ? nextQuestion : undefined;
}

/**
 * Returns the session as the screen shows it, which is one step behind while a question that has graded its card is
 * open.
 */
export const getDisplayedSession = ({ question, answers, session }: ReviewState): Session =>
  question && answers.get(question)?.grading && session.past ? session.past.session : session;

export const revealCardAnswer = (state: ReviewState, nowMs: number): ReviewState =>
  getOpenCard(state) && !state.question ? { ...state, isShown: true, answerShownAtMs: nowMs } : state;

/** Returns `null` if the card cannot be graded yet, or if this is the second half of a double tap. */
export function gradeOpenCard(state: ReviewState, grade: Grade, nowMs: number, now: Instant): PendingReviewStep | null {
  const { preview, isShown, isWriting, answerShownAtMs } = state;
  if (!preview || !isShown || isDoubleTap(answerShownAtMs, nowMs) || isWriting || !getOpenCard(state)) return null;
  const step = recordGrade(state, preview, grade, nowMs, now);
  return { ...step, state: askCard(step.state, nowMs) };
}

/** Grades the open card, without asking the next one. Undoing the grade shows the card itself. */
export function recordGrade(
  state: ReviewState,
  preview: GradePreview,
  grade: Grade,
  nowMs: number,
  now: Instant,
): PendingReviewStep {
  const gradedEvent = createCardGradedEvent(
    refreshGradePreview(preview, now),
    grade,
    'review',
    Math.round(nowMs - state.cardShownAtMs),
  );
  const gradeUndo = { ...buildUndo(state), question: undefined };
  const nextState = advanceSession(state, gradeCurrentCard(state.session, grade, gradedEvent.elapsedMs));
  return { state: { ...nextState, undos: [...state.undos, gradeUndo] }, events: [gradedEvent], gradeUndo };
}

/**
 * Removes the card on screen, or the open question's card, from the review. It's buried until the study day `until`, or
 * suspended if that's omitted.
 */
export function suspendOrBuryCard(state: ReviewState, nowMs: number, until?: number): PendingReviewStep | null {
  const card = state.question?.card ?? getOpenCard(state)?.id;
  if (card === undefined || state.isWriting) return null;
  const buriedUntil = getReviewCardRow(state, card)?.buriedUntil ?? null;
  // `cardResumed` also cancels any earlier burial of the card, so the undo has to restore that.
  const undoEvents: EventBody[] = [{ kind: 'cardResumed', card }];
  if (buriedUntil !== null) undoEvents.push({ kind: 'cardBuried', card, until: buriedUntil });
  const nextState = advanceSession(state, removeCard(state.session, card));
  return {
    state: askCard({ ...nextState, undos: [...state.undos, buildUndo(state, undoEvents)] }, nowMs),
    events: [until === undefined ? { kind: 'cardSuspended', card } : { kind: 'cardBuried', card, until }],
  };
}

export function buildUndo(
  { session, question, skippedCards }: ReviewState,
  events: readonly EventBody[] = [],
): ReviewUndo {
  return { session, question, skippedCards, events };
}

/** Undoes the last step of this review. It never undoes an answer from before the review, such as one in a lesson. */
export function undoLastStep(state: ReviewState, nowMs: number): PendingReviewStep | null {
  const undo = state.undos.at(-1);
  if (!undo || state.isWriting) return null;
  const { events, ...previousState } = undo;
  const nextState = {
    ...advanceSession(state, previousState.session),
    ...previousState,
    undos: state.undos.slice(0, -1),
    cardShownAtMs: nowMs,
  };
  return { state: nextState, events };
}

/** After the last card, `isWriting` stays true, because the summary needs to read the next due day from the log. */
export function markStepSaved(
  state: ReviewState,
  step: PendingReviewStep,
  writtenEvents: readonly LogEvent[],
): ReviewState {
  const { session } = step.state;
  return {
    ...state,
    isWriting: !getCurrentCard(session),
    counts: getSessionCounts(getDisplayedSession({ ...state, session })),
    undos: state.undos.map((undo) =>
      undo === step.gradeUndo ? { ...undo, events: buildGradeUndoEvents(writtenEvents) } : undo,
    ),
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
  const hasNewGrade = ({ card, lastDay, reps }: CardRow): boolean =>
    (lastDay ?? 0) >= (state.review?.collection.today ?? 0) && reps !== (state.rowsAtStart.get(card)?.reps ?? 0);
  // A card that was graded here is only waiting for its retry, and its own Again mustn't count as a new grade.
  const isDone = (row: CardRow): boolean => (gradedHere.has(row.card) ? !row.isToRetry : hasNewGrade(row));
  const removedIds = rows.filter((row) => waitingIds.has(row.card) && isDone(row)).map(({ card }) => card);
  const nextState = withoutCards(state, removedIds);
  return removedIds.includes(getCurrentCard(state.session)?.card ?? '') ? askCard(nextState, nowMs) : nextState;
}

function withoutCards(state: ReviewState, removedIds: readonly string[]): ReviewState {
  if (removedIds.length === 0) return state;
  const session = { ...removedIds.reduce(removeCard, state.session), past: state.session.past };
  const isOpenCardRemoved = removedIds.includes(getCurrentCard(state.session)?.card ?? '');
  // Undoing a step would bring a removed card back.
  const nextState = { ...state, session, counts: getSessionCounts(session), undos: [] };
  return isOpenCardRemoved
    ? { ...nextState, question: findNextQuestion(nextState), isShown: false, preview: null }
    : nextState;
}

function advanceSession(state: ReviewState, session: Session): ReviewState {
  return { ...state, session, isShown: false, preview: null, isWriting: true };
}
