import type { TwoVersions } from '#simulation/protocols/two-versions/protocol.ts';
import {
  describeLateReply,
  markRecurring,
  markRoutine,
  type ProtocolNarration,
} from '#simulation/narration/move-narration.ts';

/**
 * Narrates two versions of a service that each read an order from a database and write it back. Only the newer version
 * knows the order's `note` field.
 */
export const twoVersionsNarration: ProtocolNarration<TwoVersions> = {
  message: (step, message) => {
    const { name, senderName, stateBefore, stateAfter, sentMessages, clientResponse } = step;
    if (message.kind === 'read') {
      return markRoutine(`${name} sends ${senderName} the whole order, as of revision ${stateAfter.durable.revision}`);
    }
    if (message.kind === 'write') {
      if (stateAfter.durable === stateBefore.durable) {
        return markRecurring(
          `${name} rejects ${senderName}’s write, because the order has changed since revision ${message.revision}`,
        );
      }
      const storeClause = `${name} stores ${senderName}’s order as revision ${stateAfter.durable.revision}`;
      if (stateBefore.durable.order.note !== undefined && message.order.note === undefined) {
        return `${storeClause} and loses the note, because a write replaces the whole document`;
      }
      return message.revision === stateBefore.durable.revision
        ? `${storeClause}, because nobody else has changed it meanwhile`
        : `${storeClause}, although someone else has changed it meanwhile`;
    }
    // The remaining messages are the database's replies to a service.
    if (clientResponse !== undefined) return `${name} reports “saved”, because ${senderName} has the change`;
    const [nextRequest] = sentMessages;
    if (nextRequest === undefined) return describeLateReply(step);
    if (message.kind !== 'order' || nextRequest.kind !== 'write') {
      return markRoutine(`${name} reads the order again, because its write was rejected`);
    }
    return message.order.note !== undefined && nextRequest.order.note === undefined
      ? `${name} writes the order back without the note, because it doesn’t know that field`
      : markRoutine(`${name} makes its change and writes the whole order back`);
  },
};
