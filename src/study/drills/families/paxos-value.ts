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
  /** The total number of acceptors, including those that haven't replied. */
  readonly acceptors: number;
  readonly ballot: number;
  /** The value that the proposer would like to propose. */
  readonly wish: string;
  /**
   * The proposal that each promise reports as last accepted, or `null` if its acceptor hasn't accepted any. There's
   * never more than a bare majority of promises, because the proposer could otherwise choose among them.
   */
  readonly reports: readonly (Proposal | null)[];
}

const values = ['db2', 'db3', 'db4'];

/** Asks which value a Paxos proposer must propose, given the promises that it has received. */
export const paxosValue: DrillFamily<Attempt> = {
  id: 'paxos-value',
  title: 'Which value can this Paxos proposer use?',

  draw(random, level) {
    const [preferredValue, firstValue, secondValue] = shuffle(values, random) as [string, string, string];
    const oldProposal = { ballot: randomIntBetween(random, 1, 4), value: firstValue };
    const newerProposal = { ballot: oldProposal.ballot + randomIntBetween(random, 1, 3), value: secondValue };
    const highestProposal = {
      ballot: newerProposal.ballot + 1,
      value: pickRandom(random, [preferredValue, firstValue]),
    };
    // Level 1 has at most one reported proposal, and level 2 has two that conflict. At level 3, the value that's
    // reported most often usually isn't the one with the highest ballot.
    const reports = {
      1: [null, pickRandom(random, [null, oldProposal, newerProposal])],
      2: [null, oldProposal, newerProposal],
      3: [oldProposal, newerProposal, pickRandom(random, [oldProposal, oldProposal, highestProposal])],
    }[level];
    return {
      acceptors: 2 * reports.length - 1,
      ballot: highestProposal.ballot + randomIntBetween(random, 1, 3),
      wish: preferredValue,
      // A quarter of the drills drop one promise, which leaves the proposer short of a majority.
      reports: shuffle(reports, random).slice(random() < 0.25 ? 1 : 0),
    };
  },

  ask(attempt) {
    const { acceptors: acceptorCount, ballot, wish: preferredValue, reports } = attempt;
    const highestProposal = findHighestProposal(attempt);
    const canPropose = hasMajority(attempt);
    const promisesText = `With ${reports.length} of ${acceptorCount} promises, the proposer`;
    const choiceText = highestProposal
      ? `The highest ballot reported is ${highestProposal.ballot}, so it has to propose ${highestProposal.value}.`
      : `No acceptor reports a value, so it can propose its own, ${preferredValue}.`;
    return {
      kind: 'single',
      prompt: `A Paxos proposer wants ${preferredValue} and has sent *Prepare* for ballot ${ballot} to all ${acceptorCount} acceptors. So far, it has only these promises. What does it propose now?`,
      grid: buildGrid(attempt),
      options: [
        ...values.map((value) => ({
          id: value,
          text: value,
          isRight: canPropose && value === (highestProposal?.value ?? preferredValue),
          why: explainValue(attempt, value),
        })),
        {
          id: 'waits',
          text: 'Nothing yet',
          isRight: !canPropose,
          why: canPropose
            ? 'A majority of promises is enough, and they don’t have to report the same value.'
            : 'The second phase can only start once a majority has promised.',
        },
      ],
      ...(!highestProposal && { idea: 'A proposer can use its own value if a majority’s promises report no value' }),
      ...(!canPropose && { idea: 'A proposer can’t propose any value until a majority has promised' }),
      solution: {
        text: canPropose
          ? `${promisesText} has a majority. ${choiceText}`
          : `${promisesText} needs one more for a majority.`,
        grid: buildGrid(attempt, canPropose ? highestProposal : undefined),
      },
    };
  },
};

const hasMajority = ({ acceptors: acceptorCount, reports }: Attempt): boolean => 2 * reports.length > acceptorCount;

const findHighestProposal = ({ reports }: Attempt): Proposal | undefined =>
  reports.filter((report) => report !== null).toSorted((a, b) => b.ballot - a.ballot)[0];

function explainValue(attempt: Attempt, value: string): string {
  if (!hasMajority(attempt)) {
    return 'The acceptors that haven’t replied form a majority, so they might have chosen a different value.';
  }
  const highestProposal = findHighestProposal(attempt);
  if (value === highestProposal?.value) {
    return `For all the proposer knows, ${value} was chosen at ballot ${highestProposal.ballot}.`;
  }
  const reportCount = attempt.reports.filter((report) => report?.value === value).length;
  if (reportCount > 1) return 'This value is reported most often, but only the highest ballot counts.';
  if (reportCount === 1) return `This value was accepted at a lower ballot than ${highestProposal?.ballot}.`;
  if (value !== attempt.wish) return 'The proposer doesn’t want this value, and no acceptor has reported it.';
  return highestProposal
    ? 'A higher ballot doesn’t let the proposer use its own value once a different one has been reported.'
    : 'If a value had been chosen at an earlier ballot, an acceptor in this majority would have reported it.';
}

const buildGrid = ({ reports }: Attempt, highlightedProposal?: Proposal) => ({
  caption: 'What each acceptor says it last accepted',
  columns: ['Value', 'Ballot'],
  rows: reports.map((report, acceptor) => ({
    name: serverName(acceptor),
    cells: toGridCells([report?.value ?? 'none', report?.ballot ?? 'none'], report === highlightedProposal),
  })),
});
