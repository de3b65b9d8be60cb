/** Starts small Redis servers whose clocks can be skewed. */
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { unstartedProcess, waitFor, type Recorder, type RealServer } from './recorder.ts';

export interface RedisServer extends RealServer {
  readonly port: number;
  /** A file with the offset of the server's wall clock, in seconds. */
  readonly clockFile: string;
}

/**
 * Starts a server, whose `name` must be A, B or C. To start a follower, set `follows` to the port of its leader, or of
 * a proxy link to the leader.
 */
export async function startRedis(
  recorder: Recorder,
  name: string,
  { follows }: { readonly follows?: number } = {},
): Promise<RedisServer> {
  const port = 6379 + 'ABC'.indexOf(name);
  const folder = join(recorder.folder, name);
  const clockFile = join(recorder.folder, `${name}.clock`);
  mkdirSync(folder);
  writeFileSync(clockFile, '+0');
  const settings = { port, bind: '127.0.0.1', dir: folder, 'repl-diskless-sync-delay': 0 };
  const args = Object.entries(settings).flatMap(([option, value]) => [`--${option}`, `${value}`]);
  if (follows !== undefined) args.push('--replicaof', '127.0.0.1', `${follows}`);
  const server: RedisServer = {
    name,
    port,
    clockFile,
    // This exported Bash function lets the transcript show redis-cli without a port, as you'd type it with a single
    // server. `--no-raw` formats the responses as they appear in a terminal.
    environment: { 'BASH_FUNC_redis-cli%%': `() { command redis-cli --no-raw -p ${port} "$@"; }` },
    process: unstartedProcess,
  };
  // Redis's own allocator reads the time before libfaketime is ready, so preload libc to use its allocator instead.
  const faketimeEnvironment = {
    LD_PRELOAD: `${findFaketimeLibrary()}:libc.so.6`,
    FAKETIME_TIMESTAMP_FILE: clockFile,
    FAKETIME_NO_CACHE: '1',
  };
  server.process = recorder.start(
    ['redis-server', ...args],
    { ...faketimeEnvironment, FAKETIME_DONT_FAKE_MONOTONIC: '1' },
    { logFile: `${name}.log` },
  );
  await waitFor(`redis ${name}`, async () => (await recorder.run('redis-cli ping', { at: server })).output === 'PONG');
  if (follows !== undefined) await waitForReplicaSync(recorder, server);
  return server;
}

/** Waits until a follower has finished its initial sync and is receiving every change. */
export async function waitForReplicaSync(recorder: Recorder, follower: RedisServer): Promise<void> {
  await waitFor(`the copy on ${follower.name}`, async () =>
    (await recorder.run('redis-cli INFO replication', { at: follower })).output.includes('master_link_status:up'),
  );
}

/** Sets the server's wall clock this many seconds ahead of the real time, and records the event. Calls don't add up. */
export function advanceRedisClock(recorder: Recorder, { name, clockFile }: RedisServer, seconds: number): void {
  writeFileSync(clockFile, `+${seconds}`);
  recorder.event(name, `sees its wall clock jump ${seconds} s ahead`);
}

/** Finds libfaketime, which fakes the time that a program sees. It comes from the Debian package faketime. */
export const findFaketimeLibrary = (): string | undefined =>
  readdirSync('/usr/lib')
    .map((folder) => `/usr/lib/${folder}/faketime/libfaketime.so.1`)
    .find((file) => existsSync(file));
