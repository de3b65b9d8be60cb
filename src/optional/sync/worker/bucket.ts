/** A sync remote in an S3-compatible bucket. It needs permission to list, get and put, and never deletes anything. */
import { AwsV4Signer } from 'aws4fetch';
import { failed, ok } from '#base/result.ts';
import type { Bytes } from '#device/storage/encoding/base64.ts';
import { findXmlElementText, type SyncNetwork, type HttpResponse, sendRequest, decodeResponseText } from './http.ts';
import { MAX_REMOTE_FILES } from './sync-limits.ts';
import { getRemoteUrl, type RemoteAccess } from './pairing.ts';
import { classifyErrorResponse } from './error-responses.ts';
import { type RemoteResult, REMOTE_FOLDER, type Remote, type RemoteError, type RemoteFile } from './remote.ts';

type BucketAccess = Extract<RemoteAccess, { kind: 's3' }>;

/** A listing has up to 1,000 files per page, but a server may send fewer. */
const MAX_LIST_PAGES = 100;

/** If the bucket's URL ends in a folder, the server treats it as a file name, and fails in one of these ways. */
const FOLDER_IN_URL_ERRORS: ReadonlySet<RemoteError['kind']> = new Set([
  'not-found',
  'forbidden',
  'unexpected',
  'refused',
  'no-cors',
]);

export function openBucket(initialAccess: BucketAccess, network: SyncNetwork): Remote {
  // `locate` replaces this while it tries the ways to split the URL into a bucket and a folder.
  let access = initialAccess;
  /**
   * How far the server's clock is ahead of ours, or `null` until the server rejects our time. S3 rejects a signature
   * whose time is off by more than 15 minutes.
   */
  let clockSkewMs: number | null = null;
  /** The region that the server told us to use instead of the configured one. */
  let correctedRegion: string | undefined;

  /**
   * Sends a signed GET, or a PUT if there's a body. An error status becomes a failure. If the server rejects our clock
   * or region, this adopts the server's value and retries, at most once for each.
   */
  async function ask(rawUrl: string, body?: Bytes): Promise<RemoteResult<HttpResponse>> {
    // The signer treats `+` as a space but servers don't, so the signature would be rejected.
    const url = rawUrl.replaceAll('+', '%2B');
    const method = body ? 'PUT' : 'GET';
    const { headers } = await new AwsV4Signer({
      url,
      method,
      service: 's3',
      region: correctedRegion ?? access.region,
      accessKeyId: access.accessKeyId,
      secretAccessKey: access.secret,
      // The format is 20260301T090000Z.
      datetime: new Date(network.nowMs() + (clockSkewMs ?? 0)).toISOString().replace(/[:-]|\.\d+/g, ''),
    }).sign();
    const response = await sendRequest(network, url, { method, headers, ...(body && { body }) });
    if (!response.ok || response.value.status < 400) return response;
    const xml = decodeResponseText(response.value);
    const remoteError = classifyErrorResponse(response.value, access, network.nowMs());
    const serverTimeMs = Date.parse(findXmlElementText(xml, 'ServerTime') ?? response.value.headers.get('date') ?? '');
    if (remoteError.kind === 'wrong-clock' && clockSkewMs === null && !Number.isNaN(serverTimeMs)) {
      clockSkewMs = serverTimeMs - network.nowMs();
      return ask(url, body);
    }
    const suggestedRegion =
      findXmlElementText(xml, 'Region') ??
      /expecting '([^']+)'/.exec(findXmlElementText(xml, 'Message') ?? '')?.[1] ??
      '';
    if (remoteError.kind === 'wrong-region' && correctedRegion === undefined && /^[\w-]{1,64}$/.test(suggestedRegion)) {
      correctedRegion = suggestedRegion;
      return ask(url, body);
    }
    return failed(remoteError);
  }

  async function list(): Promise<RemoteResult<readonly RemoteFile[]>> {
    const prefix =
      access.folder === undefined ? REMOTE_FOLDER : `${decodeURIComponent(access.folder)}/${REMOTE_FOLDER}`;
    const files: RemoteFile[] = [];
    let token = '';
    for (let page = 0; page < MAX_LIST_PAGES && files.length <= MAX_REMOTE_FILES; page++) {
      const tokenParam = token && `&continuation-token=${encodeURIComponent(token)}`;
      // The delimiter leaves out the contents of subfolders.
      const response = await ask(
        `${access.address}?list-type=2&prefix=${encodeURIComponent(prefix)}&delimiter=%2F${tokenParam}`,
      );
      if (!response.ok) return response;
      const xml = decodeResponseText(response.value);
      // Don't mistake a truncated or unrelated response for an empty bucket.
      if (!xml.includes('</ListBucketResult>')) return failed({ kind: 'unexpected', status: response.value.status });
      files.push(...parseFileList(xml, prefix));
      if (findXmlElementText(xml, 'IsTruncated') !== 'true') return ok(files);
      const nextToken = findXmlElementText(xml, 'NextContinuationToken');
      // Without a new token, the next request would only return a page that we already have.
      if (!nextToken || nextToken === token) return failed({ kind: 'unexpected', status: response.value.status });
      token = nextToken;
    }
    return failed({ kind: 'too-large' });
  }

  return {
    // Try the URL as it was entered. If that fails as though it ended in a folder, use the first split that can be
    // listed.
    locate: async () => {
      access = initialAccess;
      const listResult = await list();
      if (listResult.ok) return ok({ ...access, region: correctedRegion ?? access.region });
      for (const candidate of FOLDER_IN_URL_ERRORS.has(listResult.error.kind)
        ? listFolderCandidates(initialAccess)
        : []) {
        access = candidate;
        if ((await list()).ok) return ok({ ...access, region: correctedRegion ?? access.region });
      }
      return listResult;
    },
    list,
    read: async ({ name, version }) => {
      const response = await ask(`${getRemoteUrl(access)}/${REMOTE_FOLDER}${name}`);
      if (response.ok) return ok({ content: response.value.body, version: getFileVersion(response.value) ?? version });
      // The file was deleted after we listed it, so report an error that gets retried.
      return response.error.kind === 'not-found' ? failed({ ...response.error, kind: 'busy', status: 404 }) : response;
    },
    // Not every server supports conditional writes. We don't need them, because the next listing shows each file's
    // current version.
    write: async (name, content) => {
      const response = await ask(`${getRemoteUrl(access)}/${REMOTE_FOLDER}${name}`, content);
      return response.ok ? ok(getFileVersion(response.value)) : response;
    },
  };
}

