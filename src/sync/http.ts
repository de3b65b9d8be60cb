/** Sends a request to the learner's storage. This is the only place in the app that contacts another host. */
import { failed, ok } from '#base/result.ts';
import type { Bytes } from './base64.ts';
import { LARGEST_RESPONSE_BYTES } from './limits.ts';
import { isPrivateChannel } from './pairing.ts';
import { readAtMost } from './read-at-most.ts';
import type { Answer, RemoteFault } from './remote.ts';

/** What sync needs from its environment. */
export interface SyncNetwork {
  readonly fetch: (url: string, init: RequestInit) => Promise<Response>;
  readonly isOnline: () => boolean;
  readonly nowMs: () => number;
  readonly wait: (ms: number) => Promise<void>;
  /** From 0 to 1. */
  readonly random: () => number;
}

export interface Reply {
  readonly status: number;
  readonly headers: Headers;
  readonly body: Bytes;
}

export interface Outgoing {
  readonly method: 'GET' | 'PUT' | 'POST';
  readonly headers: HeadersInit;
  readonly body?: Bytes | string;
}

/** A request is given up when nothing has arrived for this long. An upload gets more time, according to its size. */
const SILENCE_MS = 30_000;
const SLOWEST_BYTES_PER_MS = 5;

/**
 * GitHub lets browsers cache an answer for a minute, and its CORS rule does not allow a `Cache-Control` header, so we
 * use the option. No cookie and no address of the page go along.
 */
const discreet: RequestInit = { cache: 'no-store', credentials: 'omit', referrerPolicy: 'no-referrer' };

/** Resolves with the reply, whatever its status, unless it is a redirect. */
export async function sendRequest(network: SyncNetwork, url: string, asked: Outgoing): Answer<Reply> {
  if (!isPrivateChannel(new URL(url))) return failed({ kind: 'insecure' });
  const abort = new AbortController();
  let timer = setTimeout(() => abort.abort(), SILENCE_MS + (asked.body?.length ?? 0) / SLOWEST_BYTES_PER_MS);
  const heard = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => abort.abort(), SILENCE_MS);
  };
  let response: Response | undefined;
  try {
    response = await network.fetch(url, { ...asked, ...discreet, redirect: 'manual', signal: abort.signal });
    const { type, status, headers } = response;
    if (type === 'opaqueredirect' || (status >= 300 && status < 400)) return failed({ kind: 'moved' });
    const body = response.body ? await readAtMost(response.body, LARGEST_RESPONSE_BYTES, heard) : new Uint8Array();
    return body === null ? failed({ kind: 'too-large' }) : ok({ status, headers, body });
  } catch {
    if (!network.isOnline()) return failed({ kind: 'offline' });
    const isBlocked = response === undefined && !abort.signal.aborted && (await answers(network, url, abort.signal));
    return failed({ kind: isBlocked ? 'no-cors' : 'unreachable' });
  } finally {
    clearTimeout(timer);
  }
}

/**
 * A browser gives the same error for a missing CORS rule as for a server that is down. But a request without a token,
 * whose answer we do not ask to read, needs no such rule, so it fails only in the second case.
 */
const answers = (network: SyncNetwork, url: string, signal: AbortSignal): Promise<boolean> =>
  network.fetch(url, { ...discreet, method: 'HEAD', mode: 'no-cors', signal }).then(
    () => true,
    () => false,
  );

export const textIn = ({ body }: Reply): string => new TextDecoder().decode(body);

/** GitHub asks for a minute's pause if it names no time. No limit of it lasts longer than an hour. */
const SHORTEST_WAIT_MS = 60_000;
const LONGEST_WAIT_MS = 3_600_000;

/** A browser can read these headers only if the server exposes them. */
export function rateLimit({ headers }: Reply, nowMs: number): RemoteFault {
  const isUsedUp = headers.get('x-ratelimit-remaining') === '0';
  const untilResetMs = isUsedUp ? Number(headers.get('x-ratelimit-reset')) * 1000 - nowMs : 0;
  const askedMs = Number(headers.get('retry-after')) * 1000 || untilResetMs || 0;
  return { kind: 'rate-limit', waitMs: Math.min(LONGEST_WAIT_MS, Math.max(SHORTEST_WAIT_MS, askedMs)) };
}

/** What a status means on every server. */
export function faultOfStatus(reply: Reply, nowMs: number): RemoteFault {
  const { status } = reply;
  if (status === 401) return { kind: 'bad-token' };
  if (status === 403) return { kind: 'forbidden' };
  if (status === 404) return { kind: 'not-found' };
  if (status === 413 || status === 507) return { kind: 'storage-full' };
  if (status === 429) return rateLimit(reply, nowMs);
  return { kind: status >= 500 || status === 408 || status === 409 ? 'busy' : 'unexpected', status };
}
