import { formatList } from '#base/format-list.ts';
import { shuffle, type Random } from '#base/random.ts';
import type { PictureOf } from '#content/figures/picture.ts';
import { randomIntBetween, sampleUntil } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';
import { serverName } from '../server-name.ts';

interface ChatEvent {
  /** The server's index, where A is 0. */
  readonly server: number;
  readonly verb: 'sends' | 'gets' | 'saves';
  /** The name of the message or of the saved value. A `sends` event and its `gets` event have the same name. */
  readonly name: string;
}
interface Chat {
  /** Each server's clock value before the first event. */
  readonly counts: readonly number[];
  /** All the events, in the order in which they really happen. */
  readonly events: readonly ChatEvent[];
  /** The indexes of the events that the learner has to put in order. */
  readonly asked: readonly number[];
}
interface StampedEvent extends ChatEvent {
  /** The server's clock value before the event. */
  readonly clockBefore: number;
  /** The timestamp of the incoming message, or 0 for other events. */
  readonly messageTimestamp: number;
  readonly timestamp: number;
}

const ASKED_EVENT_COUNT = 4;
const MAX_EVENTS_PER_SERVER = 3;

/** Asks the learner to sort four events by their Lamport timestamps. */
export const orderByLamport: DrillFamily<Chat> = {
  id: 'order-by-lamport',
  title: 'How do Lamport clocks order these events?',

  draw: (random, level) =>
    sampleUntil(
      () => drawChat(random, level),
      (chat) => isWorthAsking(chat, level),
    ),

  ask(chat) {
    const events = assignTimestamps(chat);
    const askedEvents = events
      .filter((_, index) => chat.asked.includes(index))
      .toSorted((a, b) => a.timestamp - b.timestamp);
    return {
      kind: 'ordering',
      text: 'Each server has a Lamport clock.',
      prompt: 'Order these events by timestamp, lowest first.',
      picture: buildPicture(chat, false),
      steps: askedEvents.map((event) => ({
        id: `${event.verb}-${event.name}`,
        text: `${serverName(event.server)} ${formatAction(event)}`,
        why: `${serverName(event.server)} adds one to ${event.messageTimestamp > 0 ? `the larger of its own counter (${event.clockBefore}) and the message’s timestamp (${event.messageTimestamp})` : `its counter (${event.clockBefore})`}, which gives ${event.timestamp}.`,
      })),
      solution: {
        text: `These events get the timestamps ${formatList(askedEvents.map(({ timestamp }) => timestamp))}. Every cause comes before its effect, but concurrent events might have happened in a different order.`,
        picture: buildPicture(chat, true),
      },
    };
  },
};

const formatAction = ({ verb, name }: ChatEvent) => `${verb} ${name}`;

function buildPicture(chat: Chat, shouldShowTimestamps: boolean): PictureOf<'sequence'> {
  const events = assignTimestamps(chat);
  const formatLabel = (event: StampedEvent): string =>
    formatAction(event) + (shouldShowTimestamps ? ` at ${event.timestamp}` : '');
  const describeHistory = (initialClock: number, server: number): string =>
    `${serverName(server)} starts at ${initialClock}, then ${formatList(events.filter((event) => event.server === server).map(formatLabel))}.`;
  return {
    kind: 'sequence',
    meaning: chat.counts.map(describeHistory).join(' '),
    lanes: chat.counts.map((initialClock, server) => ({
      id: getLaneId(server),
      label: serverName(server),
      note: `starts at ${initialClock}`,
    })),
    // A send and its arrival are drawn as one arrow, so arrivals have no entry of their own.
    events: events
      .filter(({ verb }) => verb !== 'gets')
      .map((event) => {
        const { name, server, timestamp } = event;
        const arrival = events.find((candidate) => candidate.verb === 'gets' && candidate.name === name);
        if (!arrival) return { id: name, at: getLaneId(server), label: formatLabel(event) };
        // The receiver's last event while the message was in flight, if any.
        const eventBeforeArrival = events
          .slice(events.indexOf(event), events.indexOf(arrival))
          .findLast((candidate) => candidate.server === arrival.server);
        return {
          from: getLaneId(server),
          to: getLaneId(arrival.server),
          label: shouldShowTimestamps ? `${name} sent at ${timestamp}, arrives at ${arrival.timestamp}` : name,
          ...(eventBeforeArrival && { arrivesAfter: eventBeforeArrival.name }),
        };
      }),
  };
}

