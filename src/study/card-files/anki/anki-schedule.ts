/** Translates where a card stands in Anki into our memory and due day. */
import { MAX_INTERVAL_DAYS } from '#study/scheduling/fuzz.ts';
import type { ImportedMemory } from '#study/scheduling/imported-memory.ts';
import { DAY_MS, type Instant, type StudyDay, toStudyDay } from '#study/scheduling/study-day.ts';
import { clamp, toImportedMemory } from '../external-schedule.ts';
import type { AnkiCard, AnkiCollection } from './anki-collection.ts';

/** Anki tells a time in seconds from a number of days by this size too. */
const LEAST_TIMESTAMP = 1e9;

/**
 * Whether a card was given a due date without a review, so that there is no memory of it. With FSRS, Anki leaves its
 * interval at 0. Without, the interval is the delay, and only the card's history tells.
 */
export function isScheduledWithoutReview({
  type,
  intervalDays,
  lastReviewAt,
  isOnlyMovedByHand,
  data,
}: AnkiCard): boolean {
  const isUnreviewed = isOnlyMovedByHand === true || (intervalDays === 0 && lastReviewAt === 0);
  return type === 2 && isUnreviewed && numbersIn(data)['s'] === undefined;
}

/** `null` for a card that is new. */
export function convertAnkiSchedule(
  card: AnkiCard,
  { firstDay, rolloverHour }: AnkiCollection,
  now: Instant,
): ImportedMemory | null {
  if (card.type === 0 || isScheduledWithoutReview(card)) return null;
  const dayAt = (at: number): StudyDay => Math.floor((at + (now.offset - rolloverHour * 60) * 60_000) / DAY_MS);
  const dueDay = card.due > LEAST_TIMESTAMP ? dayAt(card.due * 1000) : firstDay + card.due;
  const intervalDays = clamp(card.intervalDays, 1, MAX_INTERVAL_DAYS);
  const { s, d: difficulty, lrt: seconds, dr: retention = 0.9, decay = 0.5 } = numbersIn(card.data);
  const reviewedAt = seconds === undefined ? card.lastReviewAt : seconds * 1000;
  const lastDay = reviewedAt > 0 ? dayAt(reviewedAt) : dueDay - (card.type === 2 ? intervalDays : 1);
  const stability = s ?? intervalDays / intervalPerStability(clamp(retention, 0.7, 0.99), clamp(decay, 0.1, 0.8));
  return toImportedMemory(
    { dueDay, lastDay, intervalDays, stability, difficulty, ease: card.factor / 1000 },
    toStudyDay(now),
  );
}

/** A stability is the interval for a retention of 90%, whatever the decay, so it needs neither if Anki has stored it. */
const intervalPerStability = (retention: number, decay: number): number =>
  (retention ** (-1 / decay) - 1) / (0.9 ** (-1 / decay) - 1);

function numbersIn(json: string): Partial<Record<string, number>> {
  if (!json.includes(':')) return {};
  try {
    const entries = Object.entries(JSON.parse(json) as Record<string, number>);
    return Object.fromEntries(entries.filter(([, value]) => Number.isFinite(value)));
  } catch {
    // Add-ons have kept other things in this column, and Anki ignores those too.
    return {};
  }
}
