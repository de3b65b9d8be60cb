/** The state of one review and its transitions. They are pure, so the model does all reading and writing. */
import { isOwnCardId } from '#content/own-cards/own-card-id.ts';
import type { Collection } from '#planner/collection.ts';
import type { EventBody, LogEvent } from '#progress/log/event.ts';
import type { CardRow } from '#progress/projections/rows.ts';
import type { Grade } from '#scheduling/memory.ts';
import {
  currentCard,
  firstGrades,
  gradeCurrent,
  removeCard,
  sessionCounts,
  startSession,
  undoStep,
  type Session,
} from '#scheduling/session.ts';
import type { Instant } from '#scheduling/study-day.ts';
import type { LoadedReview } from '#services/cards/read-filtered-review.ts';
import type { StudyCard } from '#services/cards/study-card.ts';
import { cardGraded, previewAt, type GradePreview } from '#services/study/grading.ts';
import type { StorageError } from '#services/study/progress-service.ts';
import { isDoubleTap } from '#features/cards/double-tap.ts';
import { gradesUndone } from '#features/cards/grades-undone.ts';
import type { CardDrill } from './card-drill.ts';

/** The events that undo one step. */
type Undo = readonly EventBody[];

export interface ReviewState {
  readonly review: LoadedReview | null;
  /** The learner's own cards in this review. No other texts are read. */
  readonly own: ReadonlyMap<string, StudyCard>;
  /** These tell which cards were graded elsewhere. The rows of the collection are read again at the end. */
  readonly rowsAtStart: Collection['rows'];
  /** Set if the learner has asked for only a part of the queue. */
  readonly mostCards?: number | undefined;
  /** The order of the cards in this review, without anything that is saved. */
  readonly session: Session;
  /** The due days on the grade buttons of the open card, or `null` until they are known. */
  readonly preview: GradePreview | null;
  /** The drill that is shown in place of a card. It stays after its answer, when the session has already moved on. */
  readonly drill: CardDrill | undefined;
  /** Whether the answer of the open card is shown. */
  readonly isShown: boolean;
  /**
   * The numbers in the header. They change when an answer is saved, which is a little after the next card appears. After
   * a drill, they also wait until its explanation is closed.
   */
  readonly counts: ReturnType<typeof sessionCounts>;
  /**
   * Whether the screen waits for the log: for an answer to be saved or, after the last card, for the next due day.
   * Until then, further answers are ignored.
   */
  readonly isWriting: boolean;
  readonly error: StorageError | null;
  /** How to undo each step of this review, oldest first. */
  readonly undos: readonly Undo[];
  /** The drills that are ready to be shown in place of their cards. */
  readonly drills: readonly CardDrill[];
  readonly askedCards: ReadonlySet<string | undefined>;
  /** These two times are ages of the page. */
  readonly cardShownAtMs: number;
  readonly answerShownAtMs: number;
}

/** A step of the learner. Its state is shown at once, and `stepSaved` follows when its events are in the log. */
export interface PendingStep {
  readonly state: ReviewState;
  readonly events: readonly EventBody[];
  readonly undosAfter: (written: readonly LogEvent[]) => readonly Undo[];
}

const noSession = startSession([]);

export const unloadedReview: ReviewState = {
  review: null,
  own: new Map(),
  rowsAtStart: new Map(),
  session: noSession,
  preview: null,
  drill: undefined,
  isShown: false,
  counts: sessionCounts(noSession),
  isWriting: false,
  error: null,
  undos: [],
  drills: [],
  askedCards: new Set(),
  cardShownAtMs: 0,
  answerShownAtMs: 0,
};

export function openCardOf({ session, review, own }: ReviewState): StudyCard | undefined {
  const queued = currentCard(session);
  return queued && (review?.collection.cards.get(queued.card) ?? own.get(queued.card));
}

/** The row in the preview is newer, because the rows in the collection were read at the start. */
export const rowInReview = ({ preview, review }: ReviewState, card: string): CardRow | undefined =>
  preview?.card === card ? preview.row : review?.collection.rows.get(card);

export function beginReview(
  state: ReviewState,
  loaded: Pick<ReviewState, 'own' | 'drills' | 'mostCards'> & { readonly review: LoadedReview },
  nowMs: number,
): ReviewState {
  const { entries, leftMs, collection } = loaded.review;
  const session = startSession(entries, leftMs);
  const counts = sessionCounts(session);
  return askCard(
    { ...state, ...loaded, rowsAtStart: collection.rows, session, counts, undos: [], askedCards: new Set() },
    nowMs,
  );
}

/** Begins to ask the open card. Its drill takes its place, unless the card was asked before in this review. */
function askCard(state: ReviewState, nowMs: number): ReviewState {
  const id = currentCard(state.session)?.card;
  const drill = state.askedCards.has(id) ? undefined : state.drills.find(({ card }) => card === id);
  return { ...state, drill, askedCards: new Set(state.askedCards).add(id), cardShownAtMs: nowMs };
}

/** The session as the screen shows it, which is one step behind while the explanation of a drill is open. */
export const shownSession = ({ drill, session }: ReviewState): Session =>
  drill && drill.card === session.past?.step.card ? session.past.session : session;

