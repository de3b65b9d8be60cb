import {
  formatWriteTimestamp,
  type LastWriterWins,
  type TimestampedValue,
} from '#simulation/protocols/last-writer-wins/protocol.ts';
import { describeIgnoredMessage, markRecurring, type ProtocolNarration } from '#simulation/narration/move-narration.ts';

export const lastWriterWinsNarration: ProtocolNarration<LastWriterWins> = {
  message: (step, { register: theirs }) => {
    const { name, sender, was, is } = step;
    const own = was.durable.register;
    if (own === null) return `${name} stores ${sender}’s ${theirs.value}, because it has no value yet`;
    if (own.stamp.every((part, at) => part === theirs.stamp[at]))
      return describeIgnoredMessage(step, 'it already has that write');
    return is.durable.register === own
      ? markRecurring(`${name} keeps ${own.value} and drops ${theirs.value}, because ${whyWins(own, theirs)}`)
      : `${name} replaces ${own.value} with ${theirs.value}, because ${whyWins(theirs, own)}`;
  },
  request: ({ name, sentence, was, is, response }) => {
    const { register } = is.durable;
    if (response?.kind === 'read') return `${sentence}, and gets ${response.value ?? 'nothing'}`;
    if (register === null) return null;
    return register === was.durable.register
      ? `${sentence}, but ${name} keeps ${register.value}, because its clock doesn’t stamp the new write later than ${formatWriteTimestamp(register.stamp)}`
      : `${sentence}, and ${name} stores it with timestamp ${formatWriteTimestamp(register.stamp)}`;
  },
};

function whyWins({ stamp }: TimestampedValue, { stamp: loser }: TimestampedValue): string {
  return stamp[0] === loser[0] && stamp[1] === loser[1]
    ? `both have timestamp ${formatWriteTimestamp(stamp)}, and ties go to the writer whose name sorts last`
    : `timestamp ${formatWriteTimestamp(stamp)} is later than ${formatWriteTimestamp(loser)}`;
}
