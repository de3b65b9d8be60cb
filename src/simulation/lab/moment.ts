/** One moment of a run, and what moves at that moment: the messages on their way and the timers that run down. */
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { Packet, World } from '#simulation/simulator/world.ts';
import { resolveProtocolOptions } from './assessment.ts';
import { classifyMessage, type MessageDisplayKind } from './guides/guide.ts';
import type { StartedRun } from './start-run.ts';

export interface LabMoment extends StartedRun {
  /** The position among the kept happenings of the last one so far. -1 is before the first. */
  readonly cursor: number;
  readonly world: World<AnyProtocol>;
  /** Virtual time, which may be later than that of the last happening. */
  readonly at: number;
}

/** `looked` is `null` for the latest moment. */
export function getLabMoment({ setUp, run }: StartedRun, looked: number | null, at?: number): LabMoment {
  if (looked === null) return { setUp, run, cursor: run.history().length - 1, world: run.world(), at: run.now() };
  const happening = run.history()[looked];
  return {
    setUp,
    run,
    cursor: looked,
    world: happening?.world ?? run.worldBeforeHistory(),
    at: at ?? happening?.at ?? 0,
  };
}

export interface InFlightMessage {
  readonly packet: Packet<AnyProtocol>;
  readonly kind: MessageDisplayKind;
  /** How much of its way it has come, from 0 to 1. */
  readonly progress: number;
}

export const listInFlightMessages = ({ setUp, run, world, at }: LabMoment): readonly InFlightMessage[] =>
  world.network.map((packet) => {
    const [sent, arrives] = run.getTimeSpan(packet) ?? [at, at];
    const way = arrives > sent ? share((at - sent) / (arrives - sent)) : 1;
    return { packet, kind: classifyMessage(setUp, world, packet), progress: way };
  });

export interface Countdown {
  readonly name: string;
  /** How much time is left. */
  readonly left: number;
  /** The same as a share of the longest that it can be, so a timer that was set to less by chance starts below 1. */
  readonly share: number;
}

/** The deadline of a node, or else its longest timer, because short timers only repeat or poll. */
export function getNodeCountdown({ setUp, run, world, at }: LabMoment, self: NodeId): Countdown | null {
  const { config, guide, entry, settings, timed } = setUp;
  const node = world.nodes[self];
  if (node === undefined || node.status === 'down') return null;
  const deadline = guide.deadline?.(node, resolveProtocolOptions(entry, settings));
  if (deadline) {
    const left = Math.max(0, deadline.left) / (timed.clockRates?.[self] ?? 1);
    return { name: deadline.name, left, share: share(deadline.left / deadline.of) };
  }
  const [first] = node.timers
    .map((armed) => ({ armed, span: run.getTimeSpan(armed) ?? [at, at] }))
    .toSorted((one, other) => other.armed.most - one.armed.most || one.span[1] - other.span[1]);
  if (first === undefined || first.armed.most === 0) return null;
  const left = Math.max(0, first.span[1] - at);
  const longest = first.armed.most / (timed.clockRates?.[self] ?? 1);
  return { name: config.protocol.labels.timer(first.armed.timer), left, share: share(left / longest) };
}

const share = (value: number): number => Math.max(0, Math.min(1, value));
