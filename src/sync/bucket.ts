/** An S3-compatible bucket as a storage. It needs the permissions to list, get and put, and never deletes. */
import { AwsV4Signer } from 'aws4fetch';
import { failed, ok } from '#base/result.ts';
import type { Bytes } from './base64.ts';
import { faultOfStatus, type SyncNetwork, rateLimit, type Reply, sendRequest, textIn } from './http.ts';
import { MOST_FILES } from './limits.ts';
import type { Place } from './pairing.ts';
import { type Answer, FOLDER, type Remote, type RemoteFault, type RemoteFile } from './remote.ts';

/** A page of a list has up to 1,000 files, but a server may send fewer. */
const MOST_PAGES = 100;

const faultsByCode = new Map<string, RemoteFault>([
  ['InvalidAccessKeyId', { kind: 'bad-token' }],
  ['SignatureDoesNotMatch', { kind: 'bad-token' }],
  ['ExpiredToken', { kind: 'bad-token' }],
  ['InvalidToken', { kind: 'bad-token' }],
  ['AuthorizationHeaderMalformed', { kind: 'wrong-region' }],
  ['IllegalLocationConstraintException', { kind: 'wrong-region' }],
  ['RequestTimeTooSkewed', { kind: 'wrong-clock' }],
  ['EntityTooLarge', { kind: 'storage-full' }],
  ['QuotaExceeded', { kind: 'storage-full' }],
  ['RequestTimeout', { kind: 'busy', status: 400 }],
  // The file was deleted after we had listed it.
  ['NoSuchKey', { kind: 'busy', status: 404 }],
]);

export function openBucket(place: Extract<Place, { kind: 's3' }>, network: SyncNetwork): Remote {
  /** How far the server's clock is ahead of ours. S3 refuses a signature whose time is more than 15 minutes off. */
  let skewMs: number | null = null;

  async function ask(path: string, body?: Bytes): Answer<Reply> {
    const [url, method] = [place.address + path, body ? 'PUT' : 'GET'] as const;
    const { headers } = await new AwsV4Signer({
      url,
      method,
      service: 's3',
      region: place.region,
      accessKeyId: place.accessKeyId,
      secretAccessKey: place.secret,
      datetime: new Date(network.nowMs() + (skewMs ?? 0)).toISOString().replace(/[:-]|\.\d+/g, ''),
    }).sign();
    const reply = await sendRequest(network, url, { method, headers, ...(body && { body }) });
    if (!reply.ok || reply.value.status < 400) return reply;
    const xml = textIn(reply.value);
    const code = elementIn(xml, 'Code') ?? '';
    const serverMs = Date.parse(elementIn(xml, 'ServerTime') ?? reply.value.headers.get('date') ?? '');
    if (code === 'RequestTimeTooSkewed' && skewMs === null && !Number.isNaN(serverMs)) {
      skewMs = serverMs - network.nowMs();
      return ask(path, body);
    }
    if (code === 'SlowDown') return failed(rateLimit(reply.value, network.nowMs()));
    return failed(faultsByCode.get(code) ?? faultOfStatus(reply.value, network.nowMs()));
  }

  return {
    list: async () => {
      const files: RemoteFile[] = [];
      let next = '';
      for (let page = 0; page < MOST_PAGES && files.length <= MOST_FILES; page++) {
        const reply = await ask(`?list-type=2&prefix=${encodeURIComponent(FOLDER)}${next}`);
        if (!reply.ok) return reply;
        const xml = textIn(reply.value);
        // An answer that is not a whole list must not pass for an empty bucket.
        if (!xml.includes('</ListBucketResult>')) return failed({ kind: 'unexpected', status: reply.value.status });
        files.push(...filesIn(xml));
        if (elementIn(xml, 'IsTruncated') !== 'true') return ok(files);
        next = `&continuation-token=${encodeURIComponent(elementIn(xml, 'NextContinuationToken') ?? '')}`;
      }
      return failed({ kind: 'too-large' });
    },
    read: async ({ name, version }) => {
      const reply = await ask(`/${FOLDER}${name}`);
      return reply.ok ? ok({ content: reply.value.body, version: versionOf(reply.value) ?? version }) : reply;
    },
    // Not every server has conditional writes. We do without them, since the next list shows what a file has become.
    write: async (name, content) => {
      const reply = await ask(`/${FOLDER}${name}`, content);
      return reply.ok ? ok(versionOf(reply.value)) : reply;
    },
  };
}

const bare = (tag: string): string => tag.replace(/^W\/|"/g, '');

/** `null` if the CORS rule does not expose the header. */
function versionOf({ headers }: Reply): string | null {
  const tag = headers.get('etag');
  return tag === null ? null : bare(tag);
}

function filesIn(xml: string): readonly RemoteFile[] {
  return xml
    .split('<Contents>')
    .slice(1)
    .map((entry) => ({
      name: (elementIn(entry, 'Key') ?? '').slice(FOLDER.length),
      version: bare(elementIn(entry, 'ETag') ?? ''),
      bytes: Number(elementIn(entry, 'Size')),
    }))
    .filter(({ name }) => name !== '' && !name.includes('/'));
}

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

/** The text of the first element with this name. Workers have no XML parser, and these elements hold only text. */
function elementIn(xml: string, name: string): string | undefined {
  return new RegExp(`<${name}>([^<]*)</${name}>`)
    .exec(xml)?.[1]
    ?.replace(/&(?:#(\d{1,5}|x[\da-f]{1,4})|(amp|lt|gt|quot|apos));/gi, (whole, code?: string, entity?: string) =>
      code === undefined ? (entities[entity ?? ''] ?? whole) : String.fromCharCode(Number(`0${code}`)),
    );
}
