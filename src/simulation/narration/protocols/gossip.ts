import type { Gossip } from '#simulation/protocols/gossip/protocol.ts';
import { describeIgnoredMessage, markRoutine, type ProtocolNarration } from '#simulation/narration/move-narration.ts';

/**
 * Narrates gossip. In its state, `knows` is true once a node has heard the rumour, and `tells` is true while it's
 * spreading the rumour.
 */
export const gossipNarration: ProtocolNarration<Gossip> = {
  message: (step, { kind }) => {
    const { name, senderName, stateBefore } = step;
    if (kind === 'known') {
      return stateBefore.volatile.tells
        ? `${name} stops spreading the rumour, because ${senderName} already knew it`
        : describeIgnoredMessage(step, 'it has already stopped spreading the rumour');
    }
    return stateBefore.durable.knows
      ? markRoutine(`${name} learns nothing from ${senderName}, because it already knows the rumour`)
      : `${name} hears the rumour from ${senderName}, so it starts spreading it too`;
  },
  timer: ({ sentence }) => markRoutine(sentence),
};
