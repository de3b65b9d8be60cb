/**
 * On a developer's own computer, different projects take turns on the same port, and Quorum's is also Vite's default.
 * So on a loopback host, the worker makes way for any other server that answers.
 */
import { makeAbortable } from './downloads.ts';

declare const self: ServiceWorkerGlobalScope;

const isLoopback = /^((.+\.)?localhost|127(\.\d+){3}|\[::1\])$/.test(self.location.hostname);

/**
 * Unregisters this worker if the server isn't Quorum's, so that the next page comes from that server. The learner's
 * data and the cached files stay. If nothing answers, the app keeps working offline. A server error doesn't count as an
 * answer, because that's what a port forward or a proxy sends while Quorum's server is down.
 */
export async function unregisterIfPortIsTaken(): Promise<void> {
  if (!isLoopback) return;
  // A redirect is an answer too, even if it leads to a page that this origin can't read.
  const request = new Request(`${self.registration.scope}version.json`, { cache: 'no-store', redirect: 'manual' });
  const body = await fetch(makeAbortable(request))
    .then((response) => (response.status >= 500 ? null : response.text()))
    .catch(() => null);
  if (body !== null && !isQuorumVersionFile(body)) await self.registration.unregister();
}

/** Other projects can have a `version.json` too, so this looks for the fields that every build of Quorum writes. */
function isQuorumVersionFile(text: string): boolean {
  try {
    const fields = JSON.parse(text) as Record<string, unknown>;
    return ['id', 'base', 'mode'].every((name) => typeof fields[name] === 'string');
  } catch {
    return false;
  }
}
