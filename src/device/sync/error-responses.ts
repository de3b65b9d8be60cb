/**
 * Finds the cause of a server's refusal. A status alone often names the wrong one, so we also read the server's message.
 * `tests/device/sync/error-responses.test.ts` lists the answers that these rules come from.
 */
import { findXmlElementText, parseResponseJson, type HttpResponse, decodeResponseText } from './http.ts';
import type { RemoteAccess } from './pairing.ts';
import type { RemoteError } from './remote.ts';

/** `reply` has a status of 400 or more. */
export function classifyErrorResponse(reply: HttpResponse, access: RemoteAccess, nowMs: number): RemoteError {
  const isBucket = access.kind === 's3';
  const message =
    (isBucket ? findXmlElementText(decodeResponseText(reply), 'Message') : messageIn(parseResponseJson(reply))) ?? '';
  const cause =
    (isBucket ? causeInBucket : causeInRepository)(reply, message, nowMs) ?? causeOfStatus(reply, message, nowMs);
  const secrets = isBucket ? [access.secret, access.accessKeyId] : [access.token];
  return message.trim() === '' ? cause : { ...cause, serverMessage: shortened(message, secrets) };
}

const causesByCode = new Map<string, RemoteError>([
  ['InvalidAccessKeyId', { kind: 'bad-token' }],
  ['SignatureDoesNotMatch', { kind: 'bad-token' }],
  ['ExpiredToken', { kind: 'bad-token' }],
  ['InvalidToken', { kind: 'bad-token' }],
  ['AuthorizationHeaderMalformed', { kind: 'wrong-region' }],
  ['IllegalLocationConstraintException', { kind: 'wrong-region' }],
  ['RequestTimeTooSkewed', { kind: 'wrong-clock' }],
  ['EntityTooLarge', { kind: 'upload-too-large' }],
  ['QuotaExceeded', { kind: 'storage-full' }],
  ['InvalidBucketName', { kind: 'not-found' }],
  ['AccountProblem', { kind: 'refused', status: 403 }],
  ['AllAccessDisabled', { kind: 'refused', status: 403 }],
  ['InvalidObjectState', { kind: 'refused', status: 403 }],
  ['InvalidBucketState', { kind: 'refused', status: 409 }],
  ['RequestTimeout', { kind: 'busy', status: 400 }],
]);

function causeInBucket(reply: HttpResponse, message: string, nowMs: number): RemoteError | undefined {
  const code = findXmlElementText(decodeResponseText(reply), 'Code') ?? '';
  if (code === 'SlowDown') return rateLimit(reply, nowMs);
  // Garage and Backblaze use general codes for these.
  if (/invalid signature|no such key:/i.test(message)) return { kind: 'bad-token' };
  if (/date is too old/i.test(message)) return { kind: 'wrong-clock' };
  if (/storage cap exceeded|quota is reached/i.test(message)) return { kind: 'storage-full' };
  if (/cap exceeded/i.test(message)) return { kind: 'daily-cap' };
  return causesByCode.get(code);
}

const PROTECTED = /protected[ -]branch|rule violations|pull request|status check|cannot commit to repo/i;
/** Another write came first, so the file is not in the version that we named. */
const OUTDATED = /does not match|already exists|wasn't supplied|object does not exist/i;

function causeInRepository(reply: HttpResponse, message: string, nowMs: number): RemoteError | undefined {
  const { status, headers } = reply;
  const isLimited = headers.get('x-ratelimit-remaining') === '0' || headers.has('retry-after');
  if (status === 403 && (isLimited || /rate limit/i.test(message))) return rateLimit(reply, nowMs);
  if (status === 423 || (status === 403 && /was archived/i.test(message))) return { kind: 'archived' };
  if ([403, 409, 422].includes(status) && PROTECTED.test(decodeResponseText(reply)))
    return { kind: 'protected-branch' };
  return [404, 422].includes(status) && OUTDATED.test(message) ? { kind: 'busy', status } : undefined;
}

/** What a status means on every server. */
function causeOfStatus(reply: HttpResponse, message: string, nowMs: number): RemoteError {
  const { status } = reply;
  if (status === 401) return { kind: 'bad-token' };
  if (status === 403) return { kind: 'forbidden' };
  if (status === 404) return { kind: 'not-found' };
  if (status === 413) return { kind: 'upload-too-large' };
  if (status === 507) return { kind: 'storage-full' };
  if (status === 429) return rateLimit(reply, nowMs);
  const isUnsupported = status === 501 || status === 505;
  if ((status >= 500 && !isUnsupported) || status === 408 || status === 409) return { kind: 'busy', status };
  return { kind: message === '' ? 'unexpected' : 'refused', status };
}

/** GitHub asks for a minute's pause if it names no time. No limit of it lasts longer than an hour. */
const SHORTEST_WAIT_MS = 60_000;
const LONGEST_WAIT_MS = 3_600_000;

/** A browser can read these headers only if the server exposes them. */
function rateLimit({ headers }: HttpResponse, nowMs: number): RemoteError {
  const isUsedUp = headers.get('x-ratelimit-remaining') === '0';
  const untilResetMs = isUsedUp ? Number(headers.get('x-ratelimit-reset')) * 1000 - nowMs : 0;
  const askedMs = Number(headers.get('retry-after')) * 1000 || untilResetMs || 0;
  return { kind: 'rate-limit', waitMs: Math.min(LONGEST_WAIT_MS, Math.max(SHORTEST_WAIT_MS, askedMs)) };
}

const messageIn = (json: unknown): string | undefined =>
  json instanceof Object && 'message' in json && typeof json.message === 'string' ? json.message : undefined;

const LONGEST_MESSAGE = 240;

/** Some servers repeat the token that they refuse, and it must not reach the screen or the stored status. */
function shortened(message: string, secrets: readonly string[]): string {
  const harmless = secrets.reduce((text, secret) => text.replaceAll(secret, '…'), message);
  const line = harmless.replace(/[\s\p{Cc}\p{Cf}]+/gu, ' ').trim();
  return line.length > LONGEST_MESSAGE ? `${line.slice(0, LONGEST_MESSAGE)}…` : line;
}
