import { stampText, type LastWriterWins, type Stamped } from '#simulation/protocols/last-writer-wins/protocol.ts';
import { ignores, recurring, type ProtocolWords } from '#simulation/narration/move-narration.ts';

export const lastWriterWinsWords: ProtocolWords<LastWriterWins> = {
  message: (step, { register: theirs }) => {
    const { name, sender, was, is } = step;
    const own = was.durable.register;
    if (own === null) return `${name} stores ${sender}’s ${theirs.value}, because it has no value yet`;
    if (own.stamp.every((part, at) => part === theirs.stamp[at])) return ignores(step, 'it already has that write');
    return is.durable.register === own
      ? recurring(`${name} keeps ${own.value} and drops ${theirs.value}, because ${whyWins(own, theirs)}`)
      : `${name} replaces ${own.value} with ${theirs.value}, because ${whyWins(theirs, own)}`;
  },
  request: ({ name, sentence, was, is, response }) => {
    const { register } = is.durable;
    if (response?.kind === 'read') return `${sentence}, and gets ${response.value ?? 'nothing'}`;
    if (register === null) return null;
    return register === was.durable.register
      ? `${sentence}, but ${name} keeps ${register.value}, because its clock doesn’t stamp the new write later than ${stampText(register.stamp)}`
      : `${sentence}, and ${name} stores it with timestamp ${stampText(register.stamp)}`;
  },
};

function whyWins({ stamp }: Stamped, { stamp: loser }: Stamped): string {
  return stamp[0] === loser[0] && stamp[1] === loser[1]
    ? `both have timestamp ${stampText(stamp)}, and ties go to the writer whose name sorts last`
    : `timestamp ${stampText(stamp)} is later than ${stampText(loser)}`;
}
