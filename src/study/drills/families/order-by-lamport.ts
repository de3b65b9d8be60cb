import { formatList } from '#base/format-list.ts';
import { shuffle, type Random } from '#base/random.ts';
import type { PictureOf } from '#content/figures/picture.ts';
import { randomIntBetween, sampleUntil } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';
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

export const orderByLamport: DrillFamily<Chat> = {
  id: 'order-by-lamport',
  title: 'How do Lamport clocks order these events?',

  draw: (random, level) =>
    sampleUntil(
      () => drawChat(random, level),
      (chat) => isWorthAsking(chat, level),
    ),

  ask(chat) {
    const events = stamped(chat);
    const asked = events.filter((_, at) => chat.asked.includes(at)).toSorted((one, other) => one.stamp - other.stamp);
    return {
      kind: 'ordering',
      text: 'Each server has a Lamport clock.',
      prompt: 'Order these events by timestamp, lowest first.',
      picture: pictureOf(chat, false),
      steps: asked.map((event) => ({
        id: `${event.verb}-${event.name}`,
        text: `${serverName(event.server)} ${actionOf(event)}`,
        why: `${serverName(event.server)} adds one to ${event.heard > 0 ? `the larger of its own counter (${event.before}) and the message’s timestamp (${event.heard})` : `its counter (${event.before})`}, which gives ${event.stamp}.`,
      })),
      solution: {
        text: `These events get the timestamps ${formatList(asked.map(({ stamp }) => stamp))}. Every cause comes before its effect, but concurrent events might have happened in a different order.`,
        picture: pictureOf(chat, true),
      },
    };
  },
};

const actionOf = ({ verb, name }: ChatEvent) => `${verb} ${name}`;

function pictureOf(chat: Chat, showsStamps: boolean): PictureOf<'sequence'> {
  const events = stamped(chat);
  const labelOf = (event: Stamped): string => actionOf(event) + (showsStamps ? ` at ${event.stamp}` : '');
  const historyOf = (count: number, server: number): string =>
    `${serverName(server)} starts at ${count}, then ${formatList(events.filter((event) => event.server === server).map(labelOf))}.`;
  return {
    kind: 'sequence',
    meaning: chat.counts.map(historyOf).join(' '),
    lanes: chat.counts.map((count, server) => ({
      id: laneOf(server),
      label: serverName(server),
      note: `starts at ${count}`,
    })),
    events: events
      .filter(({ verb }) => verb !== 'gets')
      .map((event) => {
        const { name, server, stamp } = event;
        const arrival = events.find((other) => other.verb === 'gets' && other.name === name);
        if (!arrival) return { id: name, at: laneOf(server), label: labelOf(event) };
        const previous = events
          .slice(events.indexOf(event), events.indexOf(arrival))
          .findLast((other) => other.server === arrival.server);
        return {
          from: laneOf(server),
          to: laneOf(arrival.server),
          label: showsStamps ? `${name} sent at ${stamp}, arrives at ${arrival.stamp}` : name,
          ...(previous && { arrivesAfter: previous.name }),
        };
      }),
  };
}

const laneOf = (server: number): string => serverName(server).toLowerCase();

function drawChat(random: Random, level: DrillLevel): Chat {
  const size = level === 1 ? 2 : 3;
  const events: ChatEvent[] = [];
  let sender = randomIntBetween(random, 0, size - 1);
  for (const name of shuffle(['x', 'y', 'z'].slice(0, level), random)) {
    const receiver = (sender + randomIntBetween(random, 1, size - 1)) % size;
    events.push({ server: sender, verb: 'sends', name }, { server: receiver, verb: 'gets', name });
    sender = (sender + 1) % size;
  }
  for (const name of level === 1 ? ['p', 'q'] : ['p']) {
    events.splice(randomIntBetween(random, 0, events.length), 0, {
      server: randomIntBetween(random, 0, size - 1),
      verb: 'saves',
      name,
    });
  }
  const counts = [0, 1, 2].slice(0, size).map(() => randomIntBetween(random, 0, 8));
  const arrivals = events.filter(({ verb }) => verb === 'gets').slice(-2);
  const others = shuffle(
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
function isWorthAsking(chat: Chat, level: DrillLevel): boolean {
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
