/**
 * Draws the Raft messages of a recorded run. A message takes a fraction of a millisecond and an election waits for a
 * second, so the diagram keeps the order of the events and gives each of them the same room.
 */
import { capitalise } from '#base/capitalise.ts';
import type { Run, RunEvent } from '#content/figures/figure.ts';
import type { RecordedMessage, RecordedRun, RecordedStep } from '#content/figures/record.ts';
import { describeRecordedEvent } from './describe-event.ts';

/** In the diagram's units of time. */
const MESSAGE_TAKES = 5;
const NEXT_AFTER = 6;

/** The diagram of a record, or `undefined` if the record holds no messages. */
export function recordToRun({ steps, messages = [] }: Pick<RecordedRun, 'steps' | 'messages'>): Run | undefined {
  if (messages.length === 0) return undefined;
  // A server that has crashed sends nothing, but the diagram needs it to show why the others do.
  const stopped = steps.flatMap(({ who, event }) => (event !== undefined && event in signals ? [who] : []));
  const servers = [...new Set([...stopped, ...messages.flatMap(({ from, to }) => [from, to])])].toSorted();
  const drawn = [
    ...steps
      .filter(({ who, at = '' }) => servers.includes(who) || servers.includes(at))
      .map((step) => ({ atMs: step.atMs, draw: (at: number) => stepEvent(step, at) })),
    ...messages.map((message) => ({ atMs: message.atMs, draw: (at: number) => messageEvent(message, at) })),
  ].toSorted((one, other) => one.atMs - other.atMs);
  return {
    nodes: servers.map((name) => ({ id: name, name: capitalise(name) })),
    events: drawn.map(({ draw }, index) => draw(index * NEXT_AFTER)),
  };
}

const signals: Readonly<Record<string, 'crash' | 'pause' | 'resume'>> = {
  'kill -9': 'crash',
  'kill -STOP': 'pause',
  'kill -CONT': 'resume',
};

/** What a client asked a server, or what happened to the server. */
function stepEvent({ who, at: server = who, command, event = '' }: RecordedStep, at: number): RunEvent {
  if (command !== undefined) {
    const label = command.replace(/^etcdctl /, '').replaceAll(/ --(command-timeout|print-value-only)\S*/g, '');
    return { kind: 'local', at, node: server, label, text: `${capitalise(who)} sends \`${command}\` to ${server}.` };
  }
  const kind = signals[event];
  const text = `${describeRecordedEvent({ who, event })}.`;
  return kind ? { kind, at, node: who, text } : { kind: 'local', at, node: who, label: event, text };
}

function messageEvent(message: RecordedMessage, at: number): RunEvent {
  const { from, to } = message;
  const [label, text] = wordsOf(message, capitalise(from), to);
  return { kind: 'message', at, arrives: at + MESSAGE_TAKES, from, to, label, text };
}

/** The label of a message, and a sentence that describes it. */
function wordsOf(message: RecordedMessage, from: string, to: string): readonly [label: string, text: string] {
  const { term } = message;
  switch (message.kind) {
    case 'PreVote':
      return ['would you vote?', `${from} asks whether ${to} would vote for it in term ${term}.`];
    case 'PreVoteReply':
      return message.voteGranted
        ? ['I would', `${from} would vote for ${to} in term ${term}.`]
        : ['I would not', `${from} would not vote for ${to}.`];
    case 'RequestVote':
      return [`vote for me, term ${term}`, `${from} asks ${to} for its vote in term ${term}.`];
    case 'Vote':
      return message.voteGranted
        ? [`yes, term ${term}`, `${from} votes for ${to} in term ${term}.`]
        : [`no, term ${term}`, `${from} does not vote for ${to} in term ${term}.`];
    case 'AppendEntries': {
      const { prevLogIndex, entryTerms, leaderCommit } = message;
      const last = prevLogIndex + entryTerms.length;
      if (entryTerms.length === 0) {
        return [
          `committed: ${leaderCommit}`,
          `${from} tells ${to} that the log is committed up to entry ${leaderCommit}.`,
        ];
      }
      return entryTerms.length === 1
        ? [`entry ${last}`, `${from} sends ${to} entry ${last} of the log.`]
        : [`entries ${prevLogIndex + 1}–${last}`, `${from} sends ${to} the entries ${prevLogIndex + 1} to ${last}.`];
    }
    case 'AppendEntriesReply':
      return message.success
        ? [`stored: ${message.matchIndex}`, `${from} has stored the log up to entry ${message.matchIndex}.`]
        : ['does not fit', `${from} refuses the entry, because its log lacks the one before.`];
    case 'Heartbeat':
      return message.isReadCheck
        ? ['do I still lead?', `${from} has to answer a read, so it asks whether ${to} still follows it.`]
        : ['heartbeat', `${from} sends ${to} a heartbeat.`];
    case 'HeartbeatReply':
      return [message.isReadCheck ? 'you do' : 'heard', `${from} still follows ${to}, and says so.`];
  }
}
