/** Decides which schedules an import writes. As with texts, only what has changed since the last import is news. */
import type { PartSchedule } from '#study/card-files/file-card.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import type { ImportedSchedule, LogEvent } from '#study/progress/log/event.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import type { ImportedMemory } from '#study/scheduling/imported-memory.ts';

export interface PlannedSchedule {
  readonly after: ImportedSchedule;
  /** What an undo writes. */
  readonly before: ImportedSchedule;
}

export interface ExistingSchedules {
  readonly rows: ReadonlyMap<string, CardRow>;
  readonly imported: ReadonlyMap<string, ImportedSchedule>;
}

/** What was last imported for each card. `events` is the whole log in its order. */
export function collectImportedSchedules(events: readonly LogEvent[]): ExistingSchedules['imported'] {
  const last = new Map<string, ImportedSchedule>();
  for (const event of events.filter(isKnownEvent)) {
    if (event.kind !== 'schedulesImported') continue;
    for (const schedule of event.cards) last.set(schedule.card, { ...last.get(schedule.card), ...schedule });
  }
  return last;
}

export const planSchedules = (
  key: string,
  schedules: readonly PartSchedule[],
  { rows, imported }: ExistingSchedules,
): readonly PlannedSchedule[] =>
  schedules.flatMap(({ part, memory, isSuspended }) => {
    const card = ownCardId(key, part);
    const row = rows.get(card);
    const last = imported.get(card);
    if (row && row.reps > 0) return [];
    const isNewer = memory !== null && isLater(memory, last?.memory);
    const isToggled = isSuspended !== (last?.isSuspended ?? false);
    if (!isNewer && !isToggled) return [];
    const kept = row?.memory ? (last?.memory ?? null) : null;
    return {
      after: { card, memory: isNewer ? memory : kept, ...(isToggled && { isSuspended }) },
      before: { card, memory: kept, ...(isToggled && { isSuspended: row?.isSuspended ?? false }) },
    };
  });

/** An older package does not take back what a newer one has brought. */
const isLater = (memory: ImportedMemory, last: ImportedMemory | null | undefined): boolean =>
  !last || memory.lastDay > last.lastDay || (memory.lastDay === last.lastDay && memory.dueDay !== last.dueDay);
