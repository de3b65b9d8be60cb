import { listed } from '#base/listed.ts';
import { shuffled, type Random } from '#base/random.ts';
import { cellsOf } from '../cells.ts';
import { between, drawUntil } from '../chance.ts';
import type { Level } from '#assessment/drill-head.ts';
import type { Family } from '../family.ts';
import { serverName } from '../server-name.ts';

interface ChatEvent {
  readonly server: number;
  readonly verb: 'sends' | 'gets' | 'saves';
  readonly name: string;
}
interface Chat {
  /** Each server's count before the first event. */
  readonly counts: readonly number[];
  readonly events: readonly ChatEvent[];
  /** The indexes of the events that the learner orders. */
  readonly asked: readonly number[];
}
interface Stamped extends ChatEvent {
  readonly before: number;
  /** The number in the message that arrives, or 0 for other events. */
  readonly heard: number;
  readonly stamp: number;
}

const ASKED = 4;
const MOST_IN_A_ROW = 3;

export const orderByLamport: Family<Chat> = {
  id: 'order-by-lamport',
  title: 'How do Lamport clocks order these events?',

  draw: (random, level) =>
    drawUntil(
      () => drawChat(random, level),
      (chat) => isWorthAsking(chat, level),
    ),

  ask(chat) {
    const events = stamped(chat);
    const asked = events.filter((_, at) => chat.asked.includes(at)).toSorted((one, other) => one.stamp - other.stamp);
    const gridOf = (caption: string, textOf: (event: Stamped) => string) => ({
      caption,
      rows: chat.counts.map((count, server) => ({
        name: serverName(server),
        note: `starts at ${count}`,
        cells: cellsOf(events.filter((event) => event.server === server).map(textOf)),
      })),
    });
    return {
      kind: 'ordering',
      prompt:
        'Each server’s Lamport clock starts at the value on the right. Order the four events below by Lamport timestamp, lowest first.',
      grid: gridOf('Each server’s events, in local order', actionOf),
      steps: asked.map((event) => ({
        id: `${event.verb}-${event.name}`,
        text: `${serverName(event.server)} ${actionOf(event)}`,
        why: `${serverName(event.server)} adds one to ${event.heard > 0 ? `the larger of its own counter (${event.before}) and the message’s timestamp (${event.heard})` : `its counter (${event.before})`}, which gives ${event.stamp}.`,
      })),
      solution: {
        text: `These events get the timestamps ${listed(asked.map(({ stamp }) => stamp))}. Every cause comes before its effect, but concurrent events might have happened in a different order.`,
        grid: gridOf('Each event’s timestamp', (event) => `${event.name}: ${event.stamp}`),
      },
    };
  },
};

const actionOf = ({ verb, name }: ChatEvent) => `${verb} ${name}`;

function drawChat(random: Random, level: Level): Chat {
  const size = level === 1 ? 2 : 3;
  const events: ChatEvent[] = [];
  let sender = between(random, 0, size - 1);
  for (const name of shuffled(['x', 'y', 'z'].slice(0, level), random)) {
    const receiver = (sender + between(random, 1, size - 1)) % size;
    events.push({ server: sender, verb: 'sends', name }, { server: receiver, verb: 'gets', name });
    sender = (sender + 1) % size;
  }
  for (const name of level === 1 ? ['p', 'q'] : ['p'])
    events.splice(between(random, 0, events.length), 0, { server: between(random, 0, size - 1), verb: 'saves', name });
  const counts = [0, 1, 2].slice(0, size).map(() => between(random, 0, 8));
  const arrivals = events.filter(({ verb }) => verb === 'gets').slice(-2);
  const others = shuffled(
    events.filter(({ verb }) => verb !== 'gets'),
    random,
  );
  return {
    counts,
    events,
    asked: arrivals
      .concat(others)
      .slice(0, ASKED)
      .map((event) => events.indexOf(event)),
  };
}

function stamped({ counts, events }: Chat): readonly Stamped[] {
  const past: Stamped[] = [];
  for (const { server, verb, name } of events) {
    const before = past.findLast((event) => event.server === server)?.stamp ?? counts[server] ?? 0;
    const heard = past.find((event) => event.name === name)?.stamp ?? 0;
    past.push({ server, verb, name, before, heard, stamp: Math.max(before, heard) + 1 });
  }
  return past;
}

/** There must be no tie. From level 2, a message is ahead of its receiver, and at level 3 another one is behind. */
function isWorthAsking(chat: Chat, level: Level): boolean {
  const rowLengths = chat.counts.map((_, server) => chat.events.filter((event) => event.server === server).length);
  if (rowLengths.some((length) => length === 0 || length > MOST_IN_A_ROW)) return false;
  const asked = stamped(chat).filter((_, at) => chat.asked.includes(at));
  return (
    new Set(asked.map(({ stamp }) => stamp)).size === ASKED &&
    // Two events must be numbered against their real order, so that the messages alone do not give the answer.
    asked.some(({ stamp }, at) => stamp < (asked[at - 1]?.stamp ?? 0)) &&
    // Putting the arrivals last must not be enough either.
    asked.some(
      (arrival) => arrival.heard > 0 && asked.some(({ heard, stamp }) => heard === 0 && stamp > arrival.stamp),
    ) &&
    (level < 2 || asked.some(({ before, heard }) => heard > before)) &&
    (level < 3 || asked.some(({ before, heard }) => heard > 0 && heard < before))
  );
}
