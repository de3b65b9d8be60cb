import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import type { Heartbeats } from '#simulation/protocols/heartbeats/protocol.ts';
import { describeIgnoredMessage, markRoutine, type ProtocolNarration } from '#simulation/narration/move-narration.ts';

export const heartbeatsNarration: ProtocolNarration<Heartbeats> = {
  message: (step) => {
    const { name, from, senderName, stateBefore, stateAfter } = step;
    const [peerBefore, peerAfter] = [stateBefore, stateAfter].map(({ volatile }) =>
      volatile.watched.find(({ peer }) => peer === from),
    );
    if (!peerBefore || !peerAfter) return describeIgnoredMessage(step, `it doesn’t watch ${senderName}`);
    if (peerAfter.isSuspected) return describeIgnoredMessage(step, 'it never withdraws a suspicion');
    if (peerBefore.isSuspected) {
      return `${name} stops suspecting ${senderName}, because a heartbeat has arrived after all`;
    }
    // A heartbeat sets `heardAt` to the current time, except with `heartbeatDoesNotRestartTheWait`.
    if (peerAfter.heardAt !== stateAfter.clock) {
      return describeIgnoredMessage(step, 'a heartbeat doesn’t restart its timeout here');
    }
    return markRoutine(
      `${name} trusts ${senderName} until its own clock shows ${peerAfter.heardAt + peerAfter.timeout}, because each heartbeat restarts the timeout`,
    );
  },
  timer: ({ name, names, stateBefore, stateAfter }, timer) => {
    if (timer !== 'watch') return null;
    const { watched } = stateAfter.volatile;
    const newSuspects = watched.filter(
      ({ isSuspected }, index) => isSuspected && !stateBefore.volatile.watched[index]?.isSuspected,
    );
    if (newSuspects[0]) {
      return `${name} suspects ${formatList(newSuspects.map(({ peer }) => names[peer] ?? ''))}, because its timeout of ${formatCount(newSuspects[0].timeout, 'tick')} has expired`;
    }
    // If the node watches several unsuspected peers, only the first is mentioned.
    const trustedPeer = watched.find(({ isSuspected }) => !isSuspected);
    if (!trustedPeer) return null;
    const waitedText = `${stateAfter.clock - trustedPeer.heardAt} of ${formatCount(trustedPeer.timeout, 'tick')}`;
    return markRoutine(
      `${name} doesn’t suspect ${names[trustedPeer.peer]} yet, because it has only waited ${waitedText}`,
    );
  },
};
