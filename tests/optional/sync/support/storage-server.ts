/** The interface that tests need from any server that can be a learner's remote, and helpers for running a real one. */
import { spawn, type SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import type { SyncNetwork } from '#optional/sync/worker/http.ts';
import type { RemoteAccess } from '#optional/sync/worker/pairing.ts';

export interface TestStorage {
  readonly access: RemoteAccess;
  /** The same as `access`, but with read-only credentials. */
  readonly readOnly: RemoteAccess;
  /** Writes files directly, as another program would. Paths are relative to the root of the repository or bucket. */
  readonly put: (files: Readonly<Record<string, string>>) => Promise<void>;
  /** Deletes everything, as the owner might by mistake. */
  readonly empty: () => Promise<void>;
}

export interface StorageServer {
  /** Creates an empty repository or bucket. */
  readonly newStorage: () => Promise<TestStorage>;
  readonly stop: () => Promise<void>;
}

export const LOOPBACK = '127.0.0.1';

/** Uses Node's `fetch`, but throws for any host other than loopback. Waits are shortened to keep the tests fast. */
export const loopbackNetwork: SyncNetwork = {
  fetch: (url, init) => {
    if (new URL(url).hostname !== LOOPBACK) throw new Error(`A test must not contact ${url}`);
    return fetch(url, init);
  },
  isOnline: () => true,
  nowMs: () => Date.now(),
  wait: (ms) => pause(Math.min(ms, 4000) / 5),
  random: () => Math.random(),
};

export async function findFreePorts(count: number): Promise<readonly number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, LOOPBACK));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

const START_TIMEOUT_MS = 180_000;

/** Starts a program and polls until `isReady`. Resolves with a function that kills the program and deletes `folder`. */
export async function runServer(
  [program = '', ...args]: readonly string[],
  { folder, env }: { readonly folder: string; readonly env: SpawnOptions['env'] },
  isReady: () => Promise<boolean>,
): Promise<() => Promise<void>> {
  const child = spawn(program, args, { cwd: folder, env, stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (text) => (output = (output + text).slice(-4000)));
  }
  const kill = (): void => void child.kill('SIGKILL');
  process.once('exit', kill);
  const exitPromise = once(child, 'exit');
  const stop = async (): Promise<void> => {
    kill();
    process.off('exit', kill);
    await exitPromise;
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  };
  for (const deadline = Date.now() + START_TIMEOUT_MS; !(await isReady().catch(() => false)); await pause(200)) {
    if (child.exitCode === null && Date.now() < deadline) continue;
    await stop();
    throw new Error(`${program} did not start:\n${output}`);
  }
  return stop;
}

export async function readTextOrThrow(pendingResponse: Promise<Response>): Promise<string> {
  const response = await pendingResponse;
  const text = await response.text();
  if (!response.ok) throw new Error(`${response.url} answered ${response.status}: ${text}`);
  return text;
}
