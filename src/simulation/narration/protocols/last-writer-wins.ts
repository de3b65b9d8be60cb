import {
  formatWriteTimestamp,
  type LastWriterWins,
  type TimestampedValue,
} from '#simulation/protocols/last-writer-wins/protocol.ts';
import { describeIgnoredMessage, markRecurring, type ProtocolNarration } from '#simulation/narration/move-narration.ts';

export const lastWriterWinsNarration: ProtocolNarration<LastWriterWins> = {
  message: (step, { register: incoming }) => {
    const { name, senderName, stateBefore, stateAfter } = step;
    const local = stateBefore.durable.register;
    if (local === null) return `${name} stores ${senderName}’s ${incoming.value}, because it has no value yet`;
    if (local.stamp.every((component, index) => component === incoming.stamp[index])) {
      return describeIgnoredMessage(step, 'it already has that write');
    }
    return stateAfter.durable.register === local
      ? markRecurring(
          `${name} keeps ${local.value} and drops ${incoming.value}, because ${explainWinner(local, incoming)}`,
        )
      : `${name} replaces ${local.value} with ${incoming.value}, because ${explainWinner(incoming, local)}`;
  },
  request: ({ name, sentence, stateBefore, stateAfter, clientResponse }) => {
    const { register } = stateAfter.durable;
    if (clientResponse?.kind === 'read') return `${sentence}, and gets ${clientResponse.value ?? 'nothing'}`;
    if (register === null) return null;
    return register === stateBefore.durable.register
      ? `${sentence}, but ${name} keeps ${register.value}, because its clock doesn’t stamp the new write later than ${formatWriteTimestamp(register.stamp)}`
      : `${sentence}, and ${name} stores it with timestamp ${formatWriteTimestamp(register.stamp)}`;
  },
};

/** Returns a clause that explains why the first value wins over the second. */
function explainWinner({ stamp: winningStamp }: TimestampedValue, { stamp: losingStamp }: TimestampedValue): string {
  // A timestamp is `[time, count, writer]`, so if the first two are equal, the writer breaks the tie.
  return winningStamp[0] === losingStamp[0] && winningStamp[1] === losingStamp[1]
    ? `both have timestamp ${formatWriteTimestamp(winningStamp)}, and ties go to the writer whose name sorts last`
    : `timestamp ${formatWriteTimestamp(winningStamp)} is later than ${formatWriteTimestamp(losingStamp)}`;
}
