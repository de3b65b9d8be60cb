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
    const { name, sender, was, is, sent } = step;
    const isAcknowledged = sent.some(({ kind }) => kind === 'written');
    switch (message.kind) {
      case 'write':
        if (!was.durable.isPrimary) return describeIgnoredMessage(step, 'it isn’t the primary');
        if (is.durable.log === was.durable.log) {
          return markRoutine(`${name} doesn’t store ${message.value} again, because it’s already in its log`);
        }
        return isAcknowledged
          ? `${name} stores ${message.value} and acknowledges it, because it doesn’t wait for backups`
          : `${name} stores ${message.value} but doesn’t acknowledge it yet, because no backup has it`;
      case 'written':
        return step.response
          ? `${name} counts ${was.volatile.open?.value} as written, because ${sender} acknowledges it`
          : describeLateReply(step);
      case 'replicate':
        return sent.length === 0
          ? describeIgnoredMessage(step, `it’s already in epoch ${getEpochBeforeMove(step)}`)
          : describeLogAdoption(step, message.epoch);
      case 'replicated':
        if (isAcknowledged) return `${name} acknowledges the write, because with ${sender}, enough replicas have it`;
        if (!was.durable.isPrimary || message.epoch !== was.durable.epoch) {
          return describeIgnoredMessage(step, `it no longer leads epoch ${message.epoch}`);
        }
        return markRoutine(
          `${name} notes ${sender}’s ack and ${is.volatile.unanswered.length > 0 ? 'keeps waiting, because it needs more acks' : 'does nothing else, because no reply is due'}`,
        );
      case 'propose':
        return sent.length === 0
          ? describeIgnoredMessage(step, `it’s already in epoch ${getEpochBeforeMove(step)}`)
          : `${name} promises to follow ${sender} and sends its log, because epoch ${message.epoch} is the newest it knows`;
      case 'promise':
        if (was.volatile.shown === null || message.epoch !== getEpochBeforeMove(step)) return describeLateReply(step);
        return is.durable.isPrimary
          ? `${name} becomes the primary with ${describeLog(is.durable.log)}, because a majority has promised to follow it`
          : markRoutine(`${name} keeps waiting, because no majority has promised to follow it yet`);
    }
  },
  timer: ({ name, is }, timer) => {
    if (timer !== 'promote') return null;
    return is.volatile.shown === null
      ? `${name} makes itself the primary of epoch ${is.durable.epoch} with ${describeLog(is.durable.log)}, because it needs nobody’s consent`
      : markRecurring(`${name} asks the others to follow it, because a new primary needs a majority`);
  },
};

/**
 * Returns the replica's epoch before the move. A promise that isn't persisted is in `volatile`, and takes precedence.
 */
const getEpochBeforeMove = ({ was }: NodeMove<PrimaryBackup>): number => was.volatile.promised ?? was.durable.epoch;
const formatValues = (log: readonly LoggedWrite[]): string =>
  log.length > 3 ? `${log.length} entries` : formatList(log.map(({ value }) => value));
const describeLog = (log: readonly LoggedWrite[]): string =>
  log.length === 0 ? 'an empty log' : `${formatValues(log)} in its log`;
/** Returns the entries of `log` that aren't in `otherLog`. */
const subtractEntries = (log: readonly LoggedWrite[], otherLog: readonly LoggedWrite[]): readonly LoggedWrite[] =>
  log.filter(({ operation }) => !otherLog.some((entry) => entry.operation === operation));

/** Describes how a replica changes when it adopts the primary's log. */
function describeLogAdoption({ name, sender, was, is }: NodeMove<PrimaryBackup>, epoch: number): MoveNarration {
  const lostEntries = subtractEntries(was.durable.log, is.durable.log);
  const newEntries = subtractEntries(is.durable.log, was.durable.log);
  const changes = [
    ...(was.durable.isPrimary ? ['steps down'] : []),
    ...(lostEntries.length > 0 ? [`loses ${formatValues(lostEntries)}`] : []),
    ...(newEntries.length > 0 ? [`stores ${formatValues(newEntries)}`] : []),
  ];
  if (changes.length === 0) return markRoutine(`${name} just acknowledges ${sender}’s log, because none of it is new`);
  return `${name} ${formatList(changes)}, because it copies the log of ${sender}, the primary of epoch ${epoch}`;
}
