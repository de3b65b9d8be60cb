/** Applies imported schedules. They don't count as studying, so they don't change any day's row. */
import { clampImportedDueDay } from '#study/scheduling/imported-memory.ts';
import type { EventOf, ImportedSchedule } from '#study/progress/log/event.ts';
import type { CardRow, OwnDeckRow } from './rows.ts';

/**
 * Caches each event's schedules by card ID. An event holds hundreds of cards and is applied to every card's row, so
 * searching its list each time would be quadratic.
 */
const scheduleIndexCache = new WeakMap<object, ReadonlyMap<string, ImportedSchedule>>();

export function applyImportedSchedulesToCard(row: CardRow, { cards }: EventOf<'schedulesImported'>): CardRow {
  const schedulesByCard = scheduleIndexCache.get(cards) ?? new Map(cards.map((schedule) => [schedule.card, schedule]));
  scheduleIndexCache.set(cards, schedulesByCard);
  const schedule = schedulesByCard.get(row.card);
  // An import never overwrites the memory of a card that has been graded in this app.
  if (schedule === undefined || row.reps > 0) return row;
  const { memory, isSuspended = row.isSuspended } = schedule;
  return {
    ...row,
    isSuspended,
    major: memory ? 1 : 0,
    memory: memory && { stability: memory.stability, difficulty: memory.difficulty },
    dueDay: memory && clampImportedDueDay(memory),
    lastDay: memory && memory.lastDay,
    latestDay: memory && memory.lastDay,
    // This is before any day on which the card can be reviewed here, so it never counts as one of a day's new cards.
    introducedDay: memory && memory.lastDay - 1,
  };
}

/**
 * Updates the deck's index of imported schedules. It must give each card the same due day and suspension state that
 * `applyImportedSchedulesToCard` gives a row that only imports have changed.
 */
export function applyImportedSchedulesToDeck(row: OwnDeckRow, { cards }: EventOf<'schedulesImported'>): OwnDeckRow {
  const dueDays = new Map(row.imported?.dueDays);
  const suspended = new Set(row.imported?.suspended);
  for (const { card, memory, isSuspended } of cards) {
    if (memory) dueDays.set(card, clampImportedDueDay(memory));
    else dueDays.delete(card);
    if (isSuspended) suspended.add(card);
    else if (isSuspended === false) suspended.delete(card);
  }
  return { ...row, imported: { dueDays: new Map([...dueDays].sort((a, b) => a[1] - b[1])), suspended } };
}
