import type { Random } from '#base/random.ts';
import {
  sampleWithMistakes,
  buildAnswerOptions,
  type CandidateAnswers,
  type WithMistakes,
} from '../candidate-answers.ts';
import { randomIntBetween, pickRandom } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';
import { createLogEntries, buildLogGrid, type TermLog } from '../raft-logs.ts';

/** A follower's log and term, and the fields of the message that it receives. */
interface Delivery {
  readonly log: TermLog;
  readonly currentTerm: number;
  readonly term: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: TermLog;
}

export const appendEntries: DrillFamily<WithMistakes<Delivery>> = {
  id: 'append-entries',
  title: 'What’s in the log after this AppendEntries?',

  draw(random, level) {
    // Each of these mistakes is the opposite decision, so this also settles whether the message is accepted.
    const opposite = pickRandom(random, ['skips-the-check', 'rejects-a-conflict']);
    return sampleWithMistakes(
      random,
      () => drawDelivery(random, level),
      answersOf,
      ({ mistakes }) => mistakes.includes(opposite),
    );
  },

  ask(delivery) {
    const { log, currentTerm, term, prevLogIndex, prevLogTerm, entries, mistakes } = delivery;
    const reason = objection(delivery);
    const carried = ['one entry', 'two entries', 'three entries'][entries.length - 1];
    return {
      kind: 'single',
      prompt: `Follower A is in term ${currentTerm}. The leader of term ${term} sends \`AppendEntries\` with ${carried} from term ${entries[0]}, and gives the previous entry as index ${prevLogIndex}, term ${prevLogTerm}. Which terms are in A’s log afterwards?`,
      grid: buildLogGrid([log]),
      options: buildAnswerOptions(answersOf(delivery), mistakes),
      solution: {
        text: reason
          ? `A rejects the message, because ${reason}.`
          : `A accepts the message, because its entry ${prevLogIndex} has term ${prevLogTerm}. Its entry ${prevLogIndex + 1} differs from the leader’s, so A deletes everything from there onwards and appends the leader’s entries.`,
        grid: buildLogGrid([log], (index) => (!reason && index > prevLogIndex ? 'removed' : undefined)),
      },
    };
  },
};

/**
 * From level 2 on, the follower's stray entries may be newer than those that replace them. At level 3, the follower may
 * also be in another term than the sender.
 */
function drawDelivery(random: Random, level: DrillLevel): Delivery {
  const shared = [1, ...createLogEntries(randomIntBetween(random, 1, 2), randomIntBetween(random, 1, 2))];
  const sent = randomIntBetween(random, 4, 5);
  const stray = level > 1 && random() < 0.5 ? sent + 1 : sent - 1;
  const term = level === 1 ? sent : sent + 2;
  const currentTerm = level === 3 ? term + randomIntBetween(random, -1, 1) : term;
  const prevLogIndex = shared.length + (currentTerm > term ? 0 : randomIntBetween(random, 0, 1));
  return {
    log: [...shared, ...createLogEntries(stray, randomIntBetween(random, 1, 4))],
    currentTerm,
    term,
    prevLogIndex,
    prevLogTerm: shared[prevLogIndex - 1] ?? sent,
    entries: createLogEntries(sent, randomIntBetween(random, 1, 3)),
  };
}

/** Why the follower rejects the message, if it does. */
function objection({ log, currentTerm, term, prevLogIndex, prevLogTerm }: Delivery): string | undefined {
  if (term < currentTerm) return `the sender’s term ${term} is lower than A’s term ${currentTerm}`;
  const own = log[prevLogIndex - 1];
  return own === prevLogTerm ? undefined : `its entry ${prevLogIndex} has term ${own}, not term ${prevLogTerm}`;
}

const replaced = ({ log, prevLogIndex, entries }: Delivery): TermLog => [...log.slice(0, prevLogIndex), ...entries];
const holds = (id: string, log: TermLog, why: string) => [id, log.join(', '), why] as const;

function answersOf(delivery: Delivery): CandidateAnswers {
  const { log, prevLogIndex, entries } = delivery;
  const reason = objection(delivery);
  const taken = replaced(delivery);
  const before = log.slice(0, prevLogIndex - 1);
  const appended = holds(
    'appends-blindly',
    [...log, ...entries],
    'A follower doesn’t just add entries to the end of its log, because each entry has a fixed index.',
  );
  if (reason) {
    return [
      holds('unchanged', log, 'A rejected message leaves the log unchanged.'),
      holds('skips-the-check', taken, `This assumes that A accepts the message, but ${reason}.`),
      holds('deletes-on-rejection', before, 'A only deletes entries when it accepts a message that replaces them.'),
      appended,
    ];
  }
  return [
    holds('replaced', taken, `A keeps its log up to entry ${prevLogIndex} and takes the rest from the leader.`),
    holds(
      'rejects-a-conflict',
      log,
      `Only entry ${prevLogIndex} has to match. After it, the leader’s entries win, whatever their term.`,
    ),
    holds(
      'keeps-the-rest',
      [...taken, ...log.slice(taken.length)],
      'A deletes everything after a conflicting entry, even if nothing takes its place.',
    ),
    holds(
      'overwrites-previous',
      [...before, ...entries],
      `Entry ${prevLogIndex} comes just before the new entries, so it stays.`,
    ),
    appended,
  ];
}
