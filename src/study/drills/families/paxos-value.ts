import { shuffle } from '#base/random.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, pickRandom } from '../sampling.ts';
import type { DrillFamily } from '../family.ts';
import { serverName } from '../server-name.ts';

interface Proposal {
  readonly ballot: number;
  readonly value: string;
}

interface Attempt {
  readonly acceptors: number;
  readonly ballot: number;
  readonly wish: string;
  /** What each promise reports. There are never more than a majority, or the proposer could choose among them. */
  readonly reports: readonly (Proposal | null)[];
}

const values = ['db2', 'db3', 'db4'];

export const paxosValue: DrillFamily<Attempt> = {
  id: 'paxos-value',
  title: 'Which value can this Paxos proposer use?',

  draw(random, level) {
    const [wish, one, other] = shuffle(values, random) as [string, string, string];
    const old = { ballot: randomIntBetween(random, 1, 4), value: one };
    const newer = { ballot: old.ballot + randomIntBetween(random, 1, 3), value: other };
    const newest = { ballot: newer.ballot + 1, value: pickRandom(random, [wish, one]) };
    const reports = {
      1: [null, pickRandom(random, [null, old, newer])],
      2: [null, old, newer],
      3: [old, newer, pickRandom(random, [old, old, newest])],
    }[level];
    return {
      acceptors: 2 * reports.length - 1,
      ballot: newest.ballot + randomIntBetween(random, 1, 3),
      wish,
      reports: shuffle(reports, random).slice(random() < 0.25 ? 1 : 0),
    };
  },

  ask(attempt) {
    const { acceptors, ballot, wish, reports } = attempt;
    const newest = newestOf(attempt);
    const mayPropose = hasMajority(attempt);
    const promised = `With ${reports.length} of ${acceptors} promises, the proposer`;
    const choice = newest
      ? `The highest ballot reported is ${newest.ballot}, so it has to propose ${newest.value}.`
      : `No acceptor reports a value, so it can propose its own, ${wish}.`;
    return {
      kind: 'single',
      prompt: `A Paxos proposer wants ${wish} and has sent *Prepare* for ballot ${ballot} to all ${acceptors} acceptors. So far, it has only these promises. What does it propose now?`,
      grid: gridOf(attempt),
      options: [
        ...values.map((value) => ({
          id: value,
          text: value,
          isRight: mayPropose && value === (newest?.value ?? wish),
          why: whyOf(attempt, value),
        })),
        {
          id: 'waits',
          text: 'Nothing yet',
          isRight: !mayPropose,
          why: mayPropose
            ? 'A majority of promises is enough, and they don’t have to report the same value.'
            : 'The second phase can only start once a majority has promised.',
        },
      ],
      solution: {
        text: mayPropose ? `${promised} has a majority. ${choice}` : `${promised} needs one more for a majority.`,
        grid: gridOf(attempt, mayPropose ? newest : undefined),
      },
    };
  },
};

const hasMajority = ({ acceptors, reports }: Attempt): boolean => 2 * reports.length > acceptors;

const newestOf = ({ reports }: Attempt): Proposal | undefined =>
  reports.filter((report) => report !== null).toSorted((one, other) => other.ballot - one.ballot)[0];

function whyOf(attempt: Attempt, value: string): string {
  if (!hasMajority(attempt)) {
    return 'The acceptors that haven’t replied form a majority, so they might have chosen a different value.';
  }
  const newest = newestOf(attempt);
  if (value === newest?.value) return `For all the proposer knows, ${value} was chosen at ballot ${newest.ballot}.`;
  const count = attempt.reports.filter((report) => report?.value === value).length;
  if (count > 1) return 'This value is reported most often, but only the highest ballot counts.';
  if (count === 1) return `This value was accepted at a lower ballot than ${newest?.ballot}.`;
  if (value !== attempt.wish) return 'The proposer doesn’t want this value, and no acceptor has reported it.';
  return newest
    ? 'A higher ballot doesn’t let the proposer use its own value once a different one has been reported.'
    : 'If a value had been chosen at an earlier ballot, an acceptor in this majority would have reported it.';
}

const gridOf = ({ reports }: Attempt, marked?: Proposal) => ({
  caption: 'What each acceptor says it last accepted',
  columns: ['Value', 'Ballot'],
  rows: reports.map((report, acceptor) => ({
    name: serverName(acceptor),
    cells: toGridCells([report?.value ?? 'none', report?.ballot ?? 'none'], report === marked),
  })),
});
