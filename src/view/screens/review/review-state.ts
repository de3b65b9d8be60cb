/** The state of one review and its transitions. They are pure, so the model does all reading and writing. */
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

/** What the review showed before a step, and the events that take the step back. */
export interface ReviewUndo extends Pick<ReviewState, 'session' | 'question' | 'skippedCards'> {
  readonly events: readonly EventBody[];
}

export interface ReviewState {
  readonly review: LoadedReview | null;
  /** The learner's own cards in this review. No other texts are read. */
  readonly own: ReadonlyMap<string, StudyCard>;
  /** These tell which cards were graded elsewhere. The rows of the collection are read again at the end. */
  readonly rowsAtStart: Collection['rows'];
  /** Set if the learner has asked for only a part of the queue. */
  readonly maxCards?: number | undefined;
  /** The order of the cards in this review, without anything that is saved. */
  readonly session: Session;
  /** The due days on the grade buttons of the open card, or `null` until they are known. */
  readonly preview: GradePreview | null;
  /** The question on screen. It stays after its answer, when the session may already have moved on. */
  readonly question: ReviewQuestion | undefined;
  /** Whether the answer of the open card is shown. */
  readonly isShown: boolean;
  /**
   * The numbers in the header. They change when an answer is saved, which is a little after the next card appears. After
   * a question, they also wait until its explanation is closed.
   */
  readonly counts: ReturnType<typeof getSessionCounts>;
  /**
   * Whether the screen waits for the log: for an answer to be saved or, after the last card, for the next due day.
   * Until then, further answers are ignored.
   */
  readonly isWriting: boolean;
  readonly error: StorageError | null;
  /** How to undo each step of this review, oldest first. */
  readonly undos: readonly ReviewUndo[];
  /** All the questions that have been loaded for this review. */
  readonly questions: readonly ReviewQuestion[];
  /** An undo never removes one of these, so a question whose solution has been shown isn't asked again. */
  readonly answers: ReadonlyMap<ReviewQuestion, QuestionAnswer>;
  /** The cards whose questions the learner has skipped. */
  readonly skippedCards: readonly string[];
  /** These two times are ages of the page. */
  readonly cardShownAtMs: number;
  readonly answerShownAtMs: number;
}

/** A step of the learner. Its state is shown at once, and `stepSaved` follows when its events are in the log. */
export interface PendingReviewStep {
  readonly state: ReviewState;
  readonly events: readonly EventBody[];
  /** A grade's undo, whose events are only known once the log has given the grade its ID. */
  readonly gradeUndo?: ReviewUndo;
}

const noSession = startSession([]);

export const initialReviewState: ReviewState = {
  review: null,
  own: new Map(),
  rowsAtStart: new Map(),
  session: noSession,
  preview: null,
  question: undefined,
  isShown: false,
  counts: getSessionCounts(noSession),
  isWriting: false,
  error: null,
  undos: [],
  questions: [],
  answers: new Map(),
  skippedCards: [],
  cardShownAtMs: 0,
  answerShownAtMs: 0,
};

export function getOpenCard({ session, review, own }: ReviewState): StudyCard | undefined {
  const queued = getCurrentCard(session);
  return queued && (review?.collection.cards.get(queued.card) ?? own.get(queued.card));
}

/** The row in the preview is newer, because the rows in the collection were read at the start. */
export const getReviewCardRow = ({ preview, review }: ReviewState, card: string): CardRow | undefined =>
  preview?.card === card ? preview.row : review?.collection.rows.get(card);

export function startReview(
  state: ReviewState,
  loaded: Pick<ReviewState, 'own' | 'questions' | 'maxCards'> & { readonly review: LoadedReview },
  nowMs: number,
): ReviewState {
  const { entries, leftMs, collection } = loaded.review;
  const session = startSession(entries, leftMs);
  const counts = getSessionCounts(session);
  const begun = { ...state, ...loaded, rowsAtStart: collection.rows, session, counts };
  return askCard({ ...begun, undos: [], answers: new Map(), skippedCards: [] }, nowMs);
}

/** Begins to ask the open card, or the next question in its place. */
export const askCard = (state: ReviewState, nowMs: number): ReviewState => ({
  ...state,
  question: findNextQuestion(state),
  cardShownAtMs: nowMs,
});

/** A retry always shows the card itself. */
function findNextQuestion({ session, questions, answers, skippedCards }: ReviewState): ReviewQuestion | undefined {
  const card = getCurrentCard(session)?.card ?? '';
  const next = questions.find((each) => each.card === card && each.kind !== 'quiz' && !answers.has(each));
  return next && !skippedCards.includes(card) && !getFirstGrades(session).has(card) ? next : undefined;
}

