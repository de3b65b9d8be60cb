import type { StatefulSet } from '#simulation/protocols/kubernetes-stateful-set/protocol.ts';
import {
  describeIgnoredMessage,
  describeLateReply,
  markRoutine,
  type NodeMove,
  type ProtocolNarration,
} from '#simulation/narration/move-narration.ts';

export const statefulSetNarration: ProtocolNarration<StatefulSet> = {
  message: (step, message) => {
    const { name, from, senderName, stateBefore, stateAfter } = step;
    const { db0 } = stateAfter.durable;
    if (message.kind === 'stopped') {
      return db0 === stateBefore.durable.db0
        ? describeLateReply(step)
        : `${name} ${describePodCreation(step)}, because ${senderName} confirms that the old pod has stopped`;
    }
    if (message.kind === 'heartbeat') {
      if (db0?.node !== from) {
        return markRoutine(`${name} tells ${senderName} not to run a pod, because db-0 isn’t assigned to it`);
      }
      if (db0 !== stateBefore.durable.db0) {
        return `${name} assigns db-0 #${db0.uid} to ${senderName}, because it can reach that node again`;
      }
      return markRoutine(
        db0.isDeleting
          ? `${name} tells ${senderName} to stop db-0 #${db0.uid}, because the pod is marked for deletion`
          : `${name} tells ${senderName} to run db-0 #${db0.uid}, because the pod is assigned to that node`,
      );
    }
    // The remaining message is `pods`, the control plane's order to a kubelet.
    if (stateAfter.volatile === stateBefore.volatile) return describeIgnoredMessage(step, 'that order is stale');
    // `runs` is the UID of the pod that the kubelet is running, or `null` if there isn't one.
    const uidBefore = stateBefore.volatile.runs;
    const uidAfter = stateAfter.volatile.runs;
    if (uidAfter === uidBefore) {
      return markRoutine(
        `${name} ${uidAfter === null ? 'stays idle' : `keeps running db-0 #${uidAfter}`}, because ${senderName} requests no change`,
      );
    }
    return `${name} ${uidAfter === null ? `stops db-0 #${uidBefore}` : `starts db-0 #${uidAfter}`}, because ${senderName} tells it to`;
  },
  timer: (step, timer) => {
    const { sentence, stateBefore, stateAfter } = step;
    if (timer === 'heartbeat') return null;
    // A machine's heartbeats have timed out. `db0` only changes if the pod was bound to that machine.
    return stateAfter.durable.db0 === stateBefore.durable.db0
      ? `${sentence}, because no heartbeat arrived in time`
      : `${sentence}, so it marks db-0 for deletion, but won’t start a new pod until the old one stops`;
  },
  request: (step) => {
    const { name, names, sentence, stateBefore, stateAfter } = step;
    const { db0 } = stateAfter.durable;
    if (!db0) return null;
    // A new UID means that the pod was replaced immediately.
    return db0.uid === stateBefore.durable.db0?.uid
      ? `${sentence}, but ${name} waits until ${names[db0.node ?? 0]} confirms that the pod has stopped`
      : `${sentence}, so ${name} ${describePodCreation(step)} without waiting for anyone`;
  },
};

/** Returns a clause such as "creates db-0 #2 for Node B". The machine is omitted if the pod isn't bound to one yet. */
function describePodCreation({
  names,
  stateAfter: {
    durable: { db0 },
  },
}: NodeMove<StatefulSet>): string {
  return `creates db-0 #${db0?.uid}${db0?.node == null ? '' : ` for ${names[db0.node]}`}`;
}
