import type { Outbox } from '#simulation/protocols/outbox/protocol.ts';
import { describeLateReply, type ProtocolNarration } from '#simulation/narration/move-narration.ts';

export const outboxNarration: ProtocolNarration<Outbox> = {
  message: (step, message) => {
    const { name, senderName, stateBefore, stateAfter } = step;
    switch (message.kind) {
      case 'publish':
        return stateBefore.durable.events.includes(message.order)
          ? `${name} stores the event for ${message.order} again, because it doesn’t check for duplicates`
          : `${name} stores the event for ${message.order}, so it can deliver it to the warehouse`;
      case 'stored':
        return [...stateBefore.durable.outbox, ...stateBefore.volatile.unpublished].includes(message.order)
          ? `${name} forgets the event for ${message.order}, because ${senderName} has stored it`
          : describeLateReply(step);
      case 'deliver':
        if (!stateBefore.durable.packed.includes(message.order)) {
          return `${name} packs ${message.order}, because this order is new to it`;
        }
        return stateAfter.durable === stateBefore.durable
          ? `${name} doesn’t pack ${message.order} again, because it recognises the order`
          : `${name} packs ${message.order} again, because it doesn’t check for duplicates`;
      case 'done':
        // `place` is the event's zero-based index in the queue.
        return stateAfter.durable === stateBefore.durable
          ? describeLateReply(step)
          : `${name} is done with event ${message.place + 1}, because ${senderName} acknowledges it`;
    }
  },
  request: ({ name, sentence, stateBefore, stateAfter }) => {
    // Three cases: the correct outbox, then `publishesBeforeCommit`, then `publishesFromMemory`.
    if (stateAfter.durable.outbox.length > stateBefore.durable.outbox.length) {
      return `${sentence}, so ${name} stores the order and its event in one transaction`;
    }
    return stateAfter.durable === stateBefore.durable
      ? `${sentence}, and ${name} publishes the event before committing the order`
      : `${sentence}, so ${name} stores the order, but keeps its event only in memory`;
  },
  timer: ({ sentence }, timer) => (timer === 'commit' ? sentence : null),
};
