import type { LeaseElection } from '#simulation/protocols/kubernetes-lease/protocol.ts';
import { ignores, recurring, routine, type ProtocolWords } from '#simulation/narration/move-narration.ts';

export const leaseElectionWords: ProtocolWords<LeaseElection> = {
  message: (step, message) => {
    const { name, names, from, sender, was, is } = step;
    if (message.kind === 'get') return routine(`${name} tells ${sender} who holds the Lease`);
    if (message.kind === 'put') {
      const lease = was.durable.store?.objects[0];
      if (is.durable.store === was.durable.store) {
        return recurring(
          `${name} rejects ${sender}’s update, because the Lease has changed since version ${message.version}`,
        );
      }
      if (lease?.value.holder === from) return routine(`${name} renews the Lease, because ${sender} still holds it`);
      const reason = lease?.version === message.version ? 'because it hasn’t changed' : 'although it has changed';
      return `${name} gives the Lease to ${sender}, ${reason} since ${sender} read it`;
    }
    if (is.volatile === was.volatile) return ignores(step, 'it has already seen that version');
    if (was.volatile.leads === null && is.volatile.leads !== null) {
      return `${name} becomes leader, because the Lease now has its name`;
    }
    const holder = is.volatile.observed?.record.holder ?? null;
    return routine(
      `${name} sees a new version of the Lease, which ${holder === null ? 'nobody' : names[holder]} holds`,
    );
  },
  timer: ({ sentence }, timer) => {
    if (timer === 'expired') return `${sentence}, because it has seen no change for the Lease’s whole duration`;
    return timer === 'deadline' ? sentence : null;
  },
};
