import { replayHistory } from '#study/progress/memory/replay-history.ts';
import type { CardHistory } from '#study/scheduling/card-history.ts';
import { loadMemoryModel } from './memory-model.ts';
import { clockCorrectionsOf, eventsAbout } from './packing.ts';
import type { Connection } from './schema.ts';

export async function cardHistories(
  connection: Connection,
  cards: readonly string[],
): Promise<ReadonlyMap<string, CardHistory>> {
  const memory = await loadMemoryModel();
  const histories = new Map<string, CardHistory>();
  const transaction = connection.transaction(['log', 'rows', 'meta']);
  const read = async () => {
    const corrections = await clockCorrectionsOf(transaction);
    for (const card of cards) {
      histories.set(card, replayHistory(card, await eventsAbout(transaction, `card:${card}`), corrections, memory));
    }
  };
  await Promise.all([read(), transaction.done]);
  return histories;
}
