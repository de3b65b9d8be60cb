/**
 * One review session, as a pure reducer: which card is open, which cards come next, and how to undo a step. It knows
 * nothing about memory or due days, and its caller writes the events.
 */
import type { Grade } from './memory.ts';
import { clampAnswerMs, hasTimeForCard } from './review-time.ts';

export interface QueuedCard {
  readonly card: string;
  readonly isNew: boolean;
}

/** How many other cards come before a card that was graded Again returns. */
export const CARDS_BEFORE_RETRY = 3;

/** What the learner did to move the session on. */
export type SessionStep =
  | { readonly kind: 'graded'; readonly card: string; readonly grade: Grade }
  | { readonly kind: 'removed'; readonly card: string };

export interface Session {
  /** The cards that are still to be asked, the open one first. No card is in the list twice. */
  readonly waiting: readonly QueuedCard[];
  /** How many grades have been given. */
  readonly answered: number;
  /** What is left of the day's minutes. */
  readonly leftMs: number;
  /** The last step and the session before it, or `null` at the start. */
  readonly past: { readonly step: SessionStep; readonly session: Session } | null;
}

export function startSession(queue: readonly QueuedCard[], leftMs = Infinity): Session {
  return { waiting: queue, answered: 0, leftMs, past: null };
}

/** The open card, `undefined` once the session is over. */
export function getCurrentCard(session: Session): QueuedCard | undefined {
  return session.waiting[0];
}

/** The first grade of each card that has been graded. */
export function getFirstGrades({ past }: Session): ReadonlyMap<string, Grade> {
  const first = new Map<string, Grade>();
  // The steps are visited backwards, so the grade that remains is the earliest.
  for (let each = past; each; each = each.session.past) {
    if (each.step.kind === 'graded') first.set(each.step.card, each.step.grade);
  }
  return first;
}

/**
 * The numbers for a counter such as "3 of 6 · retry 1". Each card counts once, so the total does not grow after Again.
 * `retry` numbers the retries of the session, and is 0 while a card is asked for the first time.
 */
export function getSessionCounts(session: Session) {
  const graded = getFirstGrades(session);
  const unasked = session.waiting.filter(({ card }) => !graded.has(card));
  const isRetry = getCurrentCard(session) !== unasked[0];
  const of = graded.size + unasked.length;
  return {
    at: Math.min(graded.size + (isRetry ? 0 : 1), of),
    of,
    retry: isRetry ? session.answered - graded.size + 1 : 0,
  };
}

/**
 * Grades the open card. After Again, the card returns after three others, or at the end if fewer are left. Once the
 * day's minutes are used up, each missed card gets one last try, and the unasked cards wait for another day.
 */
export function gradeCurrentCard(session: Session, grade: Grade, elapsedMs = 0): Session {
  const [current, ...rest] = session.waiting;
  if (current === undefined) return session;
  const willReturn = grade === 'again' && hasTimeForCard(session.leftMs);
  const waiting = willReturn ? rest.toSpliced(CARDS_BEFORE_RETRY, 0, { ...current, isNew: false }) : rest;
  const isRetry = ({ card }: QueuedCard): boolean => card === current.card || getFirstGrades(session).has(card);
  const step: SessionStep = { kind: 'graded', card: current.card, grade };
  const leftMs = session.leftMs - clampAnswerMs(elapsedMs);
  return {
    waiting: hasTimeForCard(leftMs) ? waiting : waiting.filter(isRetry),
    leftMs,
    answered: session.answered + 1,
    past: { step, session },
  };
}

/** Removes a card that was suspended or buried, wherever it is in the session. */
export function removeCard(session: Session, card: string): Session {
  const waiting = session.waiting.filter((queued) => queued.card !== card);
  if (waiting.length === session.waiting.length) return session;
  return { ...session, waiting, past: { step: { kind: 'removed', card }, session } };
}
