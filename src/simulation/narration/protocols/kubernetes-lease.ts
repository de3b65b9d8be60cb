import type { LeaseElection } from '#simulation/protocols/kubernetes-lease/protocol.ts';
import {
  describeIgnoredMessage,
  markRecurring,
  markRoutine,
  type ProtocolNarration,
} from '#simulation/narration/move-narration.ts';

export const leaseElectionNarration: ProtocolNarration<LeaseElection> = {
  message: (step, message) => {
    const { name, names, from, senderName, stateBefore, stateAfter } = step;
    if (message.kind === 'get') return markRoutine(`${name} tells ${senderName} who holds the Lease`);
    if (message.kind === 'put') {
      const lease = stateBefore.durable.store?.objects[0];
      if (stateAfter.durable.store === stateBefore.durable.store) {
        return markRecurring(
          `${name} rejects ${senderName}’s update, because the Lease has changed since version ${message.version}`,
        );
      }
      if (lease?.value.holder === from) {
        return markRoutine(`${name} renews the Lease, because ${senderName} still holds it`);
      }
      const reason = lease?.version === message.version ? 'because it hasn’t changed' : 'although it has changed';
      return `${name} gives the Lease to ${senderName}, ${reason} since ${senderName} read it`;
    }
    // The remaining messages are the API server's replies, which give a candidate the current Lease.
    if (stateAfter.volatile === stateBefore.volatile) {
      return describeIgnoredMessage(step, 'it has already seen that version');
    }
    // `leads` is the Lease transition that made this candidate the leader, or `null` if it isn't the leader.
    if (stateBefore.volatile.leads === null && stateAfter.volatile.leads !== null) {
      return `${name} becomes leader, because the Lease now has its name`;
    }
    const holder = stateAfter.volatile.observed?.record.holder ?? null;
    return markRoutine(
      `${name} sees a new version of the Lease, which ${holder === null ? 'nobody' : names[holder]} holds`,
    );
  },
  timer: ({ sentence }, timer) => {
    if (timer === 'expired') return `${sentence}, because it has seen no change for the Lease’s whole duration`;
    return timer === 'deadline' ? sentence : null;
  },
};
