import type { EtcdLease } from '#simulation/protocols/etcd-lease/protocol.ts';
import {
  describeIgnoredMessage,
  describeLateReply,
  markRecurring,
  markRoutine,
  type ProtocolNarration,
} from '#simulation/narration/move-narration.ts';

/**
 * Narrates the etcd lock. A lock is identified by the revision at which it was created, and `results` lists the lock
 * revision of each stored result.
 */
export const etcdLeaseNarration: ProtocolNarration<EtcdLease> = {
  message: (step, message) => {
    const { name, names, from, senderName, stateBefore, stateAfter, clientResponse, broken } = step;
    const { lock, results } = stateBefore.durable;
    switch (message.kind) {
      case 'lock':
        if (!lock) {
          return `${name} gives the lock to ${senderName} at revision ${stateAfter.durable.revision}, because nobody holds it`;
        }
        return markRoutine(
          lock.owner === from
            ? `${name} confirms the lock again, because ${senderName} already holds it`
            : `${name} makes ${senderName} wait, because ${names[lock.owner]} holds the lock`,
        );
      case 'keep-alive':
        return lock?.revision === message.revision
          ? markRoutine(`${name} renews ${senderName}’s lease, because the keep-alive arrived in time`)
          : describeIgnoredMessage(step, 'that lock is gone');
      case 'write':
        if (results.includes(message.revision)) {
          return markRoutine(`${name} just acknowledges ${senderName}’s result, because it’s already stored`);
        }
        if (stateAfter.durable.results === results) {
          return markRecurring(
            `${name} rejects ${senderName}’s result, because the lock is no longer at revision ${message.revision}`,
          );
        }
        // The only rule that can be disabled is the write's check of the lock's revision.
        if (broken !== undefined) {
          return `${name} stores ${senderName}’s result, because the write doesn’t check who holds the lock`;
        }
        return `${name} stores ${senderName}’s result and frees the lock, because the lock is still at revision ${message.revision}`;
      case 'locked':
        return stateAfter.volatile === stateBefore.volatile
          ? describeLateReply(step)
          : `${name} starts work, because ${senderName} granted it the lock at revision ${message.revision}`;
      case 'wrote':
        if (clientResponse === undefined) return describeLateReply(step);
        return message.succeeded
          ? `${name} is done, because ${senderName} has stored its result`
          : `${name} learns it has lost the lock, because ${senderName} rejected its result`;
    }
  },
  timer: ({ name, names, stateBefore }, timer) => {
    const { lock } = stateBefore.durable;
    return timer === 'ttl' && lock
      ? `${name} deletes ${names[lock.owner]}’s lock without telling it, because its lease has expired`
      : null;
  },
};
