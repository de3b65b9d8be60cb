/** Turns what a learner types or pastes into the place of a storage, and back. */
import { failed, ok, type Result } from '#base/result.ts';
import { isPrivateChannel, type Place } from '#sync/pairing.ts';

/** Only a bucket has a region and the id of an access key. */
export type PlaceFields = Readonly<Record<'address' | 'region' | 'accessKeyId' | 'secret', string>>;

export interface FieldFault {
  readonly field: keyof PlaceFields;
  readonly kind: 'missing' | 'malformed' | 'insecure';
}

const GITHUB_API = 'https://api.github.com';
const apiPaths = { github: '/api/v3', gitea: '/api/v1' } as const;

export function placeFrom(kind: Place['kind'], fields: PlaceFields): Result<Place, readonly FieldFault[]> {
  const [address, secret] = [fields.address.trim(), fields.secret.trim()];
  const place: Place =
    kind === 's3'
      ? {
          kind,
          address: plain(urlOf(address)) ?? address,
          region: fields.region.trim() || regionIn(address),
          accessKeyId: fields.accessKeyId.trim(),
          secret,
        }
      : { kind, ...repositoryAt(kind, address), token: secret };
  const faults = faultsOf(place);
  return faults.length === 0 ? ok(place) : failed(faults);
}

/** The fields without the secret, which is never shown again. */
export const placeFieldsOf = (place: Place): PlaceFields =>
  place.kind === 's3'
    ? { address: place.address, region: place.region, accessKeyId: place.accessKeyId, secret: '' }
    : { address: webAddressOf(place), region: '', accessKeyId: '', secret: '' };

/** The address under which the learner knows the storage. */
export function webAddressOf(place: Place): string {
  if (place.kind === 's3') return place.address;
  const site = place.api === GITHUB_API ? 'https://github.com' : place.api.replace(/\/api\/v\d$/, '');
  return `${site}/${place.repository}`;
}

export function faultsOf(place: Place): readonly FieldFault[] {
  const isBucket = place.kind === 's3';
  const address = isBucket ? place.address : place.api;
  const url = urlOf(address);
  const isWellFormed = plain(url) === address && (isBucket || /^[\w-][\w.-]*\/\.?[\w-][\w.-]*$/.test(place.repository));
  // These go into headers, which take only visible ASCII characters.
  const words = isBucket
    ? { region: place.region, accessKeyId: place.accessKeyId, secret: place.secret }
    : { secret: place.token };
  const faults = Object.entries(words).flatMap(([field, text]): FieldFault[] =>
    /^[!-~]{1,500}$/.test(text) ? [] : [{ field: field as FieldFault['field'], kind: text ? 'malformed' : 'missing' }],
  );
  if (url === null || !isWellFormed) return [{ field: 'address', kind: address ? 'malformed' : 'missing' }, ...faults];
  return isPrivateChannel(url) ? faults : [{ field: 'address', kind: 'insecure' }, ...faults];
}

/** Takes `owner/name`, the address of a repository's page, or the one that it is cloned from. */
function repositoryAt(kind: 'github' | 'gitea', typed: string): { readonly api: string; readonly repository: string } {
  const isShort = kind === 'github' && /^[\w-]+\/[\w.-]+$/.test(typed);
  const url = urlOf(isShort ? `github.com/${typed}` : typed.replace(/^git@([^:]+):/, '$1/'));
  if (plain(url) === null || url === null) return { api: typed, repository: '' };
  const path = url.pathname.replace(/(\.git)?\/*$/, '').split('/');
  if (/^(www\.)?github\.com$/.test(url.host) && kind === 'github') {
    return { api: GITHUB_API, repository: path.slice(1, 3).join('/') };
  }
  return { api: url.origin + path.slice(0, -2).join('/') + apiPaths[kind], repository: path.slice(-2).join('/') };
}

function urlOf(typed: string): URL | null {
  try {
    return /\s/.test(typed) ? null : new URL(typed.includes('://') ? typed : `https://${typed}`);
  } catch {
    return null;
  }
}

/** The address without a query and without a slash at its end. One with a password or another scheme gives `null`. */
const plain = (url: URL | null): string | null =>
  url && /^https?:$/.test(url.protocol) && url.username + url.password === ''
    ? url.origin + url.pathname.replace(/\/+$/, '')
    : null;

/** Many services name the region in the address, and most others accept the region that Amazon began with. */
const regionIn = (address: string): string =>
  /\bs3[.-](?:dualstack\.)?([a-z]+(?:-[a-z]+)+-\d+)\./.exec(address)?.[1] ?? 'us-east-1';
