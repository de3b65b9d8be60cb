/** An S3-compatible bucket as a storage. It needs the permissions to list, get and put, and never deletes. */
import { AwsV4Signer } from 'aws4fetch';
import { failed, ok } from '#base/result.ts';
import type { Bytes } from './base64.ts';
import { findXmlElementText, type SyncNetwork, type HttpResponse, sendRequest, decodeResponseText } from './http.ts';
import { MAX_REMOTE_FILES } from './sync-limits.ts';
import { getRemoteUrl, type RemoteAccess } from './pairing.ts';
import { classifyErrorResponse } from './error-responses.ts';
import { type RemoteResult, REMOTE_FOLDER, type Remote, type RemoteError, type RemoteFile } from './remote.ts';

type Bucket = Extract<RemoteAccess, { kind: 's3' }>;

/** A page of a list has up to 1,000 files, but a server may send fewer. */
const MOST_PAGES = 100;

/** A server takes a folder at the end of the address for the name of a file, and answers in one of these ways. */
const afterFolder: ReadonlySet<RemoteError['kind']> = new Set([
  'not-found',
  'forbidden',
  'unexpected',
  'refused',
  'no-cors',
]);

export function openBucket(given: Bucket, network: SyncNetwork): Remote {
  let access = given;
  /** How far the server's clock is ahead of ours. S3 refuses a signature whose time is more than 15 minutes off. */
  let skewMs: number | null = null;
  /** The region that the server has named in place of ours. */
  let region: string | undefined;

  async function ask(address: string, body?: Bytes): Promise<RemoteResult<HttpResponse>> {
    // The signer reads a plus as a space, and servers do not, so the signature would be refused.
    const url = address.replaceAll('+', '%2B');
    const method = body ? 'PUT' : 'GET';
    const { headers } = await new AwsV4Signer({
      url,
      method,
      service: 's3',
      region: region ?? access.region,
      accessKeyId: access.accessKeyId,
      secretAccessKey: access.secret,
      datetime: new Date(network.nowMs() + (skewMs ?? 0)).toISOString().replace(/[:-]|\.\d+/g, ''),
    }).sign();
    const reply = await sendRequest(network, url, { method, headers, ...(body && { body }) });
    if (!reply.ok || reply.value.status < 400) return reply;
    const xml = decodeResponseText(reply.value);
    const cause = classifyErrorResponse(reply.value, access, network.nowMs());
    const serverMs = Date.parse(findXmlElementText(xml, 'ServerTime') ?? reply.value.headers.get('date') ?? '');
    if (cause.kind === 'wrong-clock' && skewMs === null && !Number.isNaN(serverMs)) {
      skewMs = serverMs - network.nowMs();
      return ask(url, body);
    }
    const named =
      findXmlElementText(xml, 'Region') ??
      /expecting '([^']+)'/.exec(findXmlElementText(xml, 'Message') ?? '')?.[1] ??
      '';
    if (cause.kind === 'wrong-region' && region === undefined && /^[\w-]{1,64}$/.test(named)) {
      region = named;
      return ask(url, body);
    }
    return failed(cause);
  }

  async function list(): Promise<RemoteResult<readonly RemoteFile[]>> {
    const prefix =
      access.folder === undefined ? REMOTE_FOLDER : `${decodeURIComponent(access.folder)}/${REMOTE_FOLDER}`;
    const files: RemoteFile[] = [];
    let next = '';
    for (let page = 0; page < MOST_PAGES && files.length <= MAX_REMOTE_FILES; page++) {
      const reply = await ask(`${access.address}?list-type=2&prefix=${encodeURIComponent(prefix)}${next}`);
      if (!reply.ok) return reply;
      const xml = decodeResponseText(reply.value);
      // An answer that is not a whole list must not pass for an empty bucket.
      if (!xml.includes('</ListBucketResult>')) return failed({ kind: 'unexpected', status: reply.value.status });
      files.push(...filesIn(xml, prefix));
      if (findXmlElementText(xml, 'IsTruncated') !== 'true') return ok(files);
      next = `&continuation-token=${encodeURIComponent(findXmlElementText(xml, 'NextContinuationToken') ?? '')}`;
    }
    return failed({ kind: 'too-large' });
  }

  return {
    locate: async () => {
      access = given;
      const listed = await list();
      if (listed.ok) return ok({ ...access, region: region ?? access.region });
      for (const reading of afterFolder.has(listed.error.kind) ? otherReadingsOf(given) : []) {
        access = reading;
        if ((await list()).ok) return ok({ ...access, region: region ?? access.region });
      }
      return listed;
    },
    list,
    read: async ({ name, version }) => {
      const reply = await ask(`${getRemoteUrl(access)}/${REMOTE_FOLDER}${name}`);
      if (reply.ok) return ok({ content: reply.value.body, version: versionOf(reply.value) ?? version });
      // The file was deleted after we had listed it.
      return reply.error.kind === 'not-found' ? failed({ ...reply.error, kind: 'busy', status: 404 }) : reply;
    },
    // Not every server has conditional writes. We do without them, since the next list shows what a file has become.
    write: async (name, content) => {
      const reply = await ask(`${getRemoteUrl(access)}/${REMOTE_FOLDER}${name}`, content);
      return reply.ok ? ok(versionOf(reply.value)) : reply;
    },
  };
}

/** We look for the bucket among this many parts of a path, as in `/storage/v1/s3/my-bucket`. */
const MOST_PARTS_TO_BUCKET = 4;

/**
 * The name of a bucket may stand in the host or in the path, so any part of the path may be where a folder begins. If
 * the address ends in Quorum's own folder, that is the one which the learner means.
 */
function otherReadingsOf(access: Bucket): readonly Bucket[] {
  if (access.folder !== undefined) return [];
  const { origin, pathname } = new URL(access.address);
  const parts = pathname.split('/').filter(Boolean);
  const ends = Array.from({ length: Math.min(parts.length, MOST_PARTS_TO_BUCKET + 1) }, (_, end) => end);
  return ends.toReversed().map((end) => {
    const folders = parts.slice(end, `${parts.at(-1)}/` === REMOTE_FOLDER ? -1 : undefined);
    const folder = folders.map((name) => encodeURIComponent(decodeURIComponent(name))).join('/');
    return { ...access, address: [origin, ...parts.slice(0, end)].join('/'), ...(folder !== '' && { folder }) };
  });
}

const bare = (tag: string): string => tag.replace(/^W\/|"/g, '');

/** `null` if the CORS rule does not expose the header. */
function versionOf({ headers }: HttpResponse): string | null {
  const tag = headers.get('etag');
  return tag === null ? null : bare(tag);
}

function filesIn(xml: string, prefix: string): readonly RemoteFile[] {
  return xml
    .split('<Contents>')
    .slice(1)
    .map((entry) => ({
      name: (findXmlElementText(entry, 'Key') ?? '').slice(prefix.length),
      version: bare(findXmlElementText(entry, 'ETag') ?? ''),
      bytes: Number(findXmlElementText(entry, 'Size')),
    }))
    .filter(({ name }) => name !== '' && !name.includes('/'));
}
