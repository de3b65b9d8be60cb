/**
 * Controls playback speed: fast for routine activity, slow while an important message is in flight, and almost still
 * while the learner reads an event.
 */
import { classifyMessage } from './guides/guide.ts';
import type { LabMoment } from './moment.ts';
import type { LabEvent } from './narration/lab-event.ts';

/** How long a message takes to travel on screen, in real time, whatever the protocol's time unit is. */
const ROUTINE_MESSAGE_MS = 130;
const IMPORTANT_MESSAGE_MS = 600;
const MESSAGE_WHILE_READING_MS = 3_000;
/** When timers set the pace, the longest timer takes as long to play as this many messages. */
const MESSAGES_PER_TIMER = 30;
/** Keeps time passing in a run with neither delays nor timers. */
const MIN_LATENCY = 0.001;

/** Returns how many units of virtual time should pass per real millisecond. */
export function computePlaybackRate({ setUp, world }: LabMoment, isReading: boolean): number {
  const [minLatency, maxLatency] = setUp.timed.link.latency;
  // Messages that are waiting for a paused node don't move, so they mustn't slow the run down.
  const hasImportantMessage = world.network.some(
    (packet) => world.nodes[packet.to]?.status === 'up' && classifyMessage(setUp, world, packet) !== 'routine',
  );
  const playingMs = hasImportantMessage ? IMPORTANT_MESSAGE_MS : ROUTINE_MESSAGE_MS;
  const messageMs = isReading ? MESSAGE_WHILE_READING_MS : playingMs;
  // On a network without delay, the timers set the pace.
  const timerDurations = world.nodes.flatMap((node) => node.timers.map((armed) => armed.most));
  const timerBasedLatency = maxLatency === 0 ? Math.max(0, ...timerDurations) / MESSAGES_PER_TIMER : 0;
  return Math.max(MIN_LATENCY, (minLatency + maxLatency) / 2, timerBasedLatency) / messageMs;
}

/** Estimates how long the learner needs to read an event: 600 ms, plus 25 ms per character. */
export const estimateEventReadingMs = (event: LabEvent | null | undefined): number =>
  event ? 600 + 25 * event.text.length : 0;
