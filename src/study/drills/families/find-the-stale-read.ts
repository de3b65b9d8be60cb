import { shuffle, type Random } from '#base/random.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, sampleUntil } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';
import { serverName } from '../server-name.ts';

interface Store {
  readonly machines: number;
  readonly writeQuorum: number;
  readonly readQuorum: number;
  /** How many of the write's confirmations came from machines that reads do not ask. */
  readonly standIns: number;
}
interface Stores {
  readonly asksForStale: boolean;
  readonly stores: readonly Store[];
}

export const findTheStaleRead: DrillFamily<Stores> = {
  id: 'find-the-stale-read',
  title: 'Can this quorum read be stale?',

  draw(random, level) {
    const asksForStale = random() < 0.5;
    const sharedSize = randomIntBetween(random, 3, 5);
    const drawOne = (isStale: boolean) =>
      sampleUntil(
        () => drawStore(random, level, level === 1 ? sharedSize : randomIntBetween(random, 3, 7)),
        // After the first level, a single copy makes the difference.
        (store) => (level === 1 ? mayMiss(store) === isStale : store.readQuorum - lacking(store) === (isStale ? 0 : 1)),
      );
    const stores = sampleUntil(
      () => [asksForStale, !asksForStale, !asksForStale].map(drawOne),
      (drawn) => new Set(drawn.map((store) => JSON.stringify(store))).size === drawn.length,
    );
    return { asksForStale, stores: shuffle(stores, random) };
  },

  ask({ asksForStale, stores }) {
    const isSloppy = stores.some(({ standIns }) => standIns > 0);
    const answer = stores.find((store) => mayMiss(store) === asksForStale) as Store;
    const nameOf = (store: Store) => `Store ${serverName(stores.indexOf(store))}`;
    return {
      kind: 'single',
      prompt: `Three leaderless stores have each just finished a write. ${isSloppy ? 'Some of the W copies went to fallback nodes, which reads don’t query' : 'Writes only go to the N replicas'}. In which store ${asksForStale ? 'could the next read *miss* the write' : 'is the next read *sure to see* the write'}?`,
      grid: {
        caption: 'N replicas, W write acks, R read responses',
        columns: ['N', 'W', 'R', ...(isSloppy ? ['Fallbacks'] : [])],
        rows: stores.map((store) => ({
          name: nameOf(store),
          cells: toGridCells([
            store.machines,
            store.writeQuorum,
            store.readQuorum,
            ...(isSloppy ? [store.standIns] : []),
          ]),
        })),
      },
      options: stores.map((store, at) => ({
        id: `store-${at}`,
        text: nameOf(store),
        isRight: store === answer,
        why: whyOf(store),
      })),
      solution: {
        text: `A read is only guaranteed to see the write if R + W${isSloppy ? ', minus the fallback nodes,' : ''} is greater than N. In ${nameOf(answer)}, ${answer.readQuorum} + ${answer.writeQuorum}${answer.standIns > 0 ? ` − ${answer.standIns}` : ''} is ${asksForStale ? 'not ' : ''}greater than ${answer.machines}.`,
      },
    };
  },
};

function drawStore(random: Random, level: DrillLevel, machines: number): Store {
  const writeQuorum = randomIntBetween(random, level === 3 ? 2 : 1, machines - 1);
  const standIns = level === 3 ? Math.min(writeQuorum - 1, randomIntBetween(random, 1, 2)) : 0;
  return { machines, writeQuorum, readQuorum: randomIntBetween(random, 1, machines), standIns };
}

/** How many copies may not have received the write yet. */
const lacking = ({ machines, writeQuorum, standIns }: Store) => machines - writeQuorum + standIns;
const mayMiss = (store: Store) => store.readQuorum <= lacking(store);

function whyOf(store: Store): string {
  const { machines, readQuorum } = store;
  const count = `${lacking(store)} of the ${machines} replicas can be missing the write`;
  if (!mayMiss(store)) {
    return `${freshReadOpening(store)} ${count}, so at least one of the ${readQuorum} responses includes it.`;
  }
  return `${staleReadOpening(store)}: ${count}, and the read waits for just ${readQuorum}.`;
}

function freshReadOpening({ machines, writeQuorum, readQuorum, standIns }: Store): string {
  if (standIns > 0) return 'Even with fallback nodes, at most';
  if (2 * Math.min(writeQuorum, readQuorum) <= machines) return 'R and W don’t both have to be majorities: at most';
  return 'At most';
}

function staleReadOpening({ machines, writeQuorum, readQuorum, standIns }: Store): string {
  if (standIns > 0) return 'Fallback nodes don’t help the read';
  if (readQuorum + writeQuorum === machines) return 'It isn’t enough for R + W to equal N';
  return 'These quorums don’t have to overlap';
}
