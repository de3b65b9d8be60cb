/**
 * Converts a recorded run's Raft messages to a diagram. A message takes a fraction of a millisecond while an election
 * timeout takes a second, so the diagram keeps the order of the events but spaces them evenly.
 */
import { capitalise } from '#base/capitalise.ts';
import type { Run, RunEvent } from '#content/figures/figure.ts';
import type { RecordedMessage, RecordedRun, RecordedStep } from '#content/figures/record.ts';
import { describeRecordedEvent } from './describe-event.ts';
import { addScratchTargets } from './scratch-targets.ts';

/** Both are in the diagram's own time units. */
const MESSAGE_DURATION = 5;
const EVENT_INTERVAL = 6;

/** Returns the run to draw for a record, or `undefined` if the record has no messages. */
export function recordToRun({ steps, messages = [] }: Pick<RecordedRun, 'steps' | 'messages'>): Run | undefined {
  if (messages.length === 0) return undefined;
  // A crashed server sends nothing, but it needs a lane to explain why the others are sending messages.
  const signalledServers = steps.flatMap(({ who, event }) =>
    event !== undefined && event in EVENT_KIND_BY_SIGNAL ? [who] : [],
  );
  const servers = [...new Set([...signalledServers, ...messages.flatMap(({ from, to }) => [from, to])])].toSorted();
  // The steps that involve these servers, and all messages, in the order they happened.
  const entries = [
    ...steps
      .filter(({ who, at = '' }) => servers.includes(who) || servers.includes(at))
      .map((step) => ({ atMs: step.atMs, draw: (at: number) => stepToRunEvent(step, steps, at) })),
    ...messages.map((message) => ({ atMs: message.atMs, draw: (at: number) => messageToRunEvent(message, at) })),
  ].toSorted((a, b) => a.atMs - b.atMs);
  return {
    nodes: servers.map((name) => ({ id: name, name: capitalise(name) })),
    events: entries.map(({ draw }, index) => draw(index * EVENT_INTERVAL)),
  };
}

const EVENT_KIND_BY_SIGNAL: Readonly<Record<string, 'crash' | 'pause' | 'resume'>> = {
  'kill -9': 'crash',
  'kill -STOP': 'pause',
  'kill -CONT': 'resume',
};

/** Converts a step, which is either a client's command to a server or something that happened to a server. */
function stepToRunEvent(step: RecordedStep, steps: readonly RecordedStep[], at: number): RunEvent {
  const { who, at: server = who, command, event = '' } = step;
  if (command !== undefined) {
    // Shorten the label by removing the program's name and two common options.
    const label = command.replace(/^etcdctl /, '').replaceAll(/ --(command-timeout|print-value-only)\S*/g, '');
    const text = `${capitalise(who)} sends \`${addScratchTargets(step, steps)}\` to ${server}.`;
    return { kind: 'local', at, node: server, label, text };
  }
  const kind = EVENT_KIND_BY_SIGNAL[event];
  const text = `${describeRecordedEvent({ who, event })}.`;
  return kind ? { kind, at, node: who, text } : { kind: 'local', at, node: who, label: event, text };
}

function messageToRunEvent(message: RecordedMessage, at: number): RunEvent {
  const { from, to } = message;
  const [label, text] = describeMessage(message, capitalise(from), to);
  return { kind: 'message', at, arrives: at + MESSAGE_DURATION, from, to, label, text };
}

/** Returns a message's short label and a sentence that describes it. */
function describeMessage(message: RecordedMessage, from: string, to: string): readonly [label: string, text: string] {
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
      const lastIndex = prevLogIndex + entryTerms.length;
      if (entryTerms.length === 0) {
        return [
          `committed: ${leaderCommit}`,
          `${from} tells ${to} that the log is committed up to entry ${leaderCommit}.`,
        ];
      }
      return entryTerms.length === 1
        ? [`entry ${lastIndex}`, `${from} sends ${to} entry ${lastIndex} of the log.`]
        : [
            `entries ${prevLogIndex + 1}–${lastIndex}`,
            `${from} sends ${to} the entries ${prevLogIndex + 1} to ${lastIndex}.`,
          ];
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
