import type { Gossip } from '#simulation/protocols/gossip/protocol.ts';
import { ignores, routine, type ProtocolWords } from '#simulation/narration/move-narration.ts';

export const gossipWords: ProtocolWords<Gossip> = {
  message: (step, { kind }) => {
    const { name, sender, was } = step;
    if (kind === 'known') {
      return was.volatile.tells
        ? `${name} stops spreading the rumour, because ${sender} already knew it`
        : ignores(step, 'it has already stopped spreading the rumour');
    }
    return was.durable.knows
      ? routine(`${name} learns nothing from ${sender}, because it already knows the rumour`)
      : `${name} hears the rumour from ${sender}, so it starts spreading it too`;
  },
  timer: ({ sentence }) => routine(sentence),
};
