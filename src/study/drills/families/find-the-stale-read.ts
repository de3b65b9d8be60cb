import { shuffle, type Random } from '#base/random.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, sampleUntil } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';
import { serverName } from '../server-name.ts';

interface Store {
  /** N, the number of replicas. */
  readonly machines: number;
  readonly writeQuorum: number;
  readonly readQuorum: number;
  /** How many of the write's acknowledgements came from fallback nodes, which reads don't query. */
  readonly standIns: number;
}
interface StoreComparison {
  /** Whether the question asks for the one store whose read can be stale, or the one whose read can't. */
  readonly asksForStale: boolean;
  readonly stores: readonly Store[];
}

/** Shows three leaderless stores, and asks in which one a quorum read can (or can't) miss the latest write. */
export const findTheStaleRead: DrillFamily<StoreComparison> = {
  id: 'find-the-stale-read',
  title: 'Can this quorum read be stale?',

  draw(random, level) {
    const asksForStale = random() < 0.5;
    const sharedReplicaCount = randomIntBetween(random, 3, 5);
    const drawMatchingStore = (isStale: boolean) =>
      sampleUntil(
        () => drawStore(random, level, level === 1 ? sharedReplicaCount : randomIntBetween(random, 3, 7)),
        // From level 2, each store is borderline: changing R by one would change the answer.
        (store) =>
          level === 1
            ? canMissWrite(store) === isStale
            : store.readQuorum - countStaleReplicas(store) === (isStale ? 0 : 1),
      );
    const stores = sampleUntil(
      // One correct option and two wrong ones, which must all differ.
      () => [asksForStale, !asksForStale, !asksForStale].map(drawMatchingStore),
      (candidates) => new Set(candidates.map((store) => JSON.stringify(store))).size === candidates.length,
    );
    return { asksForStale, stores: shuffle(stores, random) };
  },

  ask({ asksForStale, stores }) {
    const isSloppy = stores.some(({ standIns: fallbackCount }) => fallbackCount > 0);
    const correctStore = stores.find((store) => canMissWrite(store) === asksForStale) as Store;
    const getStoreName = (store: Store) => `Store ${serverName(stores.indexOf(store))}`;
    return {
      kind: 'single',
      prompt: `Three leaderless stores have each just finished a write. ${isSloppy ? 'Some of the W copies went to fallback nodes, which reads don’t query' : 'Writes only go to the N replicas'}. In which store ${asksForStale ? 'could the next read *miss* the write' : 'is the next read *sure to see* the write'}?`,
      grid: {
        caption: 'N replicas, W write acks, R read responses',
        columns: ['N', 'W', 'R', ...(isSloppy ? ['Fallbacks'] : [])],
        rows: stores.map((store) => ({
          name: getStoreName(store),
          cells: toGridCells([
            store.machines,
            store.writeQuorum,
            store.readQuorum,
            ...(isSloppy ? [store.standIns] : []),
          ]),
        })),
      },
      options: stores.map((store, index) => ({
        id: `store-${index}`,
        text: getStoreName(store),
        isRight: store === correctStore,
        why: explainStore(store),
      })),
      solution: {
        text: `A read is only guaranteed to see the write if R + W${isSloppy ? ', minus the fallback nodes,' : ''} is greater than N. In ${getStoreName(correctStore)}, ${correctStore.readQuorum} + ${correctStore.writeQuorum}${correctStore.standIns > 0 ? ` − ${correctStore.standIns}` : ''} is ${asksForStale ? 'not ' : ''}greater than ${correctStore.machines}.`,
      },
    };
  },
};

function drawStore(random: Random, level: DrillLevel, replicaCount: number): Store {
  const writeQuorum = randomIntBetween(random, level === 3 ? 2 : 1, replicaCount - 1);
  const fallbackCount = level === 3 ? Math.min(writeQuorum - 1, randomIntBetween(random, 1, 2)) : 0;
  return {
    machines: replicaCount,
    writeQuorum,
    readQuorum: randomIntBetween(random, 1, replicaCount),
    standIns: fallbackCount,
  };
}

/** Returns how many replicas may not have received the write yet. */
const countStaleReplicas = ({ machines: replicaCount, writeQuorum, standIns: fallbackCount }: Store) =>
  replicaCount - writeQuorum + fallbackCount;
const canMissWrite = (store: Store) => store.readQuorum <= countStaleReplicas(store);

function explainStore(store: Store): string {
  const { machines: replicaCount, readQuorum } = store;
  const staleText = `${countStaleReplicas(store)} of the ${replicaCount} replicas can be missing the write`;
  if (!canMissWrite(store)) {
    return `${getFreshReadIntro(store)} ${staleText}, so at least one of the ${readQuorum} responses includes it.`;
  }
  return `${getStaleReadIntro(store)}: ${staleText}, and the read waits for just ${readQuorum}.`;
}

function getFreshReadIntro({
  machines: replicaCount,
  writeQuorum,
  readQuorum,
  standIns: fallbackCount,
}: Store): string {
  if (fallbackCount > 0) return 'Even with fallback nodes, at most';
  if (2 * Math.min(writeQuorum, readQuorum) <= replicaCount) return 'R and W don’t both have to be majorities: at most';
  return 'At most';
}

function getStaleReadIntro({
  machines: replicaCount,
  writeQuorum,
  readQuorum,
  standIns: fallbackCount,
}: Store): string {
  if (fallbackCount > 0) return 'Fallback nodes don’t help the read';
  if (readQuorum + writeQuorum === replicaCount) return 'It isn’t enough for R + W to equal N';
  return 'These quorums don’t have to overlap';
}
