import { formatList } from '#base/format-list.ts';
import type { ZooKeeper } from '#simulation/protocols/zookeeper/protocol.ts';
import {
  describeIgnoredMessage,
  describeLateReply,
  markRecurring,
  markRoutine,
  type NodeMove,
  type ProtocolNarration,
  type MoveNarration,
} from '#simulation/narration/move-narration.ts';

/**
 * Narrates ZooKeeper's lock recipe. Each client creates a lock node with the next sequence number, and the lowest
 * number holds the lock. `expired` lists the clients whose sessions have ended.
 */
export const zooKeeperNarration: ProtocolNarration<ZooKeeper> = {
  message: (step, message) => {
    const { name, from, senderName, stateBefore, stateAfter, sentMessages } = step;
    if (stateBefore.durable.expired.includes(from)) {
      return markRecurring(`${name} rejects ${senderName}, because its session has ended`);
    }
    const hasStateChanged = stateAfter.volatile !== stateBefore.volatile;
    switch (message.kind) {
      case 'ping':
        return markRoutine(`${name} keeps ${senderName}’s session open, because its ping arrived in time`);
      case 'create':
        return stateAfter.durable === stateBefore.durable
          ? markRoutine(`${name} doesn’t add another lock node, because ${senderName} already has one`)
          : `${name} creates lock-${stateBefore.durable.next} for ${senderName}, because that’s the next number in the queue`;
      case 'wait':
        return describeQueueCheck(step, message.sequence);
      case 'delete':
        return stateAfter.durable.locks.length < stateBefore.durable.locks.length
          ? `${name} deletes lock-${message.sequence} and ${describeWakeUps(step)}`
          : markRoutine(`${name} just acknowledges the deletion, because lock-${message.sequence} is already gone`);
      // The messages above arrive at the server, and the rest arrive at a client.
      case 'created':
        return hasStateChanged
          ? markRoutine(
              `${name} asks whether its lock-${message.sequence} is first, because the lowest number holds the lock`,
            )
          : describeLateReply(step);
      case 'isFirst':
        if (hasStateChanged) {
          return `${name} believes it holds the lock, because ${senderName} said that lock-${message.sequence} is first`;
        }
        return stateBefore.volatile.asking?.kind === 'wait' && !message.isFirst
          ? markRoutine(`${name} keeps waiting, because its lock-${message.sequence} wasn’t first`)
          : describeLateReply(step);
      case 'gone':
        return sentMessages.length > 0
          ? `${name} wakes up and asks again whether it’s first, because lock-${message.sequence} is gone`
          : describeIgnoredMessage(step, 'it isn’t waiting for the lock');
      case 'deleted':
        return hasStateChanged
          ? `${name} is done, because ${senderName} has deleted its lock node`
          : describeLateReply(step);
      case 'expired':
        return hasStateChanged
          ? `${name} gives up any claim to the lock, because it learns that its session has ended`
          : describeIgnoredMessage(step, 'it already knows');
    }
  },
  timer: (step) => {
    const { sentence, stateBefore, stateAfter } = step;
    const deletedLock = stateBefore.durable.locks.find((lock) => !stateAfter.durable.locks.includes(lock));
    if (deletedLock) return `${sentence}, deletes its lock-${deletedLock.sequence} and ${describeWakeUps(step)}`;
    return stateAfter.durable.expired.length > stateBefore.durable.expired.length
      ? `${sentence}, because it has been silent for too long`
      : null;
  },
};

/** Describes the server's reply to a client that asks whether its lock node is first in the queue. */
function describeQueueCheck(step: NodeMove<ZooKeeper>, sequence: number): MoveNarration {
  const { name, from, senderName, stateAfter, sentMessages, broken } = step;
  const [reply] = sentMessages;
  if (reply?.kind !== 'isFirst') return describeIgnoredMessage(step, 'that lock node is gone');
  if (reply.isFirst) {
    return markRecurring(
      `${name} tells ${senderName} that it’s first, because lock-${sequence} is the lowest number left`,
    );
  }
  const watchedSequence = stateAfter.durable.watches.find(({ by }) => by === from)?.watched;
  const reason =
    broken === undefined
      ? `that’s the node just before its lock-${sequence}`
      : 'every waiting client watches the holder’s node';
  return markRecurring(`${name} makes ${senderName} wait and watch lock-${watchedSequence}, because ${reason}`);
}

/**
 * Describes which clients are woken when a lock node is deleted. In a watch, `by` is the client and `watched` is the
 * lock node's sequence number.
 */
function describeWakeUps({ names, stateBefore, stateAfter }: NodeMove<ZooKeeper>): string {
  const { locks, expired } = stateAfter.durable;
  const wokenNames = stateBefore.durable.watches
    .filter(({ watched, by }) => !expired.includes(by) && !locks.some(({ sequence }) => sequence === watched))
    .map(({ by }) => names[by] ?? '');
  if (wokenNames.length === 0) return 'wakes nobody, because nobody watches that node';
  return `wakes ${formatList(wokenNames)}, because ${wokenNames.length === 1 ? 'no other client watches' : 'they watch'} that node`;
}
