import type { Clocks } from '#simulation/protocols/clocks/protocol.ts';
import { compareTimestamps, formatClockTimestamp, type ClockKind } from '#simulation/protocols/clocks/timestamps.ts';
import type { NodeMove, ProtocolNarration } from '#simulation/narration/move-narration.ts';

const kindOf = ({ broken, options }: NodeMove<Clocks>): ClockKind =>
  broken === 'physicalClocks' ? 'physical' : ((options['kind'] as ClockKind | undefined) ?? 'lamport');

export const clocksNarration: ProtocolNarration<Clocks> = {
  message: (step, message) => {
    const { name, sender, is } = step;
    const kind = kindOf(step);
    const { stamp } = is.volatile;
    const stamps = `${name} stamps the arrival of ${sender}’s ${message.name} with ${formatClockTimestamp(kind, stamp)}`;
    const theirs = `the message’s ${formatClockTimestamp(kind, message.stamp)}`;
    if (kind === 'physical') return `${stamps}, because it reads its own clock and ignores ${theirs}`;
    return compareTimestamps(kind, stamp, message.stamp) === 'after'
      ? `${stamps}, so it comes after ${theirs} and after its own events`
      : `${stamps}, because it doesn’t move its clock past ${theirs}`;
  },
  request: (step) => `${step.sentence}, with timestamp ${formatClockTimestamp(kindOf(step), step.is.volatile.stamp)}`,
};
