/** How fast a run plays: quickly through routine, slowly while a message matters, and hardly at all while an event is read. */
import { classifyMessage } from './guides/guide.ts';
import type { LabMoment } from './moment.ts';
import type { LabEvent } from './narration/lab-event.ts';

/** How long a message travels, whatever the units of its protocol are. */
const ROUTINE_MESSAGE_MS = 130;
const MESSAGE_MS = 600;
const MESSAGE_WHILE_READING_MS = 3_000;
/** Where timers set the pace, the longest one plays for as long as this many messages would. */
const MESSAGES_PER_TIMER = 30;
/** Keeps time passing in a run with neither delays nor timers. */
const LEAST_LATENCY = 0.001;

/** Units of virtual time that pass in a millisecond. */
export function computePlaybackRate({ setUp, world }: LabMoment, isReading: boolean): number {
  const [least, most] = setUp.timed.link.latency;
  // Messages that wait for a paused node do not move, so they must not slow the run down.
  const matters = world.network.some(
    (packet) => world.nodes[packet.to]?.status === 'up' && classifyMessage(setUp, world, packet) !== 'routine',
  );
  const playingMs = matters ? MESSAGE_MS : ROUTINE_MESSAGE_MS;
  const messageMs = isReading ? MESSAGE_WHILE_READING_MS : playingMs;
  // On a network without delay, the timers set the pace.
  const timers = world.nodes.flatMap((node) => node.timers.map((armed) => armed.most));
  const timerShare = most === 0 ? Math.max(0, ...timers) / MESSAGES_PER_TIMER : 0;
  return Math.max(LEAST_LATENCY, (least + most) / 2, timerShare) / messageMs;
}

/** How long the run waits at an event. */
export const estimateEventReadingMs = (event: LabEvent | null | undefined): number =>
  event ? 600 + 25 * event.text.length : 0;
