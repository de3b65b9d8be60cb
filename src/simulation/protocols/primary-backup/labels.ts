/** Display text for primary-backup replication: its messages, timers and requests, and each replica's state. */
import { createMessageKindLookup } from '#simulation/protocols/kit/families/message-kinds.ts';
import { describeLogMessage } from '#simulation/protocols/kit/families/log-message-text.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeFact, NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { LoggedWrite, PrimaryBackup, PrimaryBackupDurable, PrimaryBackupVolatile } from './messages.ts';

export const primaryBackupLabels = (replicaCount: number): PrimaryBackup['labels'] => ({
  message: (message) => {
    switch (message.kind) {
      case 'write':
        return `Write(${message.value})`;
      case 'written':
        return 'Written';
      case 'replicate':
        return `Replicate(${message.epoch}: ${formatLog(message.log)})`;
      case 'replicated':
        return `Replicated(${message.epoch}: ${message.length})`;
      case 'propose':
        return `Propose(epoch ${message.epoch})`;
      default:
        return `Promise(${message.epoch}: ${formatLog(message.log)})`;
    }
  },
  describeMessage: (message) => {
    switch (message.kind) {
      case 'write':
        return { brief: `write ${message.value}`, noun: `write of ${message.value}` };
      case 'written':
        return { brief: 'written', noun: 'answer “written”' };
      case 'replicate': {
        const { brief, noun } = describeLog(message.log);
        return { brief, noun: `${noun} in epoch ${message.epoch}` };
      }
      case 'replicated':
        return {
          brief: 'stored',
          noun: `confirmation ${message.length === 0 ? 'of the empty log' : `up to entry ${message.length}`}`,
        };
      case 'propose':
        return { brief: `epoch ${message.epoch}?`, noun: `request to lead epoch ${message.epoch}` };
      default:
        return {
          brief: `promise ${message.epoch}`,
          noun: `promise for epoch ${message.epoch} with its ${describeLog(message.log).noun}`,
        };
    }
  },
  messageKind: createMessageKindLookup({
    propose: 'question',
    written: 'answer',
    replicated: 'answer',
    promise: 'answer',
  }),
  timer: (timer) => `${timer} timer`,
  timerSentence: (timer, node) =>
    `${node} ${{ replicate: 'sends its log', promote: 'tries to take over as primary', retry: 'asks the next replica' }[timer]}`,
  request: (value) => `write ${value}`,
  requestSentence: (value, node) => `${node} writes ${value}`,
  response: () => 'written',
  role: ({ isPrimary, epoch }, { shown: promises, open: pendingWrite, promised = epoch }) => {
    if (pendingWrite) return 'waits';
    if (isPrimary) return `primary, epoch ${epoch}`;
    return promises ? `wants epoch ${promised}` : null;
  },
  summary: (durable, volatile, self) => (self < replicaCount ? summariseReplica(durable, volatile, replicaCount) : {}),
  change: (before, after) =>
    before.durable.log === after.durable.log || formatLog(before.durable.log) === formatLog(after.durable.log)
      ? null
      : `holds ${formatLog(after.durable.log)}`,
  node: (self) => (self < replicaCount ? nodeLetter(self) : `Client ${self - replicaCount + 1}`),
});

const describeLog = (log: readonly LoggedWrite[]) => describeLogMessage(log.map(({ value }) => value));
const formatLog = (log: readonly LoggedWrite[]): string =>
  log.length === 0 ? 'nothing' : log.map(({ value }) => value).join(' ');

function summariseReplica(
  { epoch, isPrimary, logEpoch, log }: PrimaryBackupDurable,
  volatile: PrimaryBackupVolatile | null,
  replicaCount: number,
): NodeSummary {
  const facts: NodeFact[] = [];
  // Leave out the epoch for a backup that's collecting promises (`shown`), because its role label already includes it.
  if (!volatile && isPrimary) facts.push({ name: 'primary of', value: `epoch ${epoch}`, isOnDisk: true });
  else if (!volatile?.shown) facts.push({ name: 'epoch', value: `${epoch}`, isOnDisk: true });
  // The replica has moved to a newer epoch, but hasn't received that epoch's log yet.
  if (logEpoch !== epoch) facts.push({ name: 'log from', value: `epoch ${logEpoch}`, isOnDisk: true });
  if (volatile?.promised && !volatile.shown) facts.push({ name: 'promised', value: `epoch ${volatile.promised}` });
  if (volatile?.unanswered.length) facts.push({ name: 'answers owed', value: `${volatile.unanswered.length}` });
  if (volatile?.shown) facts.push({ name: 'promises', value: `${volatile.shown.length} of ${replicaCount}` });
  return {
    isInCharge: volatile !== null && isPrimary,
    facts,
    row: { name: 'log', cells: log.map(({ value }) => ({ text: value })), isOnDisk: true },
  };
}
