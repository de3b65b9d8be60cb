/** A snapshot of one moment in a run, including the progress of in-flight messages and running timers. */
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { Packet, World } from '#simulation/simulator/world.ts';
import { resolveProtocolOptions } from './assessment.ts';
import { classifyMessage, type MessageDisplayKind } from './guides/guide.ts';
import type { StartedRun } from './start-run.ts';

export interface LabMoment extends StartedRun {
  /** The index in `run.history()` of the last move made by this moment, or -1 if it's before the first entry. */
  readonly cursor: number;
  readonly world: World<AnyProtocol>;
  /** The virtual time, which may be later than the time of the last move. */
  readonly at: number;
}

/**
 * Returns the moment at `historyIndex`, or the latest moment if that's `null`. `time` overrides a history entry's time,
 * for a moment between two moves.
 */
export function getLabMoment({ setUp, run }: StartedRun, historyIndex: number | null, time?: number): LabMoment {
  if (historyIndex === null) return { setUp, run, cursor: run.history().length - 1, world: run.world(), at: run.now() };
  const { world, at } = run.getStateAt(historyIndex);
  return { setUp, run, cursor: historyIndex, world, at: time ?? at };
}

export interface InFlightMessage {
  readonly packet: Packet<AnyProtocol>;
  readonly kind: MessageDisplayKind;
  /** How far the message has travelled, from 0 to 1. */
  readonly progress: number;
}

export const listInFlightMessages = ({ setUp, run, world, at }: LabMoment): readonly InFlightMessage[] =>
  world.network.map((packet) => {
    const [sentAt, arrivesAt] = run.getTimeSpan(packet) ?? [at, at];
    const progress = arrivesAt > sentAt ? clampToUnit((at - sentAt) / (arrivesAt - sentAt)) : 1;
    return { packet, kind: classifyMessage(setUp, world, packet), progress };
  });

export interface Countdown {
  readonly name: string;
  /** How much virtual time is left. */
  readonly left: number;
  /** The time left as a fraction of the maximum duration, so a timer with a shorter random timeout starts below 1. */
  readonly fractionLeft: number;
}

/**
 * Returns the countdown to a node's deadline. If the guide gives none, it uses the node's longest timer, because short
 * timers only repeat or poll. Returns `null` if the node is down or has nothing to count down to.
 */
export function getNodeCountdown({ setUp, run, world, at }: LabMoment, self: NodeId): Countdown | null {
  const { config, guide, entry, settings, timed } = setUp;
  const node = world.nodes[self];
  if (node === undefined || node.status === 'down') return null;
  const deadline = guide.deadline?.(node, resolveProtocolOptions(entry, settings));
  if (deadline) {
    const left = Math.max(0, deadline.left) / (timed.clockRates?.[self] ?? 1);
    return { name: deadline.name, left, fractionLeft: clampToUnit(deadline.left / deadline.of) };
  }
  // `most` is a timer's maximum duration on the node's own clock. A tie goes to the timer that fires first.
  const [longestTimer] = node.timers
    .map((armed) => ({ armed, span: run.getTimeSpan(armed) ?? [at, at] }))
    .toSorted((a, b) => b.armed.most - a.armed.most || a.span[1] - b.span[1]);
  if (longestTimer === undefined || longestTimer.armed.most === 0) return null;
  const left = Math.max(0, longestTimer.span[1] - at);
  const maxDuration = longestTimer.armed.most / (timed.clockRates?.[self] ?? 1);
  return {
    name: config.protocol.labels.timer(longestTimer.armed.timer),
    left,
    fractionLeft: clampToUnit(left / maxDuration),
  };
}

const clampToUnit = (value: number): number => Math.max(0, Math.min(1, value));
