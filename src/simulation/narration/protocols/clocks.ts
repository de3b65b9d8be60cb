import type { Clocks } from '#simulation/protocols/clocks/protocol.ts';
import { compareTimestamps, formatClockTimestamp, type ClockKind } from '#simulation/protocols/clocks/timestamps.ts';
import type { NodeMove, ProtocolNarration } from '#simulation/narration/move-narration.ts';

/** Must pick the same kind of clock as the example in `protocols/clocks/entry.ts`. */
const getClockKind = ({ broken, options }: NodeMove<Clocks>): ClockKind =>
  broken === 'physicalClocks' ? 'physical' : ((options['kind'] as ClockKind | undefined) ?? 'lamport');

export const clocksNarration: ProtocolNarration<Clocks> = {
  message: (step, message) => {
    const { name, senderName, stateAfter } = step;
    const kind = getClockKind(step);
    const { stamp } = stateAfter.volatile;
    const arrivalClause = `${name} stamps the arrival of ${senderName}’s ${message.name} with ${formatClockTimestamp(kind, stamp)}`;
    const messageStampText = `the message’s ${formatClockTimestamp(kind, message.stamp)}`;
    if (kind === 'physical') return `${arrivalClause}, because it reads its own clock and ignores ${messageStampText}`;
    return compareTimestamps(kind, stamp, message.stamp) === 'after'
      ? `${arrivalClause}, so it comes after ${messageStampText} and after its own events`
      : `${arrivalClause}, because it doesn’t move its clock past ${messageStampText}`;
  },
  request: (step) =>
    `${step.sentence}, with timestamp ${formatClockTimestamp(getClockKind(step), step.stateAfter.volatile.stamp)}`,
};
