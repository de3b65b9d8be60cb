/** The words for what happens at a quorum register, and what each node holds. */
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

/** The first `replicas` nodes are replicas, then come the stand-ins, and the clients start at node `clients`. */
export const quorumRegisterLabels = (replicas: number, clients: number): QuorumRegister['labels'] => ({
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
    // A client’s earlier requests may still be under way, so the nouns say which one a message belongs to.
    const request = 'operation' in message ? ` (request ${message.operation + 1})` : '';
    if (message.kind === 'read') return { brief: 'value?', noun: `query${request}` };
    if (message.kind === 'written') return { brief: 'stored', noun: `confirmation${request}` };
    const value = message.held.value ?? 'nothing';
    if (message.kind === 'value') return { brief: `has ${value}`, noun: `answer “${value}”${request}` };
    if (message.kind !== 'write') return { brief: `hand-off ${value}`, noun: `hand-off of ${value}` };
    const home = message.home === null ? '' : ` meant for ${nodeLetter(message.home)}`;
    return { brief: message.held.value === null ? 'write back' : `write ${value}`, noun: `write of ${value}${home}` };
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
  role: (_, { open }) => {
    if (open === null) return null;
    const isRead = open.request.kind === 'read';
    if (open.phase === 'store') return `writes ${open.held.value ?? 'nothing'}${isRead ? ' back' : ''}`;
    return isRead ? 'reads' : 'asks for versions';
  },
  summary: ({ held, hints }, memory, self) => {
    if (self < replicas) {
      return { facts: heldFacts('holds', held, clients).map((fact) => ({ ...fact, isOnDisk: true })) };
    }
    if (self < clients) return { row: hintRow(hints) };
    return memory?.open ? { facts: openFacts(memory.open, clients) } : {};
  },
  change: (before, after) => {
    const hint = after.durable.hints.find((one) => !before.durable.hints.includes(one));
    if (hint) return `keeps ${hint.value} for ${nodeLetter(hint.home)}`;
    if (after.durable.hints.length < before.durable.hints.length) return 'forgets the hint';
    return compareVersions(before.durable.held, after.durable.held) === 0 || after.volatile.open
      ? null
      : `holds ${after.durable.held.value}`;
  },
  node: (self) => (self < clients ? nodeLetter(self) : `Client ${self - clients + 1}`),
});

/** The version names the client that wrote the value too, because two clients may use the same number. */
const heldFacts = (
  name: string,
  { value, version: [number, client] }: VersionedValue,
  clients: number,
): readonly NodeFact[] => {
  const held: NodeFact = { name, column: 'value', value: value ?? 'nothing' };
  const writer = client - clients + 1;
  const version: NodeFact = {
    name: 'version',
    column: 'detail',
    value: `${number} by client ${writer}`,
    // A narrow cell must not break between "client" and its number.
    brief: `${number} by client\u00A0${writer}`,
  };
  return value === null ? [held] : [held, version];
};

/** Values that a stand-in keeps for the replicas that the tags name. */
const hintRow = (hints: readonly HandOffHint[]): CellRow => ({
  name: 'hints',
  cells: hints.map(({ value, home }) => ({ text: value ?? 'nothing', tag: `for ${nodeLetter(home)}` })),
  isOnDisk: true,
});

/** Who has answered a client, and the newest value that it was told. */
const openFacts = ({ phase, heard, held }: PendingQuorumOperation, clients: number): readonly NodeFact[] => [
  { name: phase === 'ask' ? 'heard from' : 'confirmed by', value: heard.map(nodeLetter).join(', ') || 'nobody' },
  ...(phase === 'ask' && heard.length > 0 ? heldFacts('newest', held, clients) : []),
];
