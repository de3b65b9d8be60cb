/** Applies the schedules that an import has brought. They count as no study, so no day's row changes. */
import { clampImportedDueDay } from '#study/scheduling/imported-memory.ts';
import type { EventOf, ImportedSchedule } from '#study/progress/log/event.ts';
import type { CardRow, OwnDeckRow } from './rows.ts';

/** An event holds hundreds of cards and is applied to the row of each, so searching its list would be quadratic. */
const indexes = new WeakMap<object, ReadonlyMap<string, ImportedSchedule>>();

export function applyImportedSchedulesToCard(row: CardRow, { cards }: EventOf<'schedulesImported'>): CardRow {
  const index = indexes.get(cards) ?? new Map(cards.map((schedule) => [schedule.card, schedule]));
  indexes.set(cards, index);
  const schedule = index.get(row.card);
  // A memory that was earned here is never replaced.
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
    // The card must not count among the new cards of any day on which it is asked here.
    introducedDay: memory && memory.lastDay - 1,
  };
}

/** Must say of each card what `afterSchedulesImported` says of a row that only imports have changed. */
export function applyImportedSchedulesToDeck(row: OwnDeckRow, { cards }: EventOf<'schedulesImported'>): OwnDeckRow {
  const dueDays = new Map(row.imported?.dueDays);
  const suspended = new Set(row.imported?.suspended);
  for (const { card, memory, isSuspended } of cards) {
    if (memory) dueDays.set(card, clampImportedDueDay(memory));
    else dueDays.delete(card);
    if (isSuspended) suspended.add(card);
    else if (isSuspended === false) suspended.delete(card);
  }
  return { ...row, imported: { dueDays: new Map([...dueDays].sort((one, other) => one[1] - other[1])), suspended } };
}
