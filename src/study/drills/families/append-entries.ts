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

/** A follower's log and term, and the fields of the `AppendEntries` message that it receives. */
interface Delivery {
  readonly log: TermLog;
  readonly currentTerm: number;
  readonly term: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: TermLog;
}

/** Asks what a Raft follower's log holds after it handles one `AppendEntries` message. */
export const appendEntries: DrillFamily<WithMistakes<Delivery>> = {
  id: 'append-entries',
  title: 'What’s in the log after this AppendEntries?',

  draw(random, level) {
    // `skips-the-check` is only offered if the follower rejects the message, and `rejects-a-conflict` only if it
    // accepts it. Requiring one at random makes both outcomes equally likely.
    const requiredMistake = pickRandom(random, ['skips-the-check', 'rejects-a-conflict']);
    return sampleWithMistakes(
      random,
      () => drawDelivery(random, level),
      listAnswers,
      ({ mistakes }) => mistakes.includes(requiredMistake),
    );
  },

  ask(delivery) {
    const { log, currentTerm, term, prevLogIndex, prevLogTerm, entries, mistakes } = delivery;
    const rejectionReason = findRejectionReason(delivery);
    const entriesText = ['one entry', 'two entries', 'three entries'][entries.length - 1];
    return {
      kind: 'single',
      prompt: `Follower A is in term ${currentTerm}. The leader of term ${term} sends \`AppendEntries\` with ${entriesText} from term ${entries[0]}, and gives the previous entry as index ${prevLogIndex}, term ${prevLogTerm}. Which terms are in A’s log afterwards?`,
      grid: buildLogGrid([log]),
      options: buildAnswerOptions(listAnswers(delivery), mistakes),
      ...(rejectionReason && {
        idea: 'A follower rejects entries if the sender’s term is old or the previous entry differs',
      }),
      solution: {
        text: rejectionReason
          ? `A rejects the message, because ${rejectionReason}.`
          : `A accepts the message, because its entry ${prevLogIndex} has term ${prevLogTerm}. Its entry ${prevLogIndex + 1} differs from the leader’s, so A deletes everything from there onwards and appends the leader’s entries.`,
        grid: buildLogGrid([log], (index) => (!rejectionReason && index > prevLogIndex ? 'removed' : undefined)),
      },
    };
  },
};

/**
 * From level 2, the follower's conflicting entries may have a later term than those that replace them. At level 3, the
 * follower may also be in a different term from the sender.
 */
function drawDelivery(random: Random, level: DrillLevel): Delivery {
  const sharedPrefix = [1, ...createLogEntries(randomIntBetween(random, 1, 2), randomIntBetween(random, 1, 2))];
  const sentTerm = randomIntBetween(random, 4, 5);
  const conflictingTerm = level > 1 && random() < 0.5 ? sentTerm + 1 : sentTerm - 1;
  const term = level === 1 ? sentTerm : sentTerm + 2;
  const currentTerm = level === 3 ? term + randomIntBetween(random, -1, 1) : term;
  // Adding 1 points at a conflicting entry, so the follower rejects the message. That's skipped if the sender's term is
  // stale, so that there's only one reason to reject it.
  const prevLogIndex = sharedPrefix.length + (currentTerm > term ? 0 : randomIntBetween(random, 0, 1));
  return {
    log: [...sharedPrefix, ...createLogEntries(conflictingTerm, randomIntBetween(random, 1, 4))],
    currentTerm,
    term,
    prevLogIndex,
    prevLogTerm: sharedPrefix[prevLogIndex - 1] ?? sentTerm,
    entries: createLogEntries(sentTerm, randomIntBetween(random, 1, 3)),
  };
}

/** Returns the reason why the follower rejects the message, or `undefined` if it accepts it. */
function findRejectionReason({ log, currentTerm, term, prevLogIndex, prevLogTerm }: Delivery): string | undefined {
  if (term < currentTerm) return `the sender’s term ${term} is lower than A’s term ${currentTerm}`;
  const localTerm = log[prevLogIndex - 1];
  return localTerm === prevLogTerm
    ? undefined
    : `its entry ${prevLogIndex} has term ${localTerm}, not term ${prevLogTerm}`;
}

/** Returns the follower's log if it accepts the message. */
const applyEntries = ({ log, prevLogIndex, entries }: Delivery): TermLog => [...log.slice(0, prevLogIndex), ...entries];
/** Builds a candidate answer whose value lists the log's terms, as in "1, 1, 4". */
const createAnswer = (id: string, log: TermLog, why: string) => [id, log.join(', '), why] as const;

function listAnswers(delivery: Delivery): CandidateAnswers {
  const { log, prevLogIndex, entries } = delivery;
  const rejectionReason = findRejectionReason(delivery);
  const acceptedLog = applyEntries(delivery);
  const truncatedLog = log.slice(0, prevLogIndex - 1);
  const blindAppendAnswer = createAnswer(
    'appends-blindly',
    [...log, ...entries],
    'A follower doesn’t just add entries to the end of its log, because each entry has a fixed index.',
  );
  if (rejectionReason) {
    return [
      createAnswer('unchanged', log, 'A rejected message leaves the log unchanged.'),
      createAnswer('skips-the-check', acceptedLog, `This assumes that A accepts the message, but ${rejectionReason}.`),
      createAnswer(
        'deletes-on-rejection',
        truncatedLog,
        'A only deletes entries when it accepts a message that replaces them.',
      ),
      blindAppendAnswer,
    ];
  }
  return [
    createAnswer(
      'replaced',
      acceptedLog,
      `A keeps its log up to entry ${prevLogIndex} and takes the rest from the leader.`,
    ),
    createAnswer(
      'rejects-a-conflict',
      log,
      `Only entry ${prevLogIndex} has to match. After it, the leader’s entries win, whatever their term.`,
    ),
    createAnswer(
      'keeps-the-rest',
      [...acceptedLog, ...log.slice(acceptedLog.length)],
      'A deletes everything after a conflicting entry, even if nothing takes its place.',
    ),
    createAnswer(
      'overwrites-previous',
      [...truncatedLog, ...entries],
      `Entry ${prevLogIndex} comes just before the new entries, so it stays.`,
    ),
    blindAppendAnswer,
  ];
}
