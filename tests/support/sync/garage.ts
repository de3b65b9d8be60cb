/** Runs a real Garage with one node on loopback. It has no telemetry unless one is configured. */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { createBucketFactory } from './buckets.ts';
import { installServer } from './install-servers.ts';
import { findFreePorts, LOOPBACK, runServer, type StorageServer } from './storage-server.ts';

/** Garage refuses every other region, and no address tells this one. */
const region = 'garage';

const settings = (folder: string, s3Port: number, rpcPort: number): string => `
metadata_dir = ${JSON.stringify(join(folder, 'meta'))}
data_dir = ${JSON.stringify(join(folder, 'data'))}
db_engine = "sqlite"
replication_factor = 1
rpc_bind_addr = "${LOOPBACK}:${rpcPort}"
rpc_public_addr = "${LOOPBACK}:${rpcPort}"
rpc_secret = "${randomBytes(32).toString('hex')}"
[s3_api]
s3_region = "${region}"
api_bind_addr = "${LOOPBACK}:${s3Port}"
`;

const newAccessKey = () => ({
  accessKeyId: `GK${randomBytes(12).toString('hex')}`,
  secret: randomBytes(32).toString('hex'),
});

/** Its buckets allow pages from `origin`, and no others. */
export async function startGarage(origin = 'https://quorum.example'): Promise<StorageServer> {
  const program = join(installServer('garage'), 'garage');
  const folder = mkdtempSync(join(tmpdir(), 'quorum-garage-'));
  const [s3Port = 0, rpcPort = 0] = await findFreePorts(2);
  const env = { HOME: folder, GARAGE_CONFIG_FILE: join(folder, 'garage.toml') };
  writeFileSync(env.GARAGE_CONFIG_FILE, settings(folder, s3Port, rpcPort));
  const garage = async (...words: readonly string[]) => (await promisify(execFile)(program, words, { env })).stdout;
  const stop = await runServer([program, 'server'], { folder, env }, async () => (await garage('status')) !== '');
  const [node = ''] = (await garage('node', 'id', '--quiet')).split('@');
  await garage('layout', 'assign', '--zone', 'here', '--capacity', '1G', node);
  await garage('layout', 'apply', '--version', '1');
  const keys = { owner: newAccessKey(), learner: newAccessKey(), reader: newAccessKey() };
  for (const [name, key] of Object.entries(keys)) {
    await garage('key', 'import', '--yes', '-n', name, key.accessKeyId, key.secret);
  }
  const create = async (bucket: string): Promise<void> => {
    await garage('bucket', 'create', bucket);
    await garage('bucket', 'allow', '--key', 'owner', '--read', '--write', '--owner', bucket);
    await garage('bucket', 'allow', '--key', 'learner', '--read', '--write', bucket);
    await garage('bucket', 'allow', '--key', 'reader', '--read', bucket);
  };
  return {
    stop,
    newStorage: createBucketFactory({ url: `http://${LOOPBACK}:${s3Port}`, region, origin, keys, create }),
  };
}
