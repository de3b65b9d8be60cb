import type { Random } from '#base/random.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';

const sides = ['West', 'East'] as const;
type Side = (typeof sides)[number];

interface Partition {
  readonly members: Readonly<Record<Side, number>>;
  /** The number of members that crash between the write and the read. */
  readonly crashed: Readonly<Record<Side, number>>;
  /** The side that receives the write. */
  readonly writeAt: Side;
  /** The side that receives the read. */
  readonly readAt: Side;
  /** Whether the question states that the write was acknowledged. If so, the write's side must have a majority. */
  readonly tellsOutcome: boolean;
  /** Whether the read needs a majority, as etcd's default read does, or is served from the member's local data. */
  readonly isLinearizable: boolean;
  readonly prices: { readonly old: number; readonly new: number };
}

const outcomes = ['old', 'new', 'error'] as const;

/** Asks what an etcd read returns during a network partition: the old price, the new price or an error. */
export const readDuringACut: DrillFamily<Partition> = {
  id: 'read-during-a-cut',
  title: 'What does a read return during this partition?',

  draw(random, level) {
    const targetOutcome = pickRandom(random, outcomes);
    return sampleUntil(
      () => drawPartition(random, level),
      (partition) =>
        computeReadOutcome(partition) === targetOutcome && (isWriteCommitted(partition) || !partition.tellsOutcome),
    );
  },

  ask(partition) {
    const { members, crashed, writeAt: writeSide, readAt: readSide, tellsOutcome, isLinearizable, prices } = partition;
    const hasCrash = crashed[readSide] > 0;
    const writeText = tellsOutcome
      ? `${writeSide} then acknowledges a change to ${prices.new}`
      : `A client spends a minute asking ${writeSide} to write ${prices.new}, which needs a majority`;
    return {
      kind: 'single',
      prompt: `A price in etcd is ${prices.old} when a day-long partition starts. ${writeText}. ${hasCrash ? `Then a member in ${readSide} crashes. ` : ''}An hour later, what does ${isLinearizable ? 'a default read' : 'a serializable (local) read'} get from a running member in ${readSide}?`,
      grid: {
        caption: 'The two sides when the partition begins',
        columns: ['Members'],
        rows: sides.map((name) => ({ name, cells: toGridCells([members[name]]) })),
      },
      options: outcomes.map((id) => ({
        id,
        text: id === 'error' ? 'An error' : `A price of ${prices[id]}`,
        isRight: id === computeReadOutcome(partition),
        why: id === 'error' ? explainError(partition) : explainPrice(partition, id),
      })),
      solution: {
        text: `A majority of ${members.West + members.East} is ${getMajority(partition)}. ${writeSide} had ${members[writeSide]} of the members, so the write ${isWriteCommitted(partition) ? 'took effect on that side' : 'didn’t take effect'}. ${isLinearizable ? `A default read needs a majority too, and ${readSide} has ${countRunningOnReadSide(partition)} running.` : `A serializable read doesn’t need a majority, so it returns whichever price ${readSide} has.`}`,
      },
    };
  },
};

/**
 * Level 1 has an odd number of members and states that the write was acknowledged. From level 2, the number may be even
 * and the learner has to work out the write's outcome. Level 3 adds a crash on the read's side.
 */
function drawPartition(random: Random, level: DrillLevel): Partition {
  const clusterSize = pickRandom(random, level === 1 ? [3, 5, 7] : [4, 5, 6, 7]);
  const minSideSize = level === 3 ? 2 : 1;
  const westSize = randomIntBetween(random, minSideSize, clusterSize - minSideSize);
  const readSide = pickRandom(random, sides);
  const oldPrice = 5 * randomIntBetween(random, 4, 16);
  return {
    members: { West: westSize, East: clusterSize - westSize },
    crashed: { West: 0, East: 0, [readSide]: level === 3 ? 1 : 0 },
    writeAt: level === 3 && random() < 0.6 ? readSide : pickRandom(random, sides),
    readAt: readSide,
    tellsOutcome: level === 1,
    isLinearizable: random() < 0.5,
    prices: { old: oldPrice, new: oldPrice + pickRandom(random, [-5, 5]) },
  };
}

const getMajority = ({ members }: Partition) => Math.floor((members.West + members.East) / 2) + 1;
const countRunningOnReadSide = ({ members, crashed, readAt: readSide }: Partition) =>
  members[readSide] - crashed[readSide];
const isWriteCommitted = (partition: Partition) => partition.members[partition.writeAt] >= getMajority(partition);

function computeReadOutcome(partition: Partition): (typeof outcomes)[number] {
  if (partition.isLinearizable && countRunningOnReadSide(partition) < getMajority(partition)) return 'error';
  return isWriteCommitted(partition) && partition.writeAt === partition.readAt ? 'new' : 'old';
}

function explainError(partition: Partition): string {
  if (computeReadOutcome(partition) === 'error') {
    return `${partition.readAt} doesn’t have a majority, because members that are cut off or have crashed still count towards the total.`;
  }
  return partition.isLinearizable
    ? `A partition doesn’t stop a side that still has a majority, as ${partition.readAt} does.`
    : 'Any running member serves this kind of read from its local data, even without a majority.';
}

function explainPrice(partition: Partition, price: 'old' | 'new'): string {
  if (computeReadOutcome(partition) === 'error') {
    return 'Without a majority, the member can’t check that its data is up to date, so it doesn’t return a price at all.';
  }
  if (!isWriteCommitted(partition)) {
    return price === 'old'
      ? 'The write didn’t reach a majority, so this price is still current.'
      : 'A write that hasn’t reached a majority doesn’t show up in any read.';
  }
  if (partition.writeAt === partition.readAt) {
    return price === 'old'
      ? 'Only the other side still has this price.'
      : 'The write took effect on this side, so the member has the new price.';
  }
  return price === 'old'
    ? 'The member serves the read from its local data, which is stale.'
    : 'The write was acknowledged, but it can’t be replicated across the partition.';
}
