/**
 * Converts between the sync form's fields and a `RemoteAccess`: the location of a Git repository or S3 bucket, with its
 * credentials.
 */
import { failed, ok, type Result } from '#base/result.ts';
import { getRemoteUrl, isHttpsOrLoopback, type RemoteAccess } from '#optional/sync/worker/pairing.ts';
import { parseBucketUrl } from './bucket-url.ts';
import { GITHUB_API, parseRepositoryUrl } from './repository-url.ts';
import { type RemoteUrlError, toBaseUrl, parseWebUrl } from './web-url.ts';

/** `address` is the repository's or bucket's URL. `region` and `accessKeyId` only apply to buckets. */
export type AccessFields = Readonly<Record<'address' | 'region' | 'accessKeyId' | 'secret', string>>;

export interface AccessFieldError {
  readonly field: keyof AccessFields;
  readonly kind: RemoteUrlError | 'missing' | 'insecure' | 'other-server';
}

/**
 * Parses and validates the form. If the learner edits `previousAccess` and leaves the secret empty, the old secret is
 * reused, but only for the same server and access key ID.
 */
export function parseAccessFields(
  kind: RemoteAccess['kind'],
  fields: AccessFields,
  previousAccess?: RemoteAccess,
): Result<RemoteAccess, readonly AccessFieldError[]> {
  const parseResult = buildRemoteAccess(kind, fields, previousAccess);
  if (!parseResult.ok) {
    return failed([{ field: 'address', kind: fields.address.trim() === '' ? 'missing' : parseResult.error }]);
  }
  let access = parseResult.value;
  if (
    previousAccess !== undefined &&
    getSecret(access) === '' &&
    getAccessKeyId(access) === getAccessKeyId(previousAccess)
  ) {
    if (getOrigin(access) !== getOrigin(previousAccess)) return failed([{ field: 'secret', kind: 'other-server' }]);
    access =
      access.kind === 's3'
        ? { ...access, secret: getSecret(previousAccess) }
        : { ...access, token: getSecret(previousAccess) };
  }
  const errors = checkRemoteAccess(access);
  return errors.length === 0 ? ok(access) : failed(errors);
}

function buildRemoteAccess(
  kind: RemoteAccess['kind'],
  fields: AccessFields,
  previousAccess?: RemoteAccess,
): Result<RemoteAccess, RemoteUrlError> {
  const url = fields.address.trim();
  const secret = fields.secret.trim();
  const accessKeyId = fields.accessKeyId.trim();
  // A URL can be ambiguous, so if the learner hasn't changed it, keep the previous interpretation.
  const unchangedAccess =
    previousAccess !== undefined && url === getRemoteWebUrl(previousAccess) ? previousAccess : undefined;
  if (kind !== 's3') {
    const repository = unchangedAccess?.kind === kind ? ok(unchangedAccess) : parseRepositoryUrl(kind, url);
    return repository.ok ? ok({ kind, ...repository.value, token: secret }) : repository;
  }
  const bucket = parseBucketUrl(url, fields.region.trim(), accessKeyId);
  if (!bucket.ok) return bucket;
  return ok({
    kind,
    ...(unchangedAccess?.kind === kind ? unchangedAccess : bucket.value),
    region: bucket.value.region,
    accessKeyId,
    secret,
  });
}

const getSecret = (access: RemoteAccess): string => (access.kind === 's3' ? access.secret : access.token);
const getAccessKeyId = (access: RemoteAccess): string => (access.kind === 's3' ? access.accessKeyId : '');
const getOrigin = (access: RemoteAccess): string => new URL(getRemoteUrl(access)).origin;

/** Leaves the secret empty, because it's never shown again. */
export const toAccessFields = (access: RemoteAccess): AccessFields => ({
  address: getRemoteWebUrl(access),
  region: access.kind === 's3' ? access.region : '',
  accessKeyId: getAccessKeyId(access),
  secret: '',
});

/** Returns the URL that the learner knows the remote by, such as a repository's web page rather than its API URL. */
export function getRemoteWebUrl(access: RemoteAccess): string {
  if (access.kind === 's3') return getRemoteUrl(access);
  const site = access.api === GITHUB_API ? 'https://github.com' : access.api.replace(/\/api\/v\d$/, '');
  return `${site}/${access.repository}`;
}

/** Returns the validation errors, without contacting the server. */
export function checkRemoteAccess(access: RemoteAccess): readonly AccessFieldError[] {
  const isBucket = access.kind === 's3';
  const baseUrl = isBucket ? getRemoteUrl(access) : access.api;
  const parsedUrl = parseWebUrl(baseUrl);
  // These values go into HTTP headers, which only accept visible ASCII characters.
  const headerValues = isBucket
    ? { region: access.region, accessKeyId: access.accessKeyId, secret: access.secret }
    : { secret: access.token };
  const errors = Object.entries(headerValues).flatMap(([field, text]): AccessFieldError[] =>
    /^[!-~]{1,500}$/.test(text)
      ? []
      : [{ field: field as AccessFieldError['field'], kind: text ? 'malformed' : 'missing' }],
  );
  // A repository's name has the form `owner/name`.
  const hasValidName = isBucket || /^[\w-][\w.-]*\/\.?[\w-][\w.-]*$/.test(access.repository);
  if (!parsedUrl.ok || toBaseUrl(parsedUrl.value) !== baseUrl || !hasValidName) {
    return [{ field: 'address', kind: 'malformed' }, ...errors];
  }
  return isHttpsOrLoopback(parsedUrl.value) ? errors : [{ field: 'address', kind: 'insecure' }, ...errors];
}
