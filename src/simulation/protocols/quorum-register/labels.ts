/** Display text for the quorum register: its messages, timers and requests, and each node's state. */
import { createMessageKindLookup } from '#simulation/protocols/kit/families/message-kinds.ts';
import { describeRegisterRequest } from '#simulation/protocols/kit/families/register-history.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { CellRow, NodeFact } from '#simulation/simulator/node-summary.ts';
import {
  compareVersions,
  type VersionedValue,
  type HandOffHint,
  type PendingQuorumOperation,
  type QuorumRegister,
} from './messages.ts';

/** The replicas are the first nodes, followed by the fallback nodes. The clients start at node `firstClient`. */
export const quorumRegisterLabels = (replicaCount: number, firstClient: number): QuorumRegister['labels'] => ({
  message: (message) => {
    if (message.kind === 'read') return 'Read';
    if (message.kind === 'written') return 'Written';
    const value = message.held.value ?? 'nothing';
    if (message.kind === 'value') return `Value(${value})`;
    if (message.kind === 'write') {
      return message.home === null ? `Write(${value})` : `Write(${value}, for ${nodeLetter(message.home)})`;
    }
    return message.kind === 'handOff' ? `HandOff(${value})` : 'HandedOff';
  },
  describeMessage: (message) => {
    if (message.kind === 'handedOff') return { brief: 'got it', noun: 'confirmation of the hand-off' };
    // Messages from a client's earlier requests may still be in flight, so most nouns include the request number.
    const requestSuffix = 'operation' in message ? ` (request ${message.operation + 1})` : '';
    if (message.kind === 'read') return { brief: 'value?', noun: `query${requestSuffix}` };
    if (message.kind === 'written') return { brief: 'stored', noun: `confirmation${requestSuffix}` };
    const value = message.held.value ?? 'nothing';
    if (message.kind === 'value') return { brief: `has ${value}`, noun: `answer “${value}”${requestSuffix}` };
    if (message.kind !== 'write') return { brief: `hand-off ${value}`, noun: `hand-off of ${value}` };
    const homeSuffix = message.home === null ? '' : ` meant for ${nodeLetter(message.home)}`;
    return {
      // Only a read's write-back can carry the empty value.
      brief: message.held.value === null ? 'write back' : `write ${value}`,
      noun: `write of ${value}${homeSuffix}`,
    };
  },
  messageKind: createMessageKindLookup({ read: 'question', value: 'answer', written: 'answer', handedOff: 'answer' }),
  messageOnBoard: (message) => {
    if (message.kind === 'written' && message.home !== undefined) return `stored for ${nodeLetter(message.home)}`;
    return message.kind === 'write' && message.home !== null
      ? `${message.held.value} for ${nodeLetter(message.home)}`
      : undefined;
  },
  timer: (timer) => (timer === 'retry' ? 'retry timer' : 'hand-off timer'),
  firings: ['retry or hand-off', 'retries or hand-offs'],
  timerSentence: (timer, node) => `${node} ${timer === 'retry' ? 'tries again' : 'hands over its hints'}`,
  request: (request) => (request.kind === 'read' ? 'read' : `write ${request.value}`),
  requestSentence: describeRegisterRequest,
  response: (response) => (response.kind === 'read' ? `reads ${response.value ?? 'nothing'}` : response.kind),
  result: (response) => (response.kind === 'read' ? (response.value ?? 'nothing') : response.kind),
  role: (_, { open: pending }) => {
    if (pending === null) return null;
    const isRead = pending.request.kind === 'read';
    if (pending.phase === 'store') return `writes ${pending.held.value ?? 'nothing'}${isRead ? ' back' : ''}`;
    return isRead ? 'reads' : 'asks for versions';
  },
  summary: ({ held, hints }, volatile, self) => {
    if (self < replicaCount) {
      return { facts: buildValueFacts('holds', held, firstClient).map((fact) => ({ ...fact, isOnDisk: true })) };
    }
    if (self < firstClient) return { row: buildHintRow(hints) };
    return volatile?.open ? { facts: buildOperationFacts(volatile.open, firstClient) } : {};
  },
  change: (before, after) => {
    const newHint = after.durable.hints.find((hint) => !before.durable.hints.includes(hint));
    if (newHint) return `keeps ${newHint.value} for ${nodeLetter(newHint.home)}`;
    if (after.durable.hints.length < before.durable.hints.length) return 'forgets the hint';
    // A node with an operation in progress is a client, whose `held` is only a record of its own last write.
    return compareVersions(before.durable.held, after.durable.held) === 0 || after.volatile.open
      ? null
      : `holds ${after.durable.held.value}`;
  },
  node: (self) => (self < firstClient ? nodeLetter(self) : `Client ${self - firstClient + 1}`),
});

/** The version is shown with the client that wrote the value, because two clients may use the same version number. */
const buildValueFacts = (
  name: string,
  { value, version: [versionNumber, client] }: VersionedValue,
  firstClient: number,
): readonly NodeFact[] => {
  const valueFact: NodeFact = { name, column: 'value', value: value ?? 'nothing' };
  const clientNumber = client - firstClient + 1;
  const versionFact: NodeFact = {
    name: 'version',
    column: 'detail',
    value: `${versionNumber} by client ${clientNumber}`,
    // The non-breaking space keeps "client" and its number on one line in a narrow cell.
    brief: `${versionNumber} by client\u00A0${clientNumber}`,
  };
  return value === null ? [valueFact] : [valueFact, versionFact];
};

/** Shows the values that a fallback node is storing, each tagged with the replica that it's meant for. */
const buildHintRow = (hints: readonly HandOffHint[]): CellRow => ({
  name: 'hints',
  cells: hints.map(({ value, home }) => ({ text: value ?? 'nothing', tag: `for ${nodeLetter(home)}` })),
  isOnDisk: true,
});

/** Shows which replicas have responded to a client and, in the `ask` phase, the newest value that it has received. */
const buildOperationFacts = (
  { phase, heard, held }: PendingQuorumOperation,
  firstClient: number,
): readonly NodeFact[] => [
  { name: phase === 'ask' ? 'heard from' : 'confirmed by', value: heard.map(nodeLetter).join(', ') || 'nobody' },
  ...(phase === 'ask' && heard.length > 0 ? buildValueFacts('newest', held, firstClient) : []),
];
