/** Creates buckets on a real S3 server, as their owner would. */
import { AwsClient } from 'aws4fetch';
import { buildCorsRule } from '#optional/sync/screens/cors-rule.ts';
import { type StorageServer, readTextOrThrow } from './storage-server.ts';

interface AccessKey {
  readonly accessKeyId: string;
  readonly secret: string;
}

interface BucketServer {
  readonly url: string;
  readonly region: string;
  /** The origin that the buckets' CORS rule allows. */
  readonly origin: string;
  readonly keys: Readonly<Record<'owner' | 'learner' | 'reader', AccessKey>>;
  /** Creates an empty bucket. */
  readonly create: (bucket: string) => Promise<unknown>;
}

export function createBucketFactory({ url, region, origin, keys, create }: BucketServer): StorageServer['newStorage'] {
  const requestAsOwner = createSignedS3Client(url, region, keys.owner);
  let bucketCount = 0;
  return async () => {
    const bucket = `progress-${++bucketCount}`;
    await create(bucket);
    await requestAsOwner('PUT', `${bucket}?cors`, buildCorsXml(origin));
    const buildAccess = (key: AccessKey) => ({ kind: 's3', address: `${url}/${bucket}`, region, ...key }) as const;
    return {
      access: buildAccess(keys.learner),
      readOnly: buildAccess(keys.reader),
      put: async (files) => {
        for (const [path, text] of Object.entries(files)) await requestAsOwner('PUT', `${bucket}/${path}`, text);
      },
      empty: async () => {
        const listingXml = await requestAsOwner('GET', `${bucket}?list-type=2`);
        for (const [, key] of listingXml.matchAll(/<Key>([^<]+)<\/Key>/g)) {
          await requestAsOwner('DELETE', `${bucket}/${key}`);
        }
      },
    };
  };
}

/**
 * Returns a function that sends a signed request and resolves with the response body. It rejects on an error status.
 */
export function createSignedS3Client(url: string, region: string, { accessKeyId, secret }: AccessKey) {
  const client = new AwsClient({ accessKeyId, secretAccessKey: secret, service: 's3', region, retries: 0 });
  return (method: string, path: string, body?: string): Promise<string> =>
    readTextOrThrow(client.fetch(`${url}/${path}`, { method, ...(body !== undefined && { body }) }));
}

/**
 * Converts the CORS rule that the sync screen shows into the XML that the S3 API expects. Each entry of a list becomes
 * an element with the singular name, such as `AllowedOrigin`.
 */
function buildCorsXml(origin: string): string {
  const elements = Object.entries(buildCorsRule(origin)).flatMap(([name, value]) =>
    (Array.isArray(value) ? value.map((entry) => [name.slice(0, -1), entry]) : [[name, value]]).map(
      ([tag, text]) => `<${tag}>${text}</${tag}>`,
    ),
  );
  return `<CORSConfiguration><CORSRule>${elements.join('')}</CORSRule></CORSConfiguration>`;
}
