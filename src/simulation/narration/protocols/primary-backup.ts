import { formatList } from '#base/format-list.ts';
import type { LoggedWrite, PrimaryBackup } from '#simulation/protocols/primary-backup/messages.ts';
import {
  describeIgnoredMessage,
  describeLateReply,
  markRecurring,
  markRoutine,
  type NodeMove,
  type ProtocolNarration,
  type MoveNarration,
} from '#simulation/narration/move-narration.ts';

/**
 * Narrates primary-backup replication. In its state:
 * - `shown` holds the logs that a backup has collected while trying to become primary, and is `null` at other times.
 * - `open` is a client's pending write.
 * - `unanswered` lists the writes that the primary hasn't acknowledged yet.
 */
export const primaryBackupNarration: ProtocolNarration<PrimaryBackup> = {
  message: (step, message) => {
    const { name, senderName, stateBefore, stateAfter, sentMessages } = step;
    const isAcknowledged = sentMessages.some(({ kind }) => kind === 'written');
    switch (message.kind) {
      case 'write':
        if (!stateBefore.durable.isPrimary) return describeIgnoredMessage(step, 'it isn’t the primary');
        if (stateAfter.durable.log === stateBefore.durable.log) {
          return markRoutine(`${name} doesn’t store ${message.value} again, because it’s already in its log`);
        }
        return isAcknowledged
          ? `${name} stores ${message.value} and acknowledges it, because it doesn’t wait for backups`
          : `${name} stores ${message.value} but doesn’t acknowledge it yet, because no backup has it`;
      case 'written':
        return step.clientResponse
          ? `${name} counts ${stateBefore.volatile.open?.value} as written, because ${senderName} acknowledges it`
          : describeLateReply(step);
      case 'replicate':
        return sentMessages.length === 0
          ? describeIgnoredMessage(step, `it’s already in epoch ${getEpochBeforeMove(step)}`)
          : describeLogAdoption(step, message.epoch);
      case 'replicated':
        if (isAcknowledged) {
          return `${name} acknowledges the write, because with ${senderName}, enough replicas have it`;
        }
        if (!stateBefore.durable.isPrimary || message.epoch !== stateBefore.durable.epoch) {
          return describeIgnoredMessage(step, `it no longer leads epoch ${message.epoch}`);
        }
        return markRoutine(
          `${name} notes ${senderName}’s ack and ${stateAfter.volatile.unanswered.length > 0 ? 'keeps waiting, because it needs more acks' : 'does nothing else, because no reply is due'}`,
        );
      case 'propose':
        return sentMessages.length === 0
          ? describeIgnoredMessage(step, `it’s already in epoch ${getEpochBeforeMove(step)}`)
          : `${name} promises to follow ${senderName} and sends its log, because epoch ${message.epoch} is the newest it knows`;
      case 'promise':
        if (stateBefore.volatile.shown === null || message.epoch !== getEpochBeforeMove(step)) {
          return describeLateReply(step);
        }
        return stateAfter.durable.isPrimary
          ? `${name} becomes the primary with ${describeLog(stateAfter.durable.log)}, because a majority has promised to follow it`
          : markRoutine(`${name} keeps waiting, because no majority has promised to follow it yet`);
    }
  },
  timer: ({ name, stateAfter }, timer) => {
    if (timer !== 'promote') return null;
    return stateAfter.volatile.shown === null
      ? `${name} makes itself the primary of epoch ${stateAfter.durable.epoch} with ${describeLog(stateAfter.durable.log)}, because it needs nobody’s consent`
      : markRecurring(`${name} asks the others to follow it, because a new primary needs a majority`);
  },
};

/**
 * Returns the replica's epoch before the move. A promise that isn't persisted is in `volatile`, and takes precedence.
 */
const getEpochBeforeMove = ({ stateBefore }: NodeMove<PrimaryBackup>): number =>
  stateBefore.volatile.promised ?? stateBefore.durable.epoch;
const formatValues = (log: readonly LoggedWrite[]): string =>
  log.length > 3 ? `${log.length} entries` : formatList(log.map(({ value }) => value));
const describeLog = (log: readonly LoggedWrite[]): string =>
  log.length === 0 ? 'an empty log' : `${formatValues(log)} in its log`;
/** Returns the entries of `log` that aren't in `otherLog`. */
const subtractEntries = (log: readonly LoggedWrite[], otherLog: readonly LoggedWrite[]): readonly LoggedWrite[] =>
  log.filter(({ operation }) => !otherLog.some((entry) => entry.operation === operation));

/** Describes how a replica changes when it adopts the primary's log. */
function describeLogAdoption(
  { name, senderName, stateBefore, stateAfter }: NodeMove<PrimaryBackup>,
  epoch: number,
): MoveNarration {
  const lostEntries = subtractEntries(stateBefore.durable.log, stateAfter.durable.log);
  const newEntries = subtractEntries(stateAfter.durable.log, stateBefore.durable.log);
  const changes = [
    ...(stateBefore.durable.isPrimary ? ['steps down'] : []),
    ...(lostEntries.length > 0 ? [`loses ${formatValues(lostEntries)}`] : []),
    ...(newEntries.length > 0 ? [`stores ${formatValues(newEntries)}`] : []),
  ];
  if (changes.length === 0) {
    return markRoutine(`${name} just acknowledges ${senderName}’s log, because none of it is new`);
  }
  return `${name} ${formatList(changes)}, because it copies the log of ${senderName}, the primary of epoch ${epoch}`;
}
