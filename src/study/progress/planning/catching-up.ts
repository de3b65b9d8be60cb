/** Estimates how long an imported backlog lasts, by playing the coming days through. */
import { randomFrom } from '#base/random.ts';
import { recallProbability } from '#scheduling/forgetting-curve.ts';
import type { ImportedMemory } from '#scheduling/imported-memory.ts';
import type { Memory } from '#scheduling/memory.ts';
import { roomForOwnCards } from '#scheduling/own-cards-today.ts';
import { slotsOf } from '#scheduling/queue.ts';
import { SECONDS_PER_CARD } from '#scheduling/review-time.ts';
import type { StudyDay } from '#scheduling/study-day.ts';
import type { Settings } from '#progress/log/settings.ts';
import { lastReviewDay, reviewMinutesOn } from './weekly-review.ts';

const LONGEST_DAYS = 365;

interface Pace {
  readonly today: StudyDay;
  readonly settings: Settings;
}

/**
 * After how many days, today included, none of these cards is waiting any more, or `null` if a year is not enough. A
 * card that was asked comes back like any other, and one that was forgotten takes a second answer on the same day.
 */
export async function daysToCatchUp(
  memory: Memory,
  cards: readonly ImportedMemory[],
  pace: Pace,
  pause?: () => Promise<void>,
): Promise<number | null> {
  const { today, settings } = pace;
  const random = randomFrom(cards.length);
  const backlog = cards.toSorted((one, other) => other.dueDay - one.dueDay);
  let asked: ImportedMemory[] = [];
  for (let day = today; day < today + LONGEST_DAYS; day++) {
    await pause?.();
    const dueBy = lastReviewDay(settings, day);
    const room = roomOn(day, settings);
    const returning = asked.filter(({ dueDay }) => dueDay <= dueBy).reverse();
    asked = asked.filter(({ dueDay }) => dueDay > dueBy);
    const isBacklogDue = (by: StudyDay): boolean => (backlog.at(-1)?.dueDay ?? Infinity) <= by;
    for (let answers = 0; answers < room; answers++) {
      const card = returning.pop() ?? (isBacklogDue(dueBy) ? backlog.pop() : undefined);
      if (card === undefined) break;
      const elapsedDays = Math.max(0, day - card.lastDay);
      const isRecalled = random() < recallProbability(card, elapsedDays);
      const first = memory.next(card, elapsedDays, isRecalled ? 'good' : 'again');
      const state = isRecalled ? first : memory.next(first, 0, 'good');
      if (!isRecalled) answers++;
      const intervalDays = Math.max(1, Math.round(memory.intervalDays(state, settings.retention)));
      asked.push({ ...state, lastDay: day, dueDay: day + intervalDays });
    }
    if (returning.length === 0 && !isBacklogDue(Math.max(today, dueBy))) return day - today + 1;
    asked = [...returning.reverse(), ...asked];
  }
  return null;
}

/** How many own cards the review of a day takes if the course needs all of its half. */
function roomOn(day: StudyDay, settings: Settings): number {
  const ofDay = { ...settings, reviewMinutesPerDay: reviewMinutesOn(settings, day) };
  const wholeDay = slotsOf({ settings: ofDay, spentMsToday: 0, secondsPerCard: SECONDS_PER_CARD });
  return roomForOwnCards({ wholeDay, left: wholeDay, courseDone: 0, courseWaiting: wholeDay });
}
