/** Checks that the programs needed for recording runs are installed, and reads their versions. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { findPostgresFolder } from './postgresql.ts';
import { findFaketimeLibrary } from './redis.ts';
import { ZOOKEEPER_JAR_PATH } from './zookeeper.ts';

export type ProgramName = keyof typeof versionCommands;

/** The Debian packages that the runs need. */
const debianPackages: readonly { readonly name: string; readonly isInstalled: () => boolean }[] = [
  { name: 'etcd-server', isInstalled: () => hasProgram('etcd') },
  { name: 'etcd-client', isInstalled: () => hasProgram('etcdctl') },
  { name: 'postgresql', isInstalled: () => findPostgresFolder() !== undefined },
  { name: 'patroni', isInstalled: () => hasProgram('patroni') },
  { name: 'redis-server', isInstalled: () => hasProgram('redis-server') },
  { name: 'zookeeper', isInstalled: () => existsSync(ZOOKEEPER_JAR_PATH) },
  { name: 'default-jre-headless', isInstalled: () => hasProgram('java') },
  { name: 'faketime', isInstalled: () => findFaketimeLibrary() !== undefined },
  { name: 'strace', isInstalled: () => hasProgram('strace') },
  { name: 'curl', isInstalled: () => hasProgram('curl') },
  { name: 'python3', isInstalled: () => hasProgram('python3') },
  { name: 'python3-etcd', isInstalled: () => existsSync('/usr/lib/python3/dist-packages/etcd') },
  { name: 'python3-kazoo', isInstalled: () => existsSync('/usr/lib/python3/dist-packages/kazoo') },
  { name: 'python3-psycopg', isInstalled: () => existsSync('/usr/lib/python3/dist-packages/psycopg') },
  { name: 'node-yjs', isInstalled: () => existsSync('/usr/share/nodejs/yjs') },
  { name: 'golang-go', isInstalled: () => hasProgram('go') },
  { name: 'golang-etcd-server-dev', isInstalled: () => existsSync('/usr/share/gocode/src/go.etcd.io/etcd/clientv3') },
  { name: 'prometheus', isInstalled: () => hasProgram('prometheus') },
  { name: 'golang-google-grpc-dev', isInstalled: () => existsSync('/usr/share/gocode/src/google.golang.org/grpc') },
  { name: 'python3-redis', isInstalled: () => existsSync('/usr/lib/python3/dist-packages/redis') },
  { name: 'python3-requests', isInstalled: () => existsSync('/usr/lib/python3/dist-packages/requests') },
  { name: 'sudo', isInstalled: () => hasProgram('sudo') },
  { name: 'iproute2', isInstalled: () => hasProgram('ip') },
];

/** Returns the names of the Debian packages that still have to be installed. */
export const findMissingPackages = (needsZsh: boolean): readonly string[] => [
  ...debianPackages.filter(({ isInstalled }) => !isInstalled()).map(({ name }) => name),
  ...(needsZsh && !hasProgram('zsh') ? ['zsh'] : []),
];

const hasProgram = (name: string): boolean =>
  (process.env['PATH'] ?? '').split(':').some((folder) => existsSync(`${folder}/${name}`));

/**
 * Returns the program's version, such as `15.4`. Pass `programFolder` if the run used a server from that folder rather
 * than the system's own.
 */
export function readProgramVersion(program: ProgramName, programFolder?: string): string {
  const command = versionCommands[program];
  const resolvedCommand = programFolder === undefined ? command : `${programFolder}/${basename(command)}`;
  const output = execFileSync('bash', ['-c', resolvedCommand], { encoding: 'utf8' });
  const version = /\d+(\.\d+)+/.exec(output)?.[0];
  if (version === undefined) throw new Error(`${program} does not tell its version: ${output}`);
  return version;
}

const versionCommands = {
  etcd: 'etcd --version',
  PostgreSQL: `${findPostgresFolder()}/postgres --version`,
  curl: 'curl --version',
  Go: 'go version',
  iproute2: 'ss --version',
  Kazoo: '/usr/bin/python3 -c "import kazoo.version; print(kazoo.version.__version__)"',
  psycopg: '/usr/bin/python3 -c "import psycopg; print(psycopg.__version__)"',
  Yjs: `node -p "require('/usr/share/nodejs/yjs/package.json').version"`,
  Prometheus: 'prometheus --version 2>&1',
  Python: 'python3 --version',
  Redis: 'redis-server --version',
  ZooKeeper: `java -cp ${ZOOKEEPER_JAR_PATH} org.apache.zookeeper.version.VersionInfoMain`,
};