const getLaneId = (server: number): string => serverName(server).toLowerCase();

/**
 * Draws as many messages as the level's number, and inserts local saves at random. The last two arrivals (or the only
 * one) are always asked about.
 */
function drawChat(random: Random, level: DrillLevel): Chat {
  const serverCount = level === 1 ? 2 : 3;
  const events: ChatEvent[] = [];
  let sender = randomIntBetween(random, 0, serverCount - 1);
  for (const name of shuffle(['x', 'y', 'z'].slice(0, level), random)) {
    const receiver = (sender + randomIntBetween(random, 1, serverCount - 1)) % serverCount;
    events.push({ server: sender, verb: 'sends', name }, { server: receiver, verb: 'gets', name });
    sender = (sender + 1) % serverCount;
  }
  for (const name of level === 1 ? ['p', 'q'] : ['p']) {
    events.splice(randomIntBetween(random, 0, events.length), 0, {
      server: randomIntBetween(random, 0, serverCount - 1),
      verb: 'saves',
      name,
    });
  }
  const initialClocks = [0, 1, 2].slice(0, serverCount).map(() => randomIntBetween(random, 0, 8));
  const arrivals = events.filter(({ verb }) => verb === 'gets').slice(-2);
  const otherEvents = shuffle(
    events.filter(({ verb }) => verb !== 'gets'),
    random,
  );
  return {
    counts: initialClocks,
    events,
    asked: arrivals
      .concat(otherEvents)
      .slice(0, ASKED_EVENT_COUNT)
      .map((event) => events.indexOf(event)),
  };
}

function assignTimestamps({ counts: initialClocks, events }: Chat): readonly StampedEvent[] {
  const stampedEvents: StampedEvent[] = [];
  for (const { server, verb, name } of events) {
    const clockBefore =
      stampedEvents.findLast((event) => event.server === server)?.timestamp ?? initialClocks[server] ?? 0;
    // Only an arrival has the same name as an earlier event, which is its send.
    const messageTimestamp = stampedEvents.find((event) => event.name === name)?.timestamp ?? 0;
    stampedEvents.push({
      server,
      verb,
      name,
      clockBefore,
      messageTimestamp,
      timestamp: Math.max(clockBefore, messageTimestamp) + 1,
    });
  }
  return stampedEvents;
}

/**
 * Whether the chat makes a good question. Every server must have between one and `MAX_EVENTS_PER_SERVER` events, and
 * the asked events must have distinct timestamps. From level 2, one message's timestamp must be ahead of its receiver's
 * clock, and at level 3 another's must be behind.
 */
function isWorthAsking(chat: Chat, level: DrillLevel): boolean {
  const eventCounts = chat.counts.map((_, server) => chat.events.filter((event) => event.server === server).length);
  if (eventCounts.some((eventCount) => eventCount === 0 || eventCount > MAX_EVENTS_PER_SERVER)) return false;
  const askedEvents = assignTimestamps(chat).filter((_, index) => chat.asked.includes(index));
  return (
    new Set(askedEvents.map(({ timestamp }) => timestamp)).size === ASKED_EVENT_COUNT &&
    // Two events must have timestamps that contradict their real order, so that the messages alone don't give the
    // answer.
    askedEvents.some(({ timestamp }, index) => timestamp < (askedEvents[index - 1]?.timestamp ?? 0)) &&
    // Simply putting the arrivals last mustn't give the answer either.
    askedEvents.some(
      (arrival) =>
        arrival.messageTimestamp > 0 &&
        askedEvents.some(({ messageTimestamp, timestamp }) => messageTimestamp === 0 && timestamp > arrival.timestamp),
    ) &&
    (level < 2 || askedEvents.some(({ clockBefore, messageTimestamp }) => messageTimestamp > clockBefore)) &&
    (level < 3 ||
      askedEvents.some(({ clockBefore, messageTimestamp }) => messageTimestamp > 0 && messageTimestamp < clockBefore))
  );
}
