import { formatCount } from '#base/plural.ts';
import type { PodList } from '#simulation/protocols/kubernetes-replica-set/pod-list.ts';
import type { ReplicaSet } from '#simulation/protocols/kubernetes-replica-set/protocol.ts';
import {
  describeIgnoredMessage,
  describeLateReply,
  markRoutine,
  type NodeMove,
  type ProtocolNarration,
  type MoveNarration,
} from '#simulation/narration/move-narration.ts';

export const replicaSetNarration: ProtocolNarration<ReplicaSet> = {
  message: (step, message) => {
    const { name, senderName, stateBefore, stateAfter, sentMessages } = step;
    // `writing` is the write that the controller is waiting for the API server to confirm.
    const { cache, writing } = stateAfter.volatile;
    switch (message.kind) {
      case 'list':
        return markRoutine(
          `${name} lists ${formatCount(stateAfter.durable.store?.objects.length ?? 0, 'pod')}, because that’s what exists right now`,
        );
      case 'write':
        return stateAfter.durable.store === stateBefore.durable.store
          ? markRoutine(`${name} just acknowledges the request, because ${message.pod} is already ${message.verb}d`)
          : `${name} ${message.verb}s ${message.pod}, because ${senderName} asked it to, and notifies the cache`;
      case 'read':
        return markRoutine(
          `${name} returns “${formatPodCount(cache)}”, because it only knows its own copy, which is at version ${cache?.version}`,
        );
      case 'listed':
      case 'event':
        if (sentMessages[0]?.kind === 'list') {
          return `${name} asks for the full list, because a gap in the versions shows it missed an event`;
        }
        if (cache === stateBefore.volatile.cache) return describeIgnoredMessage(step, 'its copy is at least as new');
        if (message.kind === 'listed') {
          return `${name} now has ${formatPodCount(cache)}, because ${senderName}’s list is newer than its copy`;
        }
        return `${name} ${message.verb === 'create' ? 'adds' : 'drops'} ${message.pod}, because ${senderName} reports that it was ${message.verb}d`;
      case 'cached':
        return describeReconciliation(step, message);
      case 'news':
        return sentMessages.length > 0
          ? `${name} asks to create ${writing?.pod}, because it has heard that a pod was deleted`
          : `${name} will replace the pod later, because it’s still waiting for its last write`;
      case 'written':
        if (stateAfter.volatile === stateBefore.volatile) return describeLateReply(step);
        return writing
          ? `${name} asks to create ${writing.pod}, because it has another pod to replace`
          : markRoutine(
              `${name} stops waiting, because ${senderName} confirms that ${message.pod} was ${message.verb}d`,
            );
    }
  },
  request: ({ sentence, sentMessages: [message] }) =>
    message?.kind === 'event' ? `${sentence}, so the API server reports that ${message.pod} is gone` : null,
};

const formatPodCount = (list: PodList | null): string => formatCount(list?.pods.length ?? 0, 'pod');

/** Explains what the controller does with the list of pods that it has read from the cache. */
function describeReconciliation(
  { name, senderName, stateBefore, sentMessages: [write], broken }: NodeMove<ReplicaSet>,
  list: PodList,
): MoveNarration {
  const cacheClause = `${senderName} shows ${formatPodCount(list)}`;
  if (write?.kind === 'write') {
    return `${name} asks to ${write.verb} ${write.pod}, because ${cacheClause}, and it wants ${write.verb === 'create' ? 'more' : 'fewer'}`;
  }
  if (stateBefore.volatile.writing) {
    return markRoutine(`${name} does nothing yet, because it’s still waiting for its last write`);
  }
  // `wrote` is the store version that the controller's last write created.
  if (list.version < stateBefore.volatile.wrote && broken !== 'readsOldCache') {
    return markRoutine(`${name} does nothing yet, because ${senderName}’s reply is older than its own last write`);
  }
  return markRoutine(`${name} does nothing, because ${cacheClause}, which is what it wants`);
}
