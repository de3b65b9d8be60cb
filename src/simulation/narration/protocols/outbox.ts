import type { Outbox } from '#simulation/protocols/outbox/protocol.ts';
import { describeLateReply, type ProtocolNarration } from '#simulation/narration/move-narration.ts';

export const outboxNarration: ProtocolNarration<Outbox> = {
  message: (step, message) => {
    const { name, sender, was, is } = step;
    switch (message.kind) {
      case 'publish':
        return was.durable.events.includes(message.order)
          ? `${name} stores the event for ${message.order} again, because it doesn’t check for duplicates`
          : `${name} stores the event for ${message.order}, so it can deliver it to the warehouse`;
      case 'stored':
        return [...was.durable.outbox, ...was.volatile.unpublished].includes(message.order)
          ? `${name} forgets the event for ${message.order}, because ${sender} has stored it`
          : describeLateReply(step);
      case 'deliver':
        if (!was.durable.packed.includes(message.order)) {
          return `${name} packs ${message.order}, because this order is new to it`;
        }
        return is.durable === was.durable
          ? `${name} doesn’t pack ${message.order} again, because it recognises the order`
          : `${name} packs ${message.order} again, because it doesn’t check for duplicates`;
      case 'done':
        // `place` is the event's zero-based index in the queue.
        return is.durable === was.durable
          ? describeLateReply(step)
          : `${name} is done with event ${message.place + 1}, because ${sender} acknowledges it`;
    }
  },
  request: ({ name, sentence, was, is }) => {
    // Three cases: the correct outbox, then `publishesBeforeCommit`, then `publishesFromMemory`.
    if (is.durable.outbox.length > was.durable.outbox.length) {
      return `${sentence}, so ${name} stores the order and its event in one transaction`;
    }
    return is.durable === was.durable
      ? `${sentence}, and ${name} publishes the event before committing the order`
      : `${sentence}, so ${name} stores the order, but keeps its event only in memory`;
  },
  timer: ({ sentence }, timer) => (timer === 'commit' ? sentence : null),
};
