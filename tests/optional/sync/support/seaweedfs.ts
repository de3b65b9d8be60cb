/** Runs a real SeaweedFS server with its S3 gateway on loopback, with telemetry off. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createBucketFactory, createSignedS3Client } from './buckets.ts';
import { installServer } from './install-servers.ts';
import { findFreePorts, LOOPBACK, runServer, type StorageServer } from './storage-server.ts';

const region = 'us-east-1';
const permissions = {
  owner: ['Admin', 'Read', 'Write', 'List'],
  learner: ['Read', 'Write', 'List'],
  reader: ['Read', 'List'],
};
const getSecret = (name: string): string => `secret/of+${name}`;
const getAccessKey = (name: string) => ({ accessKeyId: name, secret: getSecret(name) });
const identities = Object.entries(permissions).map(([name, actions]) => ({
  name,
  actions,
  credentials: [{ accessKey: name, secretKey: getSecret(name) }],
}));

/** Starts the server. Its buckets only allow cross-origin requests from `origin`. */
export async function startSeaweedFs(origin = 'https://quorum.example'): Promise<StorageServer> {
  const program = join(installServer('seaweedfs'), 'weed');
  const folder = mkdtempSync(join(tmpdir(), 'quorum-weed-'));
  writeFileSync(join(folder, 's3.json'), JSON.stringify({ identities }));
  const portOptions = ['s3', 'master', 'volume', 'filer'].flatMap((component) => [
    `${component}.port`,
    `${component}.port.grpc`,
  ]);
  const ports = await findFreePorts(portOptions.length);
  const options = {
    ...Object.fromEntries(portOptions.map((name, index) => [name, ports[index]])),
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
  const keys = { owner: getAccessKey('owner'), learner: getAccessKey('learner'), reader: getAccessKey('reader') };
  const requestAsOwner = createSignedS3Client(url, region, keys.owner);
  const stop = await runServer(
    [program, 'server', ...Object.entries(options).map(([name, value]) => `-${name}=${value}`)],
    { folder, env: { HOME: folder, WEED_MASTER_VOLUME_GROWTH_COPY_1: '1' } },
    async () => {
      await requestAsOwner('HEAD', 'ready').catch(() => requestAsOwner('PUT', 'ready'));
      await requestAsOwner('PUT', 'ready/file', 'The volume server takes writes.');
      return true;
    },
  );
  return {
    stop,
    newStorage: createBucketFactory({ url, region, origin, keys, create: (bucket) => requestAsOwner('PUT', bucket) }),
  };
}
