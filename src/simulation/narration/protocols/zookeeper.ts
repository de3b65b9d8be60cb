import { listed } from '#base/format-list.ts';
import type { ZooKeeper } from '#simulation/protocols/zookeeper/protocol.ts';
import {
  ignores,
  ignoresLateAnswer,
  recurring,
  routine,
  type NodeMove,
  type ProtocolWords,
  type Telling,
} from '#simulation/narration/move-narration.ts';

export const zooKeeperWords: ProtocolWords<ZooKeeper> = {
  message: (step, message) => {
    const { name, from, sender, was, is, sent } = step;
    if (was.durable.expired.includes(from)) {
      return recurring(`${name} rejects ${sender}, because its session has ended`);
    }
    const isNews = is.volatile !== was.volatile;
    switch (message.kind) {
      case 'ping':
        return routine(`${name} keeps ${sender}’s session open, because its ping arrived in time`);
      case 'create':
        return is.durable === was.durable
          ? routine(`${name} doesn’t add another lock node, because ${sender} already has one`)
          : `${name} creates lock-${was.durable.next} for ${sender}, because that’s the next number in the queue`;
      case 'wait':
        return askedWhoIsFirst(step, message.sequence);
      case 'delete':
        return is.durable.locks.length < was.durable.locks.length
          ? `${name} deletes lock-${message.sequence} and ${wakes(step)}`
          : routine(`${name} just acknowledges the deletion, because lock-${message.sequence} is already gone`);
      case 'created':
        return isNews
          ? routine(
              `${name} asks whether its lock-${message.sequence} is first, because the lowest number holds the lock`,
            )
          : ignoresLateAnswer(step);
      case 'isFirst':
        if (isNews) {
          return `${name} believes it holds the lock, because ${sender} said that lock-${message.sequence} is first`;
        }
        return was.volatile.asking?.kind === 'wait' && !message.isFirst
          ? routine(`${name} keeps waiting, because its lock-${message.sequence} wasn’t first`)
          : ignoresLateAnswer(step);
      case 'gone':
        return sent.length > 0
          ? `${name} wakes up and asks again whether it’s first, because lock-${message.sequence} is gone`
          : ignores(step, 'it isn’t waiting for the lock');
      case 'deleted':
        return isNews ? `${name} is done, because ${sender} has deleted its lock node` : ignoresLateAnswer(step);
      case 'expired':
        return isNews
          ? `${name} gives up any claim to the lock, because it learns that its session has ended`
          : ignores(step, 'it already knows');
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

function askedWhoIsFirst(step: NodeMove<ZooKeeper>, sequence: number): Telling {
  const { name, from, sender, is, sent, broken } = step;
  const [reply] = sent;
  if (reply?.kind !== 'isFirst') return ignores(step, 'that lock node is gone');
  if (reply.isFirst) {
    return recurring(`${name} tells ${sender} that it’s first, because lock-${sequence} is the lowest number left`);
  }
  const watched = is.durable.watches.find(({ by }) => by === from)?.watched;
  const reason =
    broken === undefined
      ? `that’s the node just before its lock-${sequence}`
      : 'every waiting client watches the holder’s node';
  return recurring(`${name} makes ${sender} wait and watch lock-${watched}, because ${reason}`);
}

/** Whom a deletion wakes. */
function wakes({ names, was, is }: NodeMove<ZooKeeper>): string {
  const { locks, expired } = is.durable;
  const woken = was.durable.watches
    .filter(({ watched, by }) => !expired.includes(by) && !locks.some(({ sequence }) => sequence === watched))
    .map(({ by }) => names[by] ?? '');
  if (woken.length === 0) return 'wakes nobody, because nobody watches that node';
  return `wakes ${listed(woken)}, because ${woken.length === 1 ? 'no other client watches' : 'they watch'} that node`;
}
