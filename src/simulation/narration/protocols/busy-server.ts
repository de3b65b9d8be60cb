import { formatCount } from '#base/plural.ts';
import type { BusyServer } from '#simulation/protocols/busy-server/protocol.ts';
import { markRecurring, type ProtocolNarration } from '#simulation/narration/move-narration.ts';

/**
 * Narrates the busy server. In its state, `working` is the request that the shop is processing, and `calling` is the
 * attempt that a customer is waiting on.
 */
export const busyServerNarration: ProtocolNarration<BusyServer> = {
  message: ({ name, names, senderName, messageNoun, stateBefore, clientResponse }, { kind, attempt }) => {
    if (kind === 'answer') {
      return clientResponse
        ? `${name} is served, because the reply to try ${attempt} arrived in time`
        : `${name} ignores ${messageNoun}, because it arrived too late`;
    }
    const { working } = stateBefore.volatile;
    return working
      ? `${name} queues ${senderName}’s try ${attempt}, because it’s still busy with ${names[working.customer]}`
      : `${name} starts on ${senderName}’s try ${attempt} immediately, because it’s idle`;
  },
  timer: ({ name, names, stateBefore, stateAfter, clientResponse }, timer) => {
    const { calling, working, queue } = stateAfter.volatile;
    // `patience` is a customer's timeout. The other timer fires when the shop finishes a request.
    if (timer === 'patience') {
      if (clientResponse) return `${name} gives up, because every attempt timed out`;
      return calling && markRecurring(`${name} sends try ${calling.attempt}, because no reply arrived in time`);
    }
    // Each request that left the queue was either started (at most one) or skipped.
    const skippedCount = stateBefore.volatile.queue.length - queue.length - (working ? 1 : 0);
    const skipClause = skippedCount > 0 ? `, skips ${formatCount(skippedCount, 'expired request')},` : '';
    const nextAction = working
      ? `starts on ${names[working.customer]}’s try ${working.attempt}`
      : 'has nothing left to do';
    return `${name} replies to ${names[stateBefore.volatile.working?.customer ?? 0]}${skipClause} and ${nextAction}`;
  },
};