/** The bucket's name is looked for within this many path segments, as in `/storage/v1/s3/my-bucket`. */
const MAX_BUCKET_PATH_SEGMENTS = 4;

/**
 * Lists the ways to split the URL into a bucket and a folder, longest bucket URL first. The bucket's name can be in the
 * host or the path, so the folder could start at any segment. A trailing `REMOTE_FOLDER` is dropped, because it's
 * appended to every request anyway.
 */
function listFolderCandidates(access: BucketAccess): readonly BucketAccess[] {
  if (access.folder !== undefined) return [];
  const { origin, pathname } = new URL(access.address);
  const segments = pathname.split('/').filter(Boolean);
  const splitIndexes = Array.from(
    { length: Math.min(segments.length, MAX_BUCKET_PATH_SEGMENTS + 1) },
    (_, splitIndex) => splitIndex,
  );
  return splitIndexes.toReversed().map((splitIndex) => {
    const folderSegments = segments.slice(splitIndex, `${segments.at(-1)}/` === REMOTE_FOLDER ? -1 : undefined);
    const folder = folderSegments.map((name) => encodeURIComponent(decodeURIComponent(name))).join('/');
    return {
      ...access,
      address: [origin, ...segments.slice(0, splitIndex)].join('/'),
      ...(folder !== '' && { folder }),
    };
  });
}

/** Removes the quotes and the weak prefix, so `W/"abc"` becomes `abc`. */
const normaliseEtag = (etag: string): string => etag.replace(/^W\/|"/g, '');

/** Returns the ETag, or `null` if the bucket's CORS rule doesn't expose that header. */
function getFileVersion({ headers }: HttpResponse): string | null {
  const etag = headers.get('etag');
  return etag === null ? null : normaliseEtag(etag);
}

function parseFileList(xml: string, prefix: string): readonly RemoteFile[] {
  return xml
    .split('<Contents>')
    .slice(1)
    .map((entry) => ({
      name: (findXmlElementText(entry, 'Key') ?? '').slice(prefix.length),
      version: normaliseEtag(findXmlElementText(entry, 'ETag') ?? ''),
      bytes: Number(findXmlElementText(entry, 'Size')),
    }))
    .filter(({ name }) => name !== '' && !name.includes('/'));
}
