import { counted } from '#base/plural.ts';
import { listed } from '#base/format-list.ts';
import type { Heartbeats } from '#simulation/protocols/heartbeats/protocol.ts';
import { ignores, routine, type ProtocolWords } from '#simulation/narration/move-narration.ts';

export const heartbeatsWords: ProtocolWords<Heartbeats> = {
  message: (step) => {
    const { name, from, sender, was, is } = step;
    const [earlier, now] = [was, is].map(({ volatile }) => volatile.watched.find(({ peer }) => peer === from));
    if (!earlier || !now) return ignores(step, `it doesn’t watch ${sender}`);
    if (now.isSuspected) return ignores(step, 'it never withdraws a suspicion');
    if (earlier.isSuspected) return `${name} stops suspecting ${sender}, because a heartbeat has arrived after all`;
    if (now.heardAt !== is.clock) return ignores(step, 'a heartbeat doesn’t restart its timeout here');
    return routine(
      `${name} trusts ${sender} until its own clock shows ${now.heardAt + now.timeout}, because each heartbeat restarts the timeout`,
    );
  },
  timer: ({ name, names, was, is }, timer) => {
    if (timer !== 'watch') return null;
    const { watched } = is.volatile;
    const accused = watched.filter(({ isSuspected }, at) => isSuspected && !was.volatile.watched[at]?.isSuspected);
    if (accused[0]) {
      return `${name} suspects ${listed(accused.map(({ peer }) => names[peer] ?? ''))}, because its timeout of ${counted(accused[0].timeout, 'tick')} has expired`;
    }
    const trusted = watched.find(({ isSuspected }) => !isSuspected);
    if (!trusted) return null;
    const waited = `${is.clock - trusted.heardAt} of ${counted(trusted.timeout, 'tick')}`;
    return routine(`${name} doesn’t suspect ${names[trusted.peer]} yet, because it has only waited ${waited}`);
  },
};
