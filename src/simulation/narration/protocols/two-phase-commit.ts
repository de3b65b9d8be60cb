import { coordinatorNode, type TwoPhaseCommit } from '#simulation/protocols/two-phase-commit/protocol.ts';
import {
  describeIgnoredMessage,
  markRecurring,
  markRoutine,
  type ProtocolNarration,
} from '#simulation/narration/move-narration.ts';

/**
 * Narrates two-phase commit. `outcome` is `null` until the node knows the decision, and `isPrepared` means that it has
 * voted yes. A participant sends `Inquire` to ask the other nodes for the outcome.
 */
export const twoPhaseCommitNarration: ProtocolNarration<TwoPhaseCommit> = {
  message: (step, message) => {
    const { self, name, senderName, stateBefore, stateAfter } = step;
    const { outcome, isPrepared } = stateBefore.durable;
    if (outcome !== null) {
      return message.kind === 'Inquire'
        ? markRecurring(`${name} tells ${senderName} to ${outcome}, because it knows the outcome`)
        : describeIgnoredMessage(step, `it has already ${outcome === 'commit' ? 'committed' : 'aborted'}`);
    }
    switch (message.kind) {
      case 'Prepare':
        if (isPrepared) return describeIgnoredMessage(step, 'it has already voted');
        return stateAfter.durable.isPrepared
          ? `${name} votes yes, because it can commit, and is now prepared`
          : `${name} votes no and aborts, because it can’t commit`;
      case 'Vote':
        if (!message.yes) return `${name} decides to abort, because ${senderName} voted no`;
        return stateAfter.durable.outcome === null
          ? markRoutine(`${name} counts ${step.messageNoun} and keeps waiting, because a commit needs every vote`)
          : `${name} decides to commit, because every participant has voted yes`;
      case 'Decision':
        return `${name} ${message.outcome}s, because ${senderName} says that’s the outcome`;
      case 'Inquire':
        if (self === coordinatorNode) {
          return markRoutine(`${name} doesn’t reply to ${senderName}, because it hasn’t decided yet`);
        }
        return isPrepared
          ? markRecurring(
              `${name} can’t help ${senderName}, because it has voted yes and doesn’t know the outcome either`,
            )
          : `${name} aborts and tells ${senderName} to do the same, because it hasn’t voted yet, so nobody can have committed`;
    }
  },
  timer: ({ name, stateAfter }, timer) => {
    if (timer === 'vote') return `${name} decides to abort, because not all votes arrived in time`;
    return stateAfter.durable.outcome === 'abort'
      ? `${name} aborts on its own although it voted yes, because the outcome didn’t arrive in time`
      : null;
  },
};
