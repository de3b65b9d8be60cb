/**
 * Works out why a server rejected a request. The status code alone is often misleading, so the server's message is
 * checked too. `tests/optional/sync/worker/error-responses.test.ts` lists the responses that these rules are based on.
 */
import { findXmlElementText, parseResponseJson, type HttpResponse, decodeResponseText } from './http.ts';
import type { RemoteAccess } from './pairing.ts';
import type { RemoteError } from './remote.ts';

/**
 * Classifies a response whose status is 400 or above. The rules for this kind of remote take priority over the status
 * code.
 */
export function classifyErrorResponse(response: HttpResponse, access: RemoteAccess, nowMs: number): RemoteError {
  const isBucket = access.kind === 's3';
  const message =
    (isBucket
      ? findXmlElementText(decodeResponseText(response), 'Message')
      : getJsonMessage(parseResponseJson(response))) ?? '';
  const cause =
    (isBucket ? classifyBucketError : classifyRepositoryError)(response, message, nowMs) ??
    classifyStatus(response, message, nowMs);
  const secrets = isBucket ? [access.secret, access.accessKeyId] : [access.token];
  return message.trim() === '' ? cause : { ...cause, serverMessage: sanitiseMessage(message, secrets) };
}

const ERRORS_BY_S3_CODE = new Map<string, RemoteError>([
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

function classifyBucketError(response: HttpResponse, message: string, nowMs: number): RemoteError | undefined {
  const code = findXmlElementText(decodeResponseText(response), 'Code') ?? '';
  if (code === 'SlowDown') return toRateLimitError(response, nowMs);
  // Garage and Backblaze use generic error codes for these, so match on the message.
  if (/invalid signature|no such key:/i.test(message)) return { kind: 'bad-token' };
  if (/date is too old/i.test(message)) return { kind: 'wrong-clock' };
  if (/storage cap exceeded|quota is reached/i.test(message)) return { kind: 'storage-full' };
  // This must follow the previous test, because it also matches "storage cap exceeded".
  if (/cap exceeded/i.test(message)) return { kind: 'daily-cap' };
  return ERRORS_BY_S3_CODE.get(code);
}

const PROTECTED_BRANCH_PATTERN = /protected[ -]branch|rule violations|pull request|status check|cannot commit to repo/i;
/** Another write got there first, so the file is no longer at the version that we sent. */
const WRITE_CONFLICT_PATTERN = /does not match|already exists|wasn't supplied|object does not exist/i;

function classifyRepositoryError(response: HttpResponse, message: string, nowMs: number): RemoteError | undefined {
  const { status, headers } = response;
  const isRateLimited = headers.get('x-ratelimit-remaining') === '0' || headers.has('retry-after');
  if (status === 403 && (isRateLimited || /rate limit/i.test(message))) return toRateLimitError(response, nowMs);
  if (status === 423 || (status === 403 && /was archived/i.test(message))) return { kind: 'archived' };
  if ([403, 409, 422].includes(status) && PROTECTED_BRANCH_PATTERN.test(decodeResponseText(response))) {
    return { kind: 'protected-branch' };
  }
  return [404, 422].includes(status) && WRITE_CONFLICT_PATTERN.test(message) ? { kind: 'busy', status } : undefined;
}

/**
 * The fallback, based on what each status means on any server. `busy` covers any temporary failure, including a timeout
 * or a conflict. A status with no rule is `refused` if the server sent a message, and `unexpected` if it didn't.
 */
function classifyStatus(response: HttpResponse, message: string, nowMs: number): RemoteError {
  const { status } = response;
  if (status === 401) return { kind: 'bad-token' };
  if (status === 403) return { kind: 'forbidden' };
  if (status === 404) return { kind: 'not-found' };
  if (status === 413) return { kind: 'upload-too-large' };
  if (status === 507) return { kind: 'storage-full' };
  if (status === 429) return toRateLimitError(response, nowMs);
  const isUnsupported = status === 501 || status === 505;
  if ((status >= 500 && !isUnsupported) || status === 408 || status === 409) return { kind: 'busy', status };
  return { kind: message === '' ? 'unexpected' : 'refused', status };
}

/**
 * Always wait at least a minute, which is GitHub's advice for when it gives no time. None of its limits lasts longer
 * than an hour.
 */
const MIN_RATE_LIMIT_WAIT_MS = 60_000;
const MAX_RATE_LIMIT_WAIT_MS = 3_600_000;

/**
 * Takes the wait from `retry-after` (in seconds) or, if the quota is used up, from `x-ratelimit-reset` (a Unix time in
 * seconds), and clamps it. A browser can only read these headers if the server exposes them.
 */
function toRateLimitError({ headers }: HttpResponse, nowMs: number): RemoteError {
  const isQuotaExhausted = headers.get('x-ratelimit-remaining') === '0';
  const untilResetMs = isQuotaExhausted ? Number(headers.get('x-ratelimit-reset')) * 1000 - nowMs : 0;
  const requestedWaitMs = Number(headers.get('retry-after')) * 1000 || untilResetMs || 0;
  return {
    kind: 'rate-limit',
    waitMs: Math.min(MAX_RATE_LIMIT_WAIT_MS, Math.max(MIN_RATE_LIMIT_WAIT_MS, requestedWaitMs)),
  };
}

const getJsonMessage = (json: unknown): string | undefined =>
  json instanceof Object && 'message' in json && typeof json.message === 'string' ? json.message : undefined;

const MAX_MESSAGE_CHARACTERS = 240;

/**
 * Redacts secrets, and shortens the message to one line. Some servers echo the token that they reject, and it mustn't
 * end up on screen or in the stored status.
 */
function sanitiseMessage(message: string, secrets: readonly string[]): string {
  const redactedMessage = secrets.reduce((text, secret) => text.replaceAll(secret, '…'), message);
  const line = redactedMessage.replace(/[\s\p{Cc}\p{Cf}]+/gu, ' ').trim();
  return line.length > MAX_MESSAGE_CHARACTERS ? `${line.slice(0, MAX_MESSAGE_CHARACTERS)}…` : line;
}