export const closeDrill = (state: ReviewState, nowMs: number): ReviewState =>
  askCard(state.isWriting ? state : { ...state, counts: sessionCounts(state.session) }, nowMs);

export const showAnswer = (state: ReviewState, nowMs: number): ReviewState =>
  openCardOf(state) ? { ...state, isShown: true, answerShownAtMs: nowMs } : state;

/** Returns `null` if the card cannot be graded yet, or if this is the second half of a double tap. */
export function gradeCard(state: ReviewState, grade: Grade, nowMs: number, now: Instant): PendingStep | null {
  const { session, preview, isShown, undos, drill } = state;
  const isAnswered = drill ? drill.card === preview?.card : isShown && !isDoubleTap(state.answerShownAtMs, nowMs);
  if (!preview || !isAnswered || state.isWriting || !openCardOf(state)) return null;
  const graded = cardGraded(previewAt(preview, now), grade, 'review', Math.round(nowMs - state.cardShownAtMs));
  const next = moveOn(state, gradeCurrent(session, grade, graded.elapsedMs));
  return {
    state: drill ? next : askCard(next, nowMs),
    events: [graded],
    undosAfter: (written) => [...undos, gradesUndone(written)],
  };
}

/** Takes the open card out of the review until the given study day, or else until the learner brings it back. */
export function setCardAside(state: ReviewState, nowMs: number, until?: number): PendingStep | null {
  const card = openCardOf(state)?.id;
  if (card === undefined || state.isWriting) return null;
  const buriedUntil = rowInReview(state, card)?.buriedUntil ?? null;
  // `cardResumed` also ends an earlier burial of the card, so the undo has to bring that back.
  const undo: EventBody[] = [{ kind: 'cardResumed', card }];
  if (buriedUntil !== null) undo.push({ kind: 'cardBuried', card, until: buriedUntil });
  return {
    state: askCard(moveOn(state, removeCard(state.session, card)), nowMs),
    events: [until === undefined ? { kind: 'cardSuspended', card } : { kind: 'cardBuried', card, until }],
    undosAfter: () => [...state.undos, undo],
  };
}

/** Undoes the last step of this review, but never an answer from before it, for example in a lesson. */
export function undoLastStep(state: ReviewState, nowMs: number): PendingStep | null {
  const events = state.undos.at(-1);
  if (!events || state.isWriting) return null;
  const next = askCard(moveOn(state, undoStep(state.session)), nowMs);
  return { state: next, events, undosAfter: () => state.undos.slice(0, -1) };
}

/** The last screen says when the next card is due, so after the last card the review goes on waiting for the log. */
export function stepSaved(state: ReviewState, step: PendingStep, written: readonly LogEvent[]): ReviewState {
  const { session } = step.state;
  return {
    ...state,
    isWriting: !currentCard(session),
    counts: sessionCounts(shownSession({ ...state, session })),
    undos: step.undosAfter(written),
  };
}

/** Takes over the texts of the own cards. A card whose text or gap is gone leaves the review. */
export function ownCardsRead(state: ReviewState, own: ReviewState['own']): ReviewState {
  const waiting = state.session.waiting.map(({ card }) => card);
  const gone = [...state.own.keys(), ...waiting].filter((id) => isOwnCardId(id) && !own.has(id));
  return withoutCards({ ...state, own }, gone);
}

/** Leaves out the cards that another tab or device has graded since this review began. `rows` are read just now. */
export function withoutGradedElsewhere(state: ReviewState, rows: readonly CardRow[], nowMs: number): ReviewState {
  const gradedHere = firstGrades(state.session);
  const waiting = new Set(state.session.waiting.map(({ card }) => card));
  const hasNewGrade = ({ card, lastDay, reps }: CardRow): boolean =>
    (lastDay ?? 0) >= (state.review?.collection.today ?? 0) && reps !== (state.rowsAtStart.get(card)?.reps ?? 0);
  // A card that was graded here only waits for its retry, and its own Again must not count as a new grade.
  const isDone = (row: CardRow): boolean => (gradedHere.has(row.card) ? !row.isToRetry : hasNewGrade(row));
  const gone = rows.filter((row) => waiting.has(row.card) && isDone(row)).map(({ card }) => card);
  const next = withoutCards(state, gone);
  return gone.includes(currentCard(state.session)?.card ?? '') ? askCard(next, nowMs) : next;
}

function withoutCards(state: ReviewState, gone: readonly string[]): ReviewState {
  if (gone.length === 0) return state;
  const session = { ...gone.reduce(removeCard, state.session), past: state.session.past };
  const isOpenCardGone = gone.includes(currentCard(state.session)?.card ?? '');
  // Undoing a step would bring a removed card back.
  const next = { ...state, session, counts: sessionCounts(session), undos: [] };
  return isOpenCardGone ? { ...next, isShown: false, preview: null } : next;
}

function moveOn(state: ReviewState, session: Session): ReviewState {
  return { ...state, session, isShown: false, preview: null, isWriting: true };
}
