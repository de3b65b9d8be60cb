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

export const zooKeeperNarration: ProtocolNarration<ZooKeeper> = {
  message: (step, message) => {
    const { name, from, sender, was, is, sent } = step;
    if (was.durable.expired.includes(from)) {
      return markRecurring(`${name} rejects ${sender}, because its session has ended`);
    }
    const isNews = is.volatile !== was.volatile;
    switch (message.kind) {
      case 'ping':
        return markRoutine(`${name} keeps ${sender}’s session open, because its ping arrived in time`);
      case 'create':
        return is.durable === was.durable
          ? markRoutine(`${name} doesn’t add another lock node, because ${sender} already has one`)
          : `${name} creates lock-${was.durable.next} for ${sender}, because that’s the next number in the queue`;
      case 'wait':
        return askedWhoIsFirst(step, message.sequence);
      case 'delete':
        return is.durable.locks.length < was.durable.locks.length
          ? `${name} deletes lock-${message.sequence} and ${wakes(step)}`
          : markRoutine(`${name} just acknowledges the deletion, because lock-${message.sequence} is already gone`);
      case 'created':
        return isNews
          ? markRoutine(
              `${name} asks whether its lock-${message.sequence} is first, because the lowest number holds the lock`,
            )
          : describeLateReply(step);
      case 'isFirst':
        if (isNews) {
          return `${name} believes it holds the lock, because ${sender} said that lock-${message.sequence} is first`;
        }
        return was.volatile.asking?.kind === 'wait' && !message.isFirst
          ? markRoutine(`${name} keeps waiting, because its lock-${message.sequence} wasn’t first`)
          : describeLateReply(step);
      case 'gone':
        return sent.length > 0
          ? `${name} wakes up and asks again whether it’s first, because lock-${message.sequence} is gone`
          : describeIgnoredMessage(step, 'it isn’t waiting for the lock');
      case 'deleted':
        return isNews ? `${name} is done, because ${sender} has deleted its lock node` : describeLateReply(step);
      case 'expired':
        return isNews
          ? `${name} gives up any claim to the lock, because it learns that its session has ended`
          : describeIgnoredMessage(step, 'it already knows');
    }
  },
  timer: (step) => {
    const { sentence, was, is } = step;
    const lost = was.durable.locks.find((lock) => !is.durable.locks.includes(lock));
    if (lost) return `${sentence}, deletes its lock-${lost.sequence} and ${wakes(step)}`;
    return is.durable.expired.length > was.durable.expired.length
      ? `${sentence}, because it has been silent for too long`
      : null;
  },
};

function askedWhoIsFirst(step: NodeMove<ZooKeeper>, sequence: number): MoveNarration {
  const { name, from, sender, is, sent, broken } = step;
  const [reply] = sent;
  if (reply?.kind !== 'isFirst') return describeIgnoredMessage(step, 'that lock node is gone');
  if (reply.isFirst) {
    return markRecurring(`${name} tells ${sender} that it’s first, because lock-${sequence} is the lowest number left`);
  }
  const watched = is.durable.watches.find(({ by }) => by === from)?.watched;
  const reason =
    broken === undefined
      ? `that’s the node just before its lock-${sequence}`
      : 'every waiting client watches the holder’s node';
  return markRecurring(`${name} makes ${sender} wait and watch lock-${watched}, because ${reason}`);
}

/** Whom a deletion wakes. */
function wakes({ names, was, is }: NodeMove<ZooKeeper>): string {
  const { locks, expired } = is.durable;
  const woken = was.durable.watches
    .filter(({ watched, by }) => !expired.includes(by) && !locks.some(({ sequence }) => sequence === watched))
    .map(({ by }) => names[by] ?? '');
  if (woken.length === 0) return 'wakes nobody, because nobody watches that node';
  return `wakes ${formatList(woken)}, because ${woken.length === 1 ? 'no other client watches' : 'they watch'} that node`;
}
