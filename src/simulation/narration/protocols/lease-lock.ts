import type { LeaseLock } from '#simulation/protocols/lease-lock/protocol.ts';
import {
  describeIgnoredMessage,
  describeLateReply,
  markRecurring,
  markRoutine,
  type NodeMove,
  type ProtocolNarration,
  type MoveNarration,
} from '#simulation/narration/move-narration.ts';

export const leaseLockNarration: ProtocolNarration<LeaseLock> = {
  message: (step, message) => {
    const { name, sender, was, is, response } = step;
    switch (message.kind) {
      case 'Acquire':
        return describeLockRequest(step);
      case 'Release':
        return was.durable.lease !== null && is.durable.lease === null
          ? `${name} frees the lock, because ${sender} has released it`
          : describeIgnoredMessage(step, 'that lease has already ended');
      case 'Write':
        return describeWriteRequest(step, message.value, message.token);
      case 'Granted':
        if (is.volatile === was.volatile) return describeLateReply(step);
        return is.clock < is.volatile.ends
          ? `${name} believes it holds the lock until its clock shows ${is.volatile.ends}, because it got the lease with token ${message.token}`
          : `${name} can’t use the lease with token ${message.token}, because its own clock says the lease has expired`;
      default:
        // `Written` or `Refused`: the store's reply to a client's write.
        if (response === undefined) return describeLateReply(step);
        return `${name} releases the lock, because ${sender} ${response === 'written' ? 'accepted' : 'rejected'} its write`;
    }
  },
  timer: ({ name, was, is }, timer) => {
    if (timer !== 'check') return null;
    return is.volatile.phase === 'writing'
      ? `${name} decides to write, because its clock shows ${is.clock} and its lease lasts until ${was.volatile.ends}`
      : `${name} asks for the lock again, because its clock shows its lease has expired`;
  },
};

/** Describes the lock service handling an `Acquire`. Times are on the service's clock. */
function describeLockRequest({ name, names, sender, was, is, sent }: NodeMove<LeaseLock>): MoveNarration {
  const { lease, token } = was.durable;
  if (lease && sent.length === 0) {
    return markRoutine(
      `${name} makes ${sender} wait, because ${names[lease.client]}’s lease lasts until ${lease.ends}`,
    );
  }
  if (is.durable.token === token) {
    return markRoutine(`${name} extends ${sender}’s lease, because it’s a duplicate request`);
  }
  const reason = lease ? `by its clock ${names[lease.client]}’s lease has expired` : 'the lock is free';
  return `${name} grants the lock to ${sender} with token ${is.durable.token}, because ${reason}`;
}

/** Describes the store handling a `Write`. */
function describeWriteRequest(step: NodeMove<LeaseLock>, value: string, token: number): MoveNarration {
  const { name, sender, was, sent, broken, options } = step;
  const writeText = `${sender}’s write of ${value} with token ${token}`;
  const { highest: highestToken } = was.durable;
  if (sent[0]?.kind === 'Refused') {
    return markRecurring(`${name} rejects ${writeText}, because it has seen a higher token`);
  }
  if (broken === 'noFencingToken' || options['comparesTokens'] === false) {
    return markRecurring(`${name} accepts ${sender}’s write of ${value}, because it doesn’t check who holds the lock`);
  }
  const reason = token < highestToken ? `it has forgotten token ${highestToken}` : 'it hasn’t seen a higher token';
  return markRecurring(`${name} accepts ${writeText}, because ${reason}`);
}