/** The session as the screen shows it, which is one step behind while a question that has graded its card is open. */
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
  const graded = createCardGradedEvent(
    refreshGradePreview(preview, now),
    grade,
    'review',
    Math.round(nowMs - state.cardShownAtMs),
  );
  const gradeUndo = { ...buildUndo(state), question: undefined };
  const next = moveOn(state, gradeCurrentCard(state.session, grade, graded.elapsedMs));
  return { state: { ...next, undos: [...state.undos, gradeUndo] }, events: [graded], gradeUndo };
}

/** Takes the card on screen, or the open question's card, out of the review until the given study day or indefinitely. */
export function suspendOrBuryCard(state: ReviewState, nowMs: number, until?: number): PendingReviewStep | null {
  const card = state.question?.card ?? getOpenCard(state)?.id;
  if (card === undefined || state.isWriting) return null;
  const buriedUntil = getReviewCardRow(state, card)?.buriedUntil ?? null;
  // `cardResumed` also ends an earlier burial of the card, so the undo has to bring that back.
  const undoEvents: EventBody[] = [{ kind: 'cardResumed', card }];
  if (buriedUntil !== null) undoEvents.push({ kind: 'cardBuried', card, until: buriedUntil });
  const next = moveOn(state, removeCard(state.session, card));
  return {
    state: askCard({ ...next, undos: [...state.undos, buildUndo(state, undoEvents)] }, nowMs),
    events: [until === undefined ? { kind: 'cardSuspended', card } : { kind: 'cardBuried', card, until }],
  };
}

export function buildUndo(
  { session, question, skippedCards }: ReviewState,
  events: readonly EventBody[] = [],
): ReviewUndo {
  return { session, question, skippedCards, events };
}

/** Undoes the last step of this review, but never an answer from before it, for example in a lesson. */
export function undoLastStep(state: ReviewState, nowMs: number): PendingReviewStep | null {
  const undo = state.undos.at(-1);
  if (!undo || state.isWriting) return null;
  const { events, ...before } = undo;
  const next = { ...moveOn(state, before.session), ...before, undos: state.undos.slice(0, -1), cardShownAtMs: nowMs };
  return { state: next, events };
}

/** The last screen says when the next card is due, so after the last card the review goes on waiting for the log. */
export function markStepSaved(state: ReviewState, step: PendingReviewStep, written: readonly LogEvent[]): ReviewState {
  const { session } = step.state;
  return {
    ...state,
    isWriting: !getCurrentCard(session),
    counts: getSessionCounts(getDisplayedSession({ ...state, session })),
    undos: state.undos.map((undo) =>
      undo === step.gradeUndo ? { ...undo, events: buildGradeUndoEvents(written) } : undo,
    ),
  };
}

/** Takes over the texts of the own cards. A card whose text or gap is gone leaves the review. */
export function applyLoadedOwnCards(state: ReviewState, own: ReviewState['own']): ReviewState {
  const waiting = state.session.waiting.map(({ card }) => card);
  const gone = [...state.own.keys(), ...waiting].filter((id) => isOwnCardId(id) && !own.has(id));
  return withoutCards({ ...state, own }, gone);
}

/** Leaves out the cards that another tab or device has graded since this review began. `rows` are read just now. */
export function dropCardsGradedElsewhere(state: ReviewState, rows: readonly CardRow[], nowMs: number): ReviewState {
  const gradedHere = getFirstGrades(state.session);
  const waiting = new Set(state.session.waiting.map(({ card }) => card));
  const hasNewGrade = ({ card, lastDay, reps }: CardRow): boolean =>
    (lastDay ?? 0) >= (state.review?.collection.today ?? 0) && reps !== (state.rowsAtStart.get(card)?.reps ?? 0);
  // A card that was graded here only waits for its retry, and its own Again must not count as a new grade.
  const isDone = (row: CardRow): boolean => (gradedHere.has(row.card) ? !row.isToRetry : hasNewGrade(row));
  const gone = rows.filter((row) => waiting.has(row.card) && isDone(row)).map(({ card }) => card);
  const next = withoutCards(state, gone);
  return gone.includes(getCurrentCard(state.session)?.card ?? '') ? askCard(next, nowMs) : next;
}

function withoutCards(state: ReviewState, gone: readonly string[]): ReviewState {
  if (gone.length === 0) return state;
  const session = { ...gone.reduce(removeCard, state.session), past: state.session.past };
  const isOpenCardGone = gone.includes(getCurrentCard(state.session)?.card ?? '');
  // Undoing a step would bring a removed card back.
  const next = { ...state, session, counts: getSessionCounts(session), undos: [] };
  return isOpenCardGone ? { ...next, question: findNextQuestion(next), isShown: false, preview: null } : next;
}

function moveOn(state: ReviewState, session: Session): ReviewState {
  return { ...state, session, isShown: false, preview: null, isWriting: true };
}
