/** The words for what happens between a primary and its backups, and what each replica holds. */
import { createMessageKindLookup } from '#simulation/protocols/kit/families/message-kinds.ts';
import { describeLogMessage } from '#simulation/protocols/kit/families/log-message-text.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeFact, NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { LoggedWrite, PrimaryBackup, PrimaryBackupDurable, PrimaryBackupVolatile } from './messages.ts';

export const primaryBackupLabels = (replicas: number): PrimaryBackup['labels'] => ({
  message: (message) => {
    switch (message.kind) {
      case 'write':
        return `Write(${message.value})`;
      case 'written':
        return 'Written';
      case 'replicate':
        return `Replicate(${message.epoch}: ${valuesOf(message.log)})`;
      case 'replicated':
        return `Replicated(${message.epoch}: ${message.length})`;
      case 'propose':
        return `Propose(epoch ${message.epoch})`;
      default:
        return `Promise(${message.epoch}: ${valuesOf(message.log)})`;
    }
  },
  describeMessage: (message) => {
    switch (message.kind) {
      case 'write':
        return { brief: `write ${message.value}`, noun: `write of ${message.value}` };
      case 'written':
        return { brief: 'written', noun: 'answer “written”' };
      case 'replicate': {
        const { brief, noun } = wordsOf(message.log);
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
          noun: `promise for epoch ${message.epoch} with its ${wordsOf(message.log).noun}`,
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
  role: ({ isPrimary, epoch }, { shown, open, promised = epoch }) => {
    if (open) return 'waits';
    if (isPrimary) return `primary, epoch ${epoch}`;
    return shown ? `wants epoch ${promised}` : null;
  },
  summary: (durable, memory, self) => (self < replicas ? replicaSummary(durable, memory, replicas) : {}),
  change: (before, after) =>
    before.durable.log === after.durable.log || valuesOf(before.durable.log) === valuesOf(after.durable.log)
      ? null
      : `holds ${valuesOf(after.durable.log)}`,
  node: (self) => (self < replicas ? nodeLetter(self) : `Client ${self - replicas + 1}`),
});

const wordsOf = (log: readonly LoggedWrite[]) => describeLogMessage(log.map(({ value }) => value));
const valuesOf = (log: readonly LoggedWrite[]): string =>
  log.length === 0 ? 'nothing' : log.map(({ value }) => value).join(' ');

/** The role of a replica that wants to lead already says in which epoch. */
function replicaSummary(
  { epoch, isPrimary, logEpoch, log }: PrimaryBackupDurable,
  memory: PrimaryBackupVolatile | null,
  replicas: number,
): NodeSummary {
  const facts: NodeFact[] = [];
  if (!memory && isPrimary) facts.push({ name: 'primary of', value: `epoch ${epoch}`, isOnDisk: true });
  else if (!memory?.shown) facts.push({ name: 'epoch', value: `${epoch}`, isOnDisk: true });
  if (logEpoch !== epoch) facts.push({ name: 'log from', value: `epoch ${logEpoch}`, isOnDisk: true });
  if (memory?.promised && !memory.shown) facts.push({ name: 'promised', value: `epoch ${memory.promised}` });
  if (memory?.unanswered.length) facts.push({ name: 'answers owed', value: `${memory.unanswered.length}` });
  if (memory?.shown) facts.push({ name: 'promises', value: `${memory.shown.length} of ${replicas}` });
  return {
    isInCharge: memory !== null && isPrimary,
    facts,
    row: { name: 'log', cells: log.map(({ value }) => ({ text: value })), isOnDisk: true },
  };
}
