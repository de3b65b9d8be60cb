/** Sends requests to the learner's sync remote. This is the only place in the app that contacts another host. */
import { parseJsonOrNull } from '#base/parse-json.ts';
import { failed, ok } from '#base/result.ts';
import type { Bytes } from '#device/storage/encoding/base64.ts';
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
  /** Returns a number from 0 to 1. */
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

/** A request is aborted if no data arrives for this long. */
const IDLE_TIMEOUT_MS = 30_000;
/** An upload gets extra time, assuming that it's at least this fast. */
const MIN_UPLOAD_BYTES_PER_MS = 5;

/**
 * GitHub lets browsers cache a response for a minute, and its CORS rule doesn't allow a `Cache-Control` header, so we
 * use the `cache` option instead. Cookies and the referrer are never sent.
 */
const BASE_FETCH_OPTIONS: RequestInit = { cache: 'no-store', credentials: 'omit', referrerPolicy: 'no-referrer' };

/**
 * Sends a request and reads the whole body. A 4xx or 5xx status still counts as success, for the caller to classify. It
 * fails on an insecure URL, a redirect, an oversized response, a timeout or a network error.
 */
export async function sendRequest(
  network: SyncNetwork,
  url: string,
  request: HttpRequest,
): Promise<RemoteResult<HttpResponse>> {
  if (!isHttpsOrLoopback(new URL(url))) return failed({ kind: 'insecure' });
  const controller = new AbortController();
  let timer = setTimeout(
    () => controller.abort(),
    IDLE_TIMEOUT_MS + (request.body?.length ?? 0) / MIN_UPLOAD_BYTES_PER_MS,
  );
  const resetTimeout = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => controller.abort(), IDLE_TIMEOUT_MS);
  };
  let response: Response | undefined;
  try {
    response = await network.fetch(url, {
      ...request,
      ...BASE_FETCH_OPTIONS,
      redirect: 'manual',
      signal: controller.signal,
    });
    const { type, status, headers } = response;
    if (type === 'opaqueredirect' || (status >= 300 && status < 400)) return failed({ kind: 'moved' });
    const body = response.body ? await readAtMost(response.body, MAX_RESPONSE_BYTES, resetTimeout) : new Uint8Array();
    return body === null ? failed({ kind: 'too-large' }) : ok({ status, headers, body });
  } catch {
    if (!network.isOnline()) return failed({ kind: 'offline' });
    const isBlockedByCors =
      response === undefined && !controller.signal.aborted && (await isReachable(network, url, controller.signal));
    return failed({ kind: isBlockedByCors ? 'no-cors' : 'unreachable' });
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Browsers report the same error for a missing CORS rule as for a server that's down. This tells them apart with a
 * request in `no-cors` mode, which sends no token and needs no rule. A proxy's error page counts as reachable too,
 * because its status is hidden, so our `no-cors` error can still mean an outage.
 */
const isReachable = (network: SyncNetwork, url: string, signal: AbortSignal): Promise<boolean> =>
  network.fetch(url, { ...BASE_FETCH_OPTIONS, method: 'HEAD', mode: 'no-cors', signal }).then(
    () => true,
    () => false,
  );

export const decodeResponseText = ({ body }: HttpResponse): string => new TextDecoder().decode(body);

/** Returns `null` if the body isn't valid JSON. */
export const parseResponseJson = (response: HttpResponse): unknown => parseJsonOrNull(decodeResponseText(response));

const XML_ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

/**
 * Returns the text of the first element with this name, with entities decoded. Workers have no XML parser, and the
 * elements that we need only contain text.
 */
export function findXmlElementText(xml: string, name: string): string | undefined {
  return new RegExp(`<${name}>([^<]*)</${name}>`)
    .exec(xml)?.[1]
    ?.replace(/&(?:#(\d{1,5}|x[\da-f]{1,4})|(amp|lt|gt|quot|apos));/gi, (match, code?: string, entity?: string) =>
      // The leading 0 turns a code such as `x41` into a hexadecimal literal.
      code === undefined ? (XML_ENTITIES[entity ?? ''] ?? match) : String.fromCharCode(Number(`0${code}`)),
    );
}
