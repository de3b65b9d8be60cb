/**
 * Bystanders stand in for servers that the learner already runs. A printed command list must never change or stop them.
 */
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { findPostgresFolder } from '../postgresql.ts';
import { unprivilegedUser, createTempFolder } from './terminal.ts';

export interface BystanderPorts {
  readonly etcd: number;
  readonly etcdPeers: number;
  readonly redis: number;
  readonly postgresql: number;
  /** Ports with a dummy listener, which only counts the bytes it receives. */
  readonly others: readonly number[];
}

export interface Bystanders {
  /** Returns a snapshot of the servers' data, history, roles and settings, as text for comparison. */
  readonly takeSnapshot: () => Promise<string>;
  readonly stop: () => Promise<void>;
}

/** Starts etcd, Redis and PostgreSQL on these ports, and stores some data in each. Throws if a port is in use. */
export async function startBystanders(ports: BystanderPorts): Promise<Bystanders> {
  // Listening fails if a port is in use, so the code below can't reach a server that we didn't start.
  for (const port of [ports.etcd, ports.etcdPeers, ports.redis, ports.postgresql]) {
    await once((await listen(port)).close(), 'close');
  }
  let bytesReceived = 0;
  const listeners = await Promise.all(ports.others.map(listen));
  for (const listener of listeners) {
    listener.on('connection', (socket) =>
      socket.on('data', (chunk) => (bytesReceived += chunk.length)).on('error', () => {}),
    );
  }

  const folder = createTempFolder();
  const options = { ...unprivilegedUser, cwd: folder, env: { PATH: `${findPostgresFolder()}:${process.env['PATH']}` } };
  const run = async (command: string) => (await promisify(execFile)('bash', ['-ec', command], options)).stdout;
  const [clientUrl, peerUrl] = [ports.etcd, ports.etcdPeers].map((port) => `http://127.0.0.1:${port}`);
  const etcdctl = `etcdctl --endpoints=${clientUrl}`;
  const redisCli = `redis-cli -p ${ports.redis}`;
  const psql = `psql -XAt -h 127.0.0.1 -p ${ports.postgresql} -d postgres`;
  await run('initdb -N -A trust -D postgresql');
  const servers = [
    `etcd --listen-client-urls ${clientUrl} --advertise-client-urls ${clientUrl} --listen-peer-urls ${peerUrl}`,
    `redis-server --bind 127.0.0.1 --port ${ports.redis}`,
    `postgres -D postgresql -h 127.0.0.1 -p ${ports.postgresql} -k ${folder}`,
  ].map((command) => spawn('bash', ['-c', `exec ${command}`], { ...options, stdio: 'ignore' }));
  const stop = async () => {
    await Promise.all(servers.map(stopServer));
    for (const listener of listeners) listener.close();
    rmSync(folder, { recursive: true });
  };

  const seedScript = `${etcdctl} put x old; ${etcdctl} put x mine; ${redisCli} SET lock mine; ${psql} -c 'create table mine ()'`;
  // Retry the seed script until all three servers are up.
  for (let attempt = 1; !(await run(seedScript).catch(() => '')); attempt += 1) {
    if (attempt === 30) await stop().then(() => Promise.reject(new Error('The bystanders did not start.')));
    await pause(500);
  }
  const snapshotScript = [
    `${etcdctl} get '' --prefix -w json`,
    `${etcdctl} get x --rev=2`,
    `${etcdctl} alarm list`,
    `${etcdctl} member list`,
    `printf 'KEYS *\\nGET lock\\nPTTL lock\\nROLE\\n' | ${redisCli}`,
    `${psql} -c '\\dt' -c 'select pg_postmaster_start_time()' -c 'table pg_prepared_xacts'`,
    'cat postgresql/postgresql.auto.conf',
  ].join('; ');
  return { takeSnapshot: async () => `${await run(snapshotScript).catch(String)}${bytesReceived} bytes`, stop };
}

async function listen(port: number): Promise<Server> {
  const server = createServer().listen(port, '127.0.0.1');
  await once(server, 'listening');
  return server;
}

async function stopServer(server: ChildProcess): Promise<void> {
  if (server.kill('SIGINT')) await once(server, 'exit');
}
