import type { Random } from '#base/random.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';

const sides = ['West', 'East'] as const;
type Side = (typeof sides)[number];

interface Cut {
  readonly members: Readonly<Record<Side, number>>;
  /** How many members crash between the write and the read. */
  readonly crashed: Readonly<Record<Side, number>>;
  readonly writeAt: Side;
  readonly readAt: Side;
  /** Whether the question gives away that the write was confirmed. */
  readonly tellsOutcome: boolean;
  readonly isLinearizable: boolean;
  readonly prices: { readonly old: number; readonly new: number };
}

const outcomes = ['old', 'new', 'error'] as const;

export const readDuringACut: DrillFamily<Cut> = {
  id: 'read-during-a-cut',
  title: 'What does a read return during this partition?',

  draw(random, level) {
    const wanted = pickRandom(random, outcomes);
    return sampleUntil(
      () => drawCut(random, level),
      (cut) => outcomeOf(cut) === wanted && (isStored(cut) || !cut.tellsOutcome),
    );
  },

  ask(cut) {
    const { members, crashed, writeAt, readAt, tellsOutcome, isLinearizable, prices } = cut;
    const hasCrash = crashed[readAt] > 0;
    const write = tellsOutcome
      ? `${writeAt} then acknowledges a change to ${prices.new}`
      : `A client spends a minute asking ${writeAt} to write ${prices.new}, which needs a majority`;
    return {
      kind: 'single',
      prompt: `A price in etcd is ${prices.old} when a day-long partition starts. ${write}. ${hasCrash ? `Then a member in ${readAt} crashes. ` : ''}An hour later, what does ${isLinearizable ? 'a default read' : 'a serializable (local) read'} get from a running member in ${readAt}?`,
      grid: {
        caption: 'The two sides when the partition begins',
        columns: ['Members'],
        rows: sides.map((name) => ({ name, cells: toGridCells([members[name]]) })),
      },
      options: outcomes.map((id) => ({
        id,
        text: id === 'error' ? 'An error' : `A price of ${prices[id]}`,
        isRight: id === outcomeOf(cut),
        why: id === 'error' ? whyError(cut) : whyPrice(cut, id),
      })),
      solution: {
        text: `A majority of ${members.West + members.East} is ${majority(cut)}. ${writeAt} had ${members[writeAt]} of the members, so the write ${isStored(cut) ? 'took effect on that side' : 'didn’t take effect'}. ${isLinearizable ? `A default read needs a majority too, and ${readAt} has ${running(cut)} running.` : `A serializable read doesn’t need a majority, so it returns whichever price ${readAt} has.`}`,
      },
    };
  },
};

function drawCut(random: Random, level: DrillLevel): Cut {
  const size = pickRandom(random, level === 1 ? [3, 5, 7] : [4, 5, 6, 7]);
  const least = level === 3 ? 2 : 1;
  const west = randomIntBetween(random, least, size - least);
  const readAt = pickRandom(random, sides);
  const old = 5 * randomIntBetween(random, 4, 16);
  return {
    members: { West: west, East: size - west },
    crashed: { West: 0, East: 0, [readAt]: level === 3 ? 1 : 0 },
    writeAt: level === 3 && random() < 0.6 ? readAt : pickRandom(random, sides),
    readAt,
    tellsOutcome: level === 1,
    isLinearizable: random() < 0.5,
    prices: { old, new: old + pickRandom(random, [-5, 5]) },
  };
}

const majority = ({ members }: Cut) => Math.floor((members.West + members.East) / 2) + 1;
const running = ({ members, crashed, readAt }: Cut) => members[readAt] - crashed[readAt];
const isStored = (cut: Cut) => cut.members[cut.writeAt] >= majority(cut);

function outcomeOf(cut: Cut): (typeof outcomes)[number] {
  if (cut.isLinearizable && running(cut) < majority(cut)) return 'error';
  return isStored(cut) && cut.writeAt === cut.readAt ? 'new' : 'old';
}

function whyError(cut: Cut): string {
  if (outcomeOf(cut) === 'error') {
    return `${cut.readAt} doesn’t have a majority, because members that are cut off or have crashed still count towards the total.`;
  }
  return cut.isLinearizable
    ? `A partition doesn’t stop a side that still has a majority, as ${cut.readAt} does.`
    : 'Any running member serves this kind of read from its local data, even without a majority.';
}

function whyPrice(cut: Cut, price: 'old' | 'new'): string {
  if (outcomeOf(cut) === 'error') {
    return 'Without a majority, the member can’t check that its data is up to date, so it doesn’t return a price at all.';
  }
  if (!isStored(cut)) {
    return price === 'old'
      ? 'The write didn’t reach a majority, so this price is still current.'
      : 'A write that hasn’t reached a majority doesn’t show up in any read.';
  }
  if (cut.writeAt === cut.readAt) {
    return price === 'old'
      ? 'Only the other side still has this price.'
      : 'The write took effect on this side, so the member has the new price.';
  }
  return price === 'old'
    ? 'The member serves the read from its local data, which is stale.'
    : 'The write was acknowledged, but it can’t be replicated across the partition.';
}
