import type { RequestResponse } from '#simulation/protocols/request-response/protocol.ts';
import { describeLateReply, markRecurring, type ProtocolNarration } from '#simulation/narration/move-narration.ts';

/**
 * Narrates a customer's payment to a shop (node 0). `key` is the payment's idempotency key, and `calling` is the
 * payment that the customer is waiting on.
 */
export const requestResponseNarration: ProtocolNarration<RequestResponse> = {
  message: (step, message) => {
    const { name, senderName, stateBefore, stateAfter, sentMessages, clientResponse } = step;
    if (message.kind !== 'pay') {
      if (clientResponse === undefined) return describeLateReply(step);
      return clientResponse === 'charged'
        ? `${name} stops waiting, because ${senderName} confirms the charge`
        : `${name} gives up, because ${senderName} rejects the request as too old`;
    }
    const attemptText = `try ${message.attempt}`;
    if (sentMessages[0]?.kind === 'tooOld') {
      return `${name} rejects ${attemptText}, because it has deleted keys that old and can’t tell whether it already charged`;
    }
    if (stateAfter.durable.charges.length === stateBefore.durable.charges.length) {
      return `${name} doesn’t charge again for ${attemptText}, because it recognises the payment by its key`;
    }
    if (!stateBefore.durable.charges.some(({ operation }) => operation === message.operation)) {
      return `${name} charges ${message.amount} for ${attemptText}, because this payment is new to it`;
    }
    const reason = message.key === null ? 'nothing shows that it’s the same payment' : 'it has no record of this key';
    return `${name} charges ${message.amount} again for ${attemptText}, because ${reason}`;
  },
  timer: ({ name, names, stateAfter, clientResponse }, timer) => {
    if (clientResponse === 'unknown') {
      return `${name} gives up, because no reply arrived, and can’t know whether ${names[0]} has charged`;
    }
    const { calling } = stateAfter.volatile;
    if (timer !== 'retry' || calling === null) return null;
    return markRecurring(`${name} sends try ${calling.attempt}, because no reply arrived in time`);
  },
};
