/** Turns what a learner types or pastes into a `RemoteAccess`, and back. */
import { failed, ok, type Result } from '#base/result.ts';
import { getRemoteUrl, isHttpsOrLoopback, type RemoteAccess } from '#device/sync/pairing.ts';
import { parseBucketUrl } from './bucket-url.ts';
import { GITHUB_API, parseRepositoryUrl } from './repository-url.ts';
import { type RemoteUrlError, toBaseUrl, parseWebUrl } from './web-url.ts';

/** Only a bucket has a region and the id of an access key. */
export type AccessFields = Readonly<Record<'address' | 'region' | 'accessKeyId' | 'secret', string>>;

export interface AccessFieldError {
  readonly field: keyof AccessFields;
  readonly kind: RemoteUrlError | 'missing' | 'insecure' | 'other-server';
}

/** If the learner changes an `earlier` place and leaves the secret empty, it is kept, but never sent to another server. */
export function parseAccessFields(
  kind: RemoteAccess['kind'],
  fields: AccessFields,
  earlier?: RemoteAccess,
): Result<RemoteAccess, readonly AccessFieldError[]> {
  const read = readFields(kind, fields, earlier);
  if (!read.ok) return failed([{ field: 'address', kind: fields.address.trim() === '' ? 'missing' : read.error }]);
  let access = read.value;
  if (earlier !== undefined && secretOf(access) === '' && accessKeyIdOf(access) === accessKeyIdOf(earlier)) {
    if (originOf(access) !== originOf(earlier)) return failed([{ field: 'secret', kind: 'other-server' }]);
    access = access.kind === 's3' ? { ...access, secret: secretOf(earlier) } : { ...access, token: secretOf(earlier) };
  }
  const errors = checkRemoteAccess(access);
  return errors.length === 0 ? ok(access) : failed(errors);
}

function readFields(
  kind: RemoteAccess['kind'],
  fields: AccessFields,
  earlier?: RemoteAccess,
): Result<RemoteAccess, RemoteUrlError> {
  const address = fields.address.trim();
  const secret = fields.secret.trim();
  const accessKeyId = fields.accessKeyId.trim();
  // An address can have two readings, so one that was left as it is keeps its meaning.
  const unchanged = earlier !== undefined && address === getRemoteWebUrl(earlier) ? earlier : undefined;
  if (kind !== 's3') {
    const repository = unchanged?.kind === kind ? ok(unchanged) : parseRepositoryUrl(kind, address);
    return repository.ok ? ok({ kind, ...repository.value, token: secret }) : repository;
  }
  const bucket = parseBucketUrl(address, fields.region.trim(), accessKeyId);
  if (!bucket.ok) return bucket;
  return ok({
    kind,
    ...(unchanged?.kind === kind ? unchanged : bucket.value),
    region: bucket.value.region,
    accessKeyId,
    secret,
  });
}

const secretOf = (access: RemoteAccess): string => (access.kind === 's3' ? access.secret : access.token);
const accessKeyIdOf = (access: RemoteAccess): string => (access.kind === 's3' ? access.accessKeyId : '');
const originOf = (access: RemoteAccess): string => new URL(getRemoteUrl(access)).origin;

/** The fields without the secret, which is never shown again. */
export const toAccessFields = (access: RemoteAccess): AccessFields => ({
  address: getRemoteWebUrl(access),
  region: access.kind === 's3' ? access.region : '',
  accessKeyId: accessKeyIdOf(access),
  secret: '',
});

/** The address under which the learner knows the storage. */
export function getRemoteWebUrl(access: RemoteAccess): string {
  if (access.kind === 's3') return getRemoteUrl(access);
  const site = access.api === GITHUB_API ? 'https://github.com' : access.api.replace(/\/api\/v\d$/, '');
  return `${site}/${access.repository}`;
}

export function checkRemoteAccess(access: RemoteAccess): readonly AccessFieldError[] {
  const isBucket = access.kind === 's3';
  const address = isBucket ? getRemoteUrl(access) : access.api;
  const url = parseWebUrl(address);
  // These go into headers, which take only visible ASCII characters.
  const words = isBucket
    ? { region: access.region, accessKeyId: access.accessKeyId, secret: access.secret }
    : { secret: access.token };
  const errors = Object.entries(words).flatMap(([field, text]): AccessFieldError[] =>
    /^[!-~]{1,500}$/.test(text)
      ? []
      : [{ field: field as AccessFieldError['field'], kind: text ? 'malformed' : 'missing' }],
  );
  const isNamed = isBucket || /^[\w-][\w.-]*\/\.?[\w-][\w.-]*$/.test(access.repository);
  if (!url.ok || toBaseUrl(url.value) !== address || !isNamed) {
    return [{ field: 'address', kind: 'malformed' }, ...errors];
  }
  return isHttpsOrLoopback(url.value) ? errors : [{ field: 'address', kind: 'insecure' }, ...errors];
}
