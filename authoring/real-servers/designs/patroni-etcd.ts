/** Starts the etcd cluster in which Patroni stores its leader key. Each member is identified by its client port. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { waitFor, type Recorder } from '../recorder.ts';

export const PATRONI_ETCD_PORTS: readonly number[] = [2579, 2479, 2379];

export async function startPatroniEtcd(recorder: Recorder): Promise<void> {
  for (const port of PATRONI_ETCD_PORTS) {
    recorder.start(['etcd', '--config-file', writeMemberConfig(recorder, port)], {}, { logFile: `e${port}.log` });
  }
  await waitFor('etcd', async () => (await recorder.run('ETCDCTL_API=3 etcdctl endpoint health --cluster')).ok);
}

const peerUrl = (port: number): string => `http://127.0.0.1:${port + 1}`;

/** Writes a member's configuration file, and returns its name. */
function writeMemberConfig(recorder: Recorder, port: number): string {
  const file = `e${port}.yml`;
  const settings = {
    name: `e${port}`,
    'data-dir': `e${port}`,
    'listen-client-urls': `http://127.0.0.1:${port}`,
    'advertise-client-urls': `http://127.0.0.1:${port}`,
    'listen-peer-urls': peerUrl(port),
    'initial-advertise-peer-urls': peerUrl(port),
    'initial-cluster': PATRONI_ETCD_PORTS.map((memberPort) => `e${memberPort}=${peerUrl(memberPort)}`).join(),
    'initial-cluster-state': 'new',
    // Patroni uses this gateway, which is off by default when etcd is configured through a file.
    'enable-grpc-gateway': true,
  };
  writeFileSync(join(recorder.folder, file), JSON.stringify(settings));
  return file;
}
