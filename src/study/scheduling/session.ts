/**
 * A pure reducer for one review session. It tracks the current card, the cards still to come, and the history for undo.
 * It has no access to memory states or due days, and the caller is responsible for logging events.
 */
import type { Grade } from './memory.ts';
import { clampAnswerMs, hasTimeForCard, hasTimeForRetry, isLastMinute } from './review-time.ts';

export interface QueuedCard {
  readonly card: string;
  readonly isNew: boolean;
  /** Set if the card is waiting because it was graded Again today. */
  readonly isRetry?: true;
}

/** A card that's graded Again comes back after this many other cards. */
export const CARDS_BEFORE_RETRY = 3;

export interface GradedStep {
  readonly kind: 'graded';
  readonly card: string;
  readonly grade: Grade;
}

/** An action by the learner that advanced the session. */
export type SessionStep = GradedStep | { readonly kind: 'removed'; readonly card: string };

export interface Session {
  /** The remaining cards, starting with the current one. No card appears twice. */
  readonly waiting: readonly QueuedCard[];
  /** The IDs of the cards that the time ran out before, which still count towards the counter's total. */
  readonly unasked: readonly string[];
  /** The grades that count towards this review but were given before an interruption, or elsewhere. Oldest first. */
  readonly earlierGrades: readonly GradedStep[];
  /** How many grades have been given, apart from those. */
  readonly answered: number;
  /** The review time left today. */
  readonly leftMs: number;
  /** The undo history as a linked list: the last step and the session before it, or `null` at the start. */
  readonly past: { readonly step: SessionStep; readonly session: Session } | null;
}

/** What a session takes over from an interrupted one. */
export type SessionStart = Pick<Session, 'earlierGrades' | 'unasked'>;

export function startSession(
  queue: readonly QueuedCard[],
  leftMs = Infinity,
  { earlierGrades, unasked }: SessionStart = { earlierGrades: [], unasked: [] },
): Session {
  return { waiting: queue, unasked, earlierGrades, answered: 0, leftMs, past: null };
}

/** Returns `undefined` once the session is over. */
export function getCurrentCard(session: Session): QueuedCard | undefined {
  return session.waiting[0];
}

/** Lists the session's grades, oldest first. */
export function listSessionGrades({ earlierGrades, past }: Session): readonly GradedStep[] {
  const grades: GradedStep[] = [];
  for (let entry = past; entry; entry = entry.session.past) {
    if (entry.step.kind === 'graded') grades.push(entry.step);
  }
  return [...earlierGrades, ...grades.toReversed()];
}

/** Returns each card's first grade in this session, by card ID, in the order that the cards were shown. */
export function getFirstGrades(session: Session): ReadonlyMap<string, Grade> {
  const firstGrades = new Map<string, Grade>();
  for (const { card, grade } of listSessionGrades(session)) if (!firstGrades.has(card)) firstGrades.set(card, grade);
  return firstGrades;
}

/**
 * Returns the numbers for a counter such as "3 of 6 · retry 1", where `at` is 3 and `of` is 6. Each card counts once,
 * so the total doesn't grow after Again. `retry` numbers the session's retries, and is 0 while a card is being shown
 * for the first time.
 */
export function getSessionCounts(session: Session) {
  const firstGrades = getFirstGrades(session);
  const ungradedCards = session.waiting.filter(({ card }) => !firstGrades.has(card));
  const isRetry = getCurrentCard(session) !== ungradedCards[0];
  const total = firstGrades.size + ungradedCards.length + session.unasked.length;
  return {
    at: firstGrades.size + (isRetry || ungradedCards.length === 0 ? 0 : 1),
    of: total,
    retry: isRetry ? listSessionGrades(session).length - firstGrades.size + 1 : 0,
  };
}

export const toRetry = (card: string): QueuedCard => ({ card, isNew: false, isRetry: true });

/** Returns the cards that there's still time for. In the last minute, retries go first, so that misses are repeated. */
export function fitToTime(queue: readonly QueuedCard[], leftMs: number): readonly QueuedCard[] {
  if (!isLastMinute(leftMs)) return queue;
  return [
    ...queue.filter(({ isRetry }) => isRetry && hasTimeForRetry(leftMs)),
    ...queue.filter(({ isRetry }) => !isRetry && hasTimeForCard(leftMs)),
  ];
}

/**
 * Grades the current card. After Again, the card comes back after three others, or at the end if there are fewer left.
 * The session ends when the review's time is up, as a reopened one would.
 */
export function gradeCurrentCard(session: Session, grade: Grade, elapsedMs = 0): Session {
  const [current, ...rest] = session.waiting;
  if (current === undefined) return session;
  const waiting = grade === 'again' ? rest.toSpliced(CARDS_BEFORE_RETRY, 0, toRetry(current.card)) : rest;
  const step: SessionStep = { kind: 'graded', card: current.card, grade };
  const leftMs = session.leftMs - clampAnswerMs(elapsedMs);
  const lateCards = hasTimeForCard(leftMs) ? [] : waiting.filter(({ isRetry }) => !isRetry);
  return {
    ...session,
    waiting: fitToTime(waiting, leftMs),
    unasked: [...session.unasked, ...lateCards.map(({ card }) => card)],
    leftMs,
    answered: session.answered + 1,
    past: { step, session },
  };
}

/** Removes a card that was suspended or buried, wherever it is in the session. */
export function removeCard(session: Session, cardId: string): Session {
  const waiting = session.waiting.filter((queued) => queued.card !== cardId);
  if (waiting.length === session.waiting.length) return session;
  return { ...session, waiting, past: { step: { kind: 'removed', card: cardId }, session } };
}
