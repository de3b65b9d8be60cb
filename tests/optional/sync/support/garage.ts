/**
 * Runs Garage, an S3-compatible object store, as a single node on loopback. Garage sends no telemetry unless it's
 * configured to.
 */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { createBucketFactory } from './buckets.ts';
import { installServer } from './install-servers.ts';
import { findFreePorts, LOOPBACK, runServer, type StorageServer } from './storage-server.ts';

/** Clients must sign their requests with this region, and they can't infer it from the URL. */
const region = 'garage';

const buildConfig = (folder: string, s3Port: number, rpcPort: number): string => `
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

const createAccessKey = () => ({
  // A Garage key ID is "GK" followed by 24 hex digits.
  accessKeyId: `GK${randomBytes(12).toString('hex')}`,
  secret: randomBytes(32).toString('hex'),
});

/** Starts the server. Its buckets only allow cross-origin requests from `origin`. */
export async function startGarage(origin = 'https://quorum.example'): Promise<StorageServer> {
  const program = join(installServer('garage'), 'garage');
  const folder = mkdtempSync(join(tmpdir(), 'quorum-garage-'));
  const [s3Port = 0, rpcPort = 0] = await findFreePorts(2);
  const env = { HOME: folder, GARAGE_CONFIG_FILE: join(folder, 'garage.toml') };
  writeFileSync(env.GARAGE_CONFIG_FILE, buildConfig(folder, s3Port, rpcPort));
  const runGarage = async (...args: readonly string[]) => (await promisify(execFile)(program, args, { env })).stdout;
  // The server is ready once `garage status` prints something.
  const stop = await runServer([program, 'server'], { folder, env }, async () => (await runGarage('status')) !== '');
  const [nodeId = ''] = (await runGarage('node', 'id', '--quiet')).split('@');
  await runGarage('layout', 'assign', '--zone', 'here', '--capacity', '1G', nodeId);
  await runGarage('layout', 'apply', '--version', '1');
  const keys = { owner: createAccessKey(), learner: createAccessKey(), reader: createAccessKey() };
  for (const [name, key] of Object.entries(keys)) {
    await runGarage('key', 'import', '--yes', '-n', name, key.accessKeyId, key.secret);
  }
  const createBucket = async (bucket: string): Promise<void> => {
    await runGarage('bucket', 'create', bucket);
    await runGarage('bucket', 'allow', '--key', 'owner', '--read', '--write', '--owner', bucket);
    await runGarage('bucket', 'allow', '--key', 'learner', '--read', '--write', bucket);
    await runGarage('bucket', 'allow', '--key', 'reader', '--read', bucket);
  };
  return {
    stop,
    newStorage: createBucketFactory({
      url: `http://${LOOPBACK}:${s3Port}`,
      region,
      origin,
      keys,
      create: createBucket,
    }),
  };
}
