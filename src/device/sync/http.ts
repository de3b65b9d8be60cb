/** Sends a request to the learner's storage. This is the only place in the app that contacts another host. */
import { failed, ok } from '#base/result.ts';
import type { Bytes } from './base64.ts';
import { MAX_RESPONSE_BYTES } from './sync-limits.ts';
import { isHttpsOrLoopback } from './pairing.ts';
import { readAtMost } from './read-at-most.ts';
import type { RemoteResult } from './remote.ts';

/** What sync needs from its environment. */
export interface SyncNetwork {
  readonly fetch: (url: string, init: RequestInit) => Promise<Response>;
  readonly isOnline: () => boolean;
  readonly nowMs: () => number;
  readonly wait: (ms: number) => Promise<void>;
  /** From 0 to 1. */
  readonly random: () => number;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers: Headers;
  readonly body: Bytes;
}

export interface HttpRequest {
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
export async function sendRequest(
  network: SyncNetwork,
  url: string,
  asked: HttpRequest,
): Promise<RemoteResult<HttpResponse>> {
  if (!isHttpsOrLoopback(new URL(url))) return failed({ kind: 'insecure' });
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
    const body = response.body ? await readAtMost(response.body, MAX_RESPONSE_BYTES, heard) : new Uint8Array();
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
 * whose answer we do not ask to read, needs no such rule, so it fails only in the second case. The error page of a proxy
 * answers it too, and its status is hidden from us, so `no-cors` can still mean an outage.
 */
const answers = (network: SyncNetwork, url: string, signal: AbortSignal): Promise<boolean> =>
  network.fetch(url, { ...discreet, method: 'HEAD', mode: 'no-cors', signal }).then(
    () => true,
    () => false,
  );

export const decodeResponseText = ({ body }: HttpResponse): string => new TextDecoder().decode(body);

export function parseResponseJson(reply: HttpResponse): unknown {
  try {
    return JSON.parse(decodeResponseText(reply));
  } catch {
    return undefined;
  }
}

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

/** The text of the first element with this name. Workers have no XML parser, and these elements hold only text. */
export function findXmlElementText(xml: string, name: string): string | undefined {
  return new RegExp(`<${name}>([^<]*)</${name}>`)
    .exec(xml)?.[1]
    ?.replace(/&(?:#(\d{1,5}|x[\da-f]{1,4})|(amp|lt|gt|quot|apos));/gi, (whole, code?: string, entity?: string) =>
      code === undefined ? (entities[entity ?? ''] ?? whole) : String.fromCharCode(Number(`0${code}`)),
    );
}
