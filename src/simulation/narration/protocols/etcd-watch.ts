import { formatCount } from '#base/plural.ts';
import type { EtcdWatch } from '#simulation/protocols/etcd-watch/protocol.ts';
import {
  describeIgnoredMessage,
  markRecurring,
  markRoutine,
  type ProtocolNarration,
} from '#simulation/narration/move-narration.ts';

export const etcdWatchNarration: ProtocolNarration<EtcdWatch> = {
  message: (step, message) => {
    const { name, senderName, stateBefore, stateAfter, sentMessages } = step;
    // `view` is the value that the watcher sees, and `next` is the revision that it watches from. `message.from` is a
    // revision too, not a node.
    const { view, next } = stateAfter.volatile;
    const hasStateChanged = stateAfter.volatile !== stateBefore.volatile;
    const [reply] = sentMessages;
    switch (message.kind) {
      case 'watch':
        if (reply?.kind !== 'events') {
          return markRecurring(
            `${name} rejects a watch from revision ${message.from}, because it has compacted its history up to revision ${stateAfter.durable.compactedTo}`,
          );
        }
        return markRoutine(
          reply.puts.length === 0
            ? `${name} reports no changes, because nothing was written from revision ${message.from} on`
            : `${name} sends ${formatCount(reply.puts.length, 'change')}, because its history still goes back to revision ${message.from}`,
        );
      case 'get':
        return markRoutine(
          `${name} sends the current value with revision ${stateAfter.durable.revision}, because a read needs no history`,
        );
      case 'events':
        if (hasStateChanged) {
          return `${name} now sees ${view}, because ${senderName} reports that change, and watches from revision ${next}`;
        }
        return markRoutine(`${name} keeps its value, because ${senderName}’s response has no change it’s waiting for`);
      case 'compacted':
        if (reply) return markRecurring(`${name} asks for the current value, because the changes it missed are gone`);
        return hasStateChanged
          ? `${name} skips to revision ${next} without reading the value, because the changes before it are gone`
          : describeIgnoredMessage(step, 'it has already caught up');
      case 'value':
        return hasStateChanged
          ? `${name} now sees ${view} and watches from revision ${next}, because the value includes all earlier changes`
          : describeIgnoredMessage(step, 'it has already seen that revision');
    }
  },
  request: ({ sentence, stateAfter }, { kind }) =>
    kind === 'put'
      ? `${sentence}, creating revision ${stateAfter.durable.revision}`
      : `${sentence}, so nobody can watch from before revision ${stateAfter.durable.compactedTo} any more`,
};
