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
    const { name, senderName, stateBefore, stateAfter, clientResponse } = step;
    switch (message.kind) {
      case 'Acquire':
        return describeLockRequest(step);
      case 'Release':
        return stateBefore.durable.lease !== null && stateAfter.durable.lease === null
          ? `${name} frees the lock, because ${senderName} has released it`
          : describeIgnoredMessage(step, 'that lease has already ended');
      case 'Write':
        return describeWriteRequest(step, message.value, message.token);
      case 'Granted':
        if (stateAfter.volatile === stateBefore.volatile) return describeLateReply(step);
        return stateAfter.clock < stateAfter.volatile.ends
          ? `${name} believes it holds the lock until its clock shows ${stateAfter.volatile.ends}, because it got the lease with token ${message.token}`
          : `${name} can’t use the lease with token ${message.token}, because its own clock says the lease has expired`;
      default:
        // `Written` or `Refused`: the store's reply to a client's write.
        if (clientResponse === undefined) return describeLateReply(step);
        return `${name} releases the lock, because ${senderName} ${clientResponse === 'written' ? 'accepted' : 'rejected'} its write`;
    }
  },
  timer: ({ name, stateBefore, stateAfter }, timer) => {
    if (timer !== 'check') return null;
    return stateAfter.volatile.phase === 'writing'
      ? `${name} decides to write, because its clock shows ${stateAfter.clock} and its lease lasts until ${stateBefore.volatile.ends}`
      : `${name} asks for the lock again, because its clock shows its lease has expired`;
  },
};

/** Describes the lock service handling an `Acquire`. Times are on the service's clock. */
function describeLockRequest({
  name,
  names,
  senderName,
  stateBefore,
  stateAfter,
  sentMessages,
}: NodeMove<LeaseLock>): MoveNarration {
  const { lease, token } = stateBefore.durable;
  if (lease && sentMessages.length === 0) {
    return markRoutine(
      `${name} makes ${senderName} wait, because ${names[lease.client]}’s lease lasts until ${lease.ends}`,
    );
  }
  if (stateAfter.durable.token === token) {
    return markRoutine(`${name} extends ${senderName}’s lease, because it’s a duplicate request`);
  }
  const reason = lease ? `by its clock ${names[lease.client]}’s lease has expired` : 'the lock is free';
  return `${name} grants the lock to ${senderName} with token ${stateAfter.durable.token}, because ${reason}`;
}

/** Describes the store handling a `Write`. */
function describeWriteRequest(step: NodeMove<LeaseLock>, value: string, token: number): MoveNarration {
  const { name, senderName, stateBefore, sentMessages, broken, options } = step;
  const writeText = `${senderName}’s write of ${value} with token ${token}`;
  const { highest: highestToken } = stateBefore.durable;
  if (sentMessages[0]?.kind === 'Refused') {
    return markRecurring(`${name} rejects ${writeText}, because it has seen a higher token`);
  }
  if (broken === 'noFencingToken' || options['comparesTokens'] === false) {
    return markRecurring(
      `${name} accepts ${senderName}’s write of ${value}, because it doesn’t check who holds the lock`,
    );
  }
  const reason = token < highestToken ? `it has forgotten token ${highestToken}` : 'it hasn’t seen a higher token';
  return markRecurring(`${name} accepts ${writeText}, because ${reason}`);
}
