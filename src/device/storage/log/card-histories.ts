/** Reads what happened to a card or another subject, from that subject's own events. */
import type { LogEvent } from '#study/progress/log/event.ts';
import { sortEvents } from '#study/progress/log/event-order.ts';
import { replayCardHistory } from '#study/progress/memory/replay-history.ts';
import type { Subject } from '#study/progress/projections/rows.ts';
import type { CardHistory } from '#study/scheduling/card-history.ts';
import { loadMemoryModel } from '#device/storage/rows/memory-model.ts';
import { readClockCorrections, readSubjectEvents } from './packing.ts';
import type { Connection } from '#device/storage/database/schema.ts';

/** Computes each card's history by replaying its events, all in one read transaction. */
export async function readCardHistories(
  connection: Connection,
  cardIds: readonly string[],
): Promise<ReadonlyMap<string, CardHistory>> {
  const memoryModel = await loadMemoryModel();
  const histories = new Map<string, CardHistory>();
  const transaction = connection.transaction(['log', 'rows', 'meta']);
  const readHistories = async () => {
    const corrections = await readClockCorrections(transaction);
    for (const cardId of cardIds) {
      histories.set(
        cardId,
        replayCardHistory(cardId, await readSubjectEvents(transaction, `card:${cardId}`), corrections, memoryModel),
      );
    }
  };
  await Promise.all([readHistories(), transaction.done]);
  return histories;
}

export async function readSortedSubjectEvents(connection: Connection, subject: Subject): Promise<readonly LogEvent[]> {
  const transaction = connection.transaction(['log', 'rows', 'meta']);
  const [events, corrections] = await Promise.all([
    readSubjectEvents(transaction, subject),
    readClockCorrections(transaction),
    transaction.done,
  ]);
  return sortEvents(events, corrections);
}
