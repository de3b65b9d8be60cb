import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import type { Heartbeats } from '#simulation/protocols/heartbeats/protocol.ts';
import { describeIgnoredMessage, markRoutine, type ProtocolNarration } from '#simulation/narration/move-narration.ts';

export const heartbeatsNarration: ProtocolNarration<Heartbeats> = {
  message: (step) => {
    const { name, from, sender, was, is } = step;
    const [earlier, now] = [was, is].map(({ volatile }) => volatile.watched.find(({ peer }) => peer === from));
    if (!earlier || !now) return describeIgnoredMessage(step, `it doesn’t watch ${sender}`);
    if (now.isSuspected) return describeIgnoredMessage(step, 'it never withdraws a suspicion');
    if (earlier.isSuspected) return `${name} stops suspecting ${sender}, because a heartbeat has arrived after all`;
    if (now.heardAt !== is.clock) return describeIgnoredMessage(step, 'a heartbeat doesn’t restart its timeout here');
    return markRoutine(
      `${name} trusts ${sender} until its own clock shows ${now.heardAt + now.timeout}, because each heartbeat restarts the timeout`,
    );
  },
  timer: ({ name, names, was, is }, timer) => {
    if (timer !== 'watch') return null;
    const { watched } = is.volatile;
    const accused = watched.filter(({ isSuspected }, at) => isSuspected && !was.volatile.watched[at]?.isSuspected);
    if (accused[0]) {
      return `${name} suspects ${formatList(accused.map(({ peer }) => names[peer] ?? ''))}, because its timeout of ${formatCount(accused[0].timeout, 'tick')} has expired`;
    }
    const trusted = watched.find(({ isSuspected }) => !isSuspected);
    if (!trusted) return null;
    const waited = `${is.clock - trusted.heardAt} of ${formatCount(trusted.timeout, 'tick')}`;
    return markRoutine(`${name} doesn’t suspect ${names[trusted.peer]} yet, because it has only waited ${waited}`);
  },
};
