/** Servers that stand for the reader's own. No list may change or stop them. */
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
  /** Here, a listener only counts the bytes that it is sent. */
  readonly others: readonly number[];
}

export interface Bystanders {
  /** Their data, history, roles and settings, as a text to compare. */
  readonly state: () => Promise<string>;
  readonly stop: () => Promise<void>;
}

export async function startBystanders(ports: BystanderPorts): Promise<Bystanders> {
  // Listening fails if a port is taken, so nothing below can reach a server that is not ours.
  for (const port of [ports.etcd, ports.etcdPeers, ports.redis, ports.postgresql]) {
    await once((await listen(port)).close(), 'close');
  }
  let bytes = 0;
  const listeners = await Promise.all(ports.others.map(listen));
  for (const listener of listeners) {
    listener.on('connection', (socket) => socket.on('data', (sent) => (bytes += sent.length)).on('error', () => {}));
  }

  const folder = createTempFolder();
  const options = { ...unprivilegedUser, cwd: folder, env: { PATH: `${findPostgresFolder()}:${process.env['PATH']}` } };
  const run = async (command: string) => (await promisify(execFile)('bash', ['-ec', command], options)).stdout;
  const [clients, peers] = [ports.etcd, ports.etcdPeers].map((port) => `http://127.0.0.1:${port}`);
  const etcdctl = `etcdctl --endpoints=${clients}`;
  const redis = `redis-cli -p ${ports.redis}`;
  const psql = `psql -XAt -h 127.0.0.1 -p ${ports.postgresql} -d postgres`;
  await run('initdb -N -A trust -D postgresql');
  const servers = [
    `etcd --listen-client-urls ${clients} --advertise-client-urls ${clients} --listen-peer-urls ${peers}`,
    `redis-server --bind 127.0.0.1 --port ${ports.redis}`,
    `postgres -D postgresql -h 127.0.0.1 -p ${ports.postgresql} -k ${folder}`,
  ].map((command) => spawn('bash', ['-c', `exec ${command}`], { ...options, stdio: 'ignore' }));
  const stop = async () => {
    await Promise.all(servers.map(end));
    for (const listener of listeners) listener.close();
    rmSync(folder, { recursive: true });
  };

  const fill = `${etcdctl} put x old; ${etcdctl} put x mine; ${redis} SET lock mine; ${psql} -c 'create table mine ()'`;
  for (let attempt = 1; !(await run(fill).catch(() => '')); attempt += 1) {
    if (attempt === 30) await stop().then(() => Promise.reject(new Error('The bystanders did not start.')));
    await pause(500);
  }
  const look = [
    `${etcdctl} get '' --prefix -w json`,
    `${etcdctl} get x --rev=2`,
    `${etcdctl} alarm list`,
    `${etcdctl} member list`,
    `printf 'KEYS *\\nGET lock\\nPTTL lock\\nROLE\\n' | ${redis}`,
    `${psql} -c '\\dt' -c 'select pg_postmaster_start_time()' -c 'table pg_prepared_xacts'`,
    'cat postgresql/postgresql.auto.conf',
  ].join('; ');
  return { state: async () => `${await run(look).catch(String)}${bytes} bytes`, stop };
}

async function listen(port: number): Promise<Server> {
  const server = createServer().listen(port, '127.0.0.1');
  await once(server, 'listening');
  return server;
}

async function end(server: ChildProcess): Promise<void> {
  if (server.kill('SIGINT')) await once(server, 'exit');
}
