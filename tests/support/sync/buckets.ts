/** Makes buckets on a real S3 server, as their owner would. */
import { AwsClient } from 'aws4fetch';
import { buildCorsRule } from '#view/screens/sync/cors-rule.ts';
import { type StorageServer, readTextOrThrow } from './storage-server.ts';

interface AccessKey {
  readonly accessKeyId: string;
  readonly secret: string;
}

interface BucketServer {
  readonly url: string;
  readonly region: string;
  /** The site whose pages the buckets allow. */
  readonly origin: string;
  readonly keys: Readonly<Record<'owner' | 'learner' | 'reader', AccessKey>>;
  readonly create: (bucket: string) => Promise<unknown>;
}

export function createBucketFactory({ url, region, origin, keys, create }: BucketServer): StorageServer['newStorage'] {
  const asOwner = createSignedS3Client(url, region, keys.owner);
  let count = 0;
  return async () => {
    const bucket = `progress-${++count}`;
    await create(bucket);
    await asOwner('PUT', `${bucket}?cors`, corsXml(origin));
    const accessOf = (key: AccessKey) => ({ kind: 's3', address: `${url}/${bucket}`, region, ...key }) as const;
    return {
      access: accessOf(keys.learner),
      readOnly: accessOf(keys.reader),
      put: async (files) => {
        for (const [path, text] of Object.entries(files)) await asOwner('PUT', `${bucket}/${path}`, text);
      },
      empty: async () => {
        const list = await asOwner('GET', `${bucket}?list-type=2`);
        for (const [, key] of list.matchAll(/<Key>([^<]+)<\/Key>/g)) await asOwner('DELETE', `${bucket}/${key}`);
      },
    };
  };
}

/** Returns a function that sends a signed request, and rejects if the server refuses it. */
export function createSignedS3Client(url: string, region: string, { accessKeyId, secret }: AccessKey) {
  const client = new AwsClient({ accessKeyId, secretAccessKey: secret, service: 's3', region, retries: 0 });
  return (method: string, path: string, body?: string): Promise<string> =>
    readTextOrThrow(client.fetch(`${url}/${path}`, { method, ...(body !== undefined && { body }) }));
}

/** The rule that the screen shows, in the XML that the API takes. */
function corsXml(origin: string): string {
  const elements = Object.entries(buildCorsRule(origin)).flatMap(([name, value]) =>
    (Array.isArray(value) ? value.map((one) => [name.slice(0, -1), one]) : [[name, value]]).map(
      ([tag, text]) => `<${tag}>${text}</${tag}>`,
    ),
  );
  return `<CORSConfiguration><CORSRule>${elements.join('')}</CORSRule></CORSConfiguration>`;
}
