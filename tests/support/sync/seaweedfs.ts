/** Runs a real SeaweedFS with its S3 gateway on loopback, with telemetry off. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AwsClient } from 'aws4fetch';
import { corsRuleFor } from '#screens/sync/cors-rule.ts';
import { installServer } from './install-servers.ts';
import { freePorts, LOOPBACK, runServer, type StorageServer, succeeded } from './storage-server.ts';

const region = 'us-east-1';
const rights = {
  owner: ['Admin', 'Read', 'Write', 'List'],
  learner: ['Read', 'Write', 'List'],
  reader: ['Read', 'List'],
};
const secretOf = (name: string): string => `secret/of+${name}`;
const identities = Object.entries(rights).map(([name, actions]) => ({
  name,
  actions,
  credentials: [{ accessKey: name, secretKey: secretOf(name) }],
}));

/** The rule that the screen shows, in the XML that the API takes. */
function corsXml(origin: string): string {
  const elements = Object.entries(corsRuleFor(origin)).flatMap(([name, value]) =>
    (Array.isArray(value) ? value.map((one) => [name.slice(0, -1), one]) : [[name, value]]).map(
      ([tag, text]) => `<${tag}>${text}</${tag}>`,
    ),
  );
  return `<CORSConfiguration><CORSRule>${elements.join('')}</CORSRule></CORSConfiguration>`;
}

/** Its buckets allow pages from `origin`, and no others. */
export async function startSeaweedFs(origin = 'https://quorum.example'): Promise<StorageServer> {
  const weed = join(installServer('seaweedfs'), 'weed');
  const folder = mkdtempSync(join(tmpdir(), 'quorum-weed-'));
  writeFileSync(join(folder, 's3.json'), JSON.stringify({ identities }));
  const names = ['s3', 'master', 'volume', 'filer'].flatMap((part) => [`${part}.port`, `${part}.port.grpc`]);
  const ports = await freePorts(names.length);
  const options = {
    ...Object.fromEntries(names.map((name, index) => [name, ports[index]])),
    dir: folder,
    ip: LOOPBACK,
    'ip.bind': LOOPBACK,
    'master.telemetry': false,
    'master.peers': 'none',
    'master.volumeSizeLimitMB': 64,
    'volume.max': 500,
    'volume.minFreeSpace': '50MiB',
    'filer.localSocket': join(folder, 'filer.sock'),
    s3: true,
    's3.config': join(folder, 's3.json'),
    's3.localSocket': join(folder, 's3.sock'),
    's3.port.iceberg': 0,
  };
  const url = `http://${LOOPBACK}:${ports[0]}`;
  const owner = new AwsClient({
    accessKeyId: 'owner',
    secretAccessKey: secretOf('owner'),
    service: 's3',
    region,
    retries: 0,
  });
  const asOwner = (method: string, path: string, body?: string): Promise<string> =>
    succeeded(owner.fetch(`${url}/${path}`, { method, ...(body !== undefined && { body }) }));
  const stop = await runServer(
    [weed, 'server', ...Object.entries(options).map(([name, value]) => `-${name}=${value}`)],
    { folder, env: { HOME: folder, WEED_MASTER_VOLUME_GROWTH_COPY_1: '1' } },
    async () => {
      await asOwner('HEAD', 'ready').catch(() => asOwner('PUT', 'ready'));
      await asOwner('PUT', 'ready/file', 'The volume server takes writes.');
      return true;
    },
  );
  let count = 0;

  return {
    stop,
    newStorage: async () => {
      const bucket = `progress-${++count}`;
      await asOwner('PUT', bucket);
      await asOwner('PUT', `${bucket}?cors`, corsXml(origin));
      const placeOf = (name: string) =>
        ({ kind: 's3', address: `${url}/${bucket}`, region, accessKeyId: name, secret: secretOf(name) }) as const;
      return {
        place: placeOf('learner'),
        readOnly: placeOf('reader'),
        put: async (files) => {
          for (const [path, text] of Object.entries(files)) await asOwner('PUT', `${bucket}/${path}`, text);
        },
        empty: async () => {
          const list = await asOwner('GET', `${bucket}?list-type=2`);
          for (const [, key] of list.matchAll(/<Key>([^<]+)<\/Key>/g)) await asOwner('DELETE', `${bucket}/${key}`);
        },
      };
    },
  };
}
