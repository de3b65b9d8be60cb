import { replayCardHistory } from '#study/progress/memory/replay-history.ts';
import type { CardHistory } from '#study/scheduling/card-history.ts';
import { loadMemoryModel } from './memory-model.ts';
import { readClockCorrections, readSubjectEvents } from './packing.ts';
import type { Connection } from './schema.ts';

export async function readCardHistories(
  connection: Connection,
  cards: readonly string[],
): Promise<ReadonlyMap<string, CardHistory>> {
  const memory = await loadMemoryModel();
  const histories = new Map<string, CardHistory>();
  const transaction = connection.transaction(['log', 'rows', 'meta']);
  const read = async () => {
    const corrections = await readClockCorrections(transaction);
    for (const card of cards) {
      histories.set(
        card,
        replayCardHistory(card, await readSubjectEvents(transaction, `card:${card}`), corrections, memory),
      );
    }
  };
  await Promise.all([read(), transaction.done]);
  return histories;
}
