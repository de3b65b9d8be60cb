/** Starts small Redis servers, whose clocks can be wrong. */
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { unstartedProcess, waitFor, type Recorder, type FieldServer } from './recorder.ts';

export interface RedisServer extends FieldServer {
  readonly port: number;
  /** Holds the number of seconds by which the server's wall clock is wrong. */
  readonly clockFile: string;
}

/** Pass `follows` the port of a leader, or of a link to it. */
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
  const command = Object.entries(settings).flatMap(([option, value]) => [`--${option}`, `${value}`]);
  if (follows !== undefined) command.push('--replicaof', '127.0.0.1', `${follows}`);
  const server: RedisServer = {
    name,
    port,
    clockFile,
    // The transcript shows redis-cli without a port, as one types it where there is only one server. Its answers look as
    // they do in a terminal.
    environment: { 'BASH_FUNC_redis-cli%%': `() { command redis-cli --no-raw -p ${port} "$@"; }` },
    process: unstartedProcess,
  };
  // Redis comes with an allocator that asks for the time before the time library is ready, so it gets that of libc.
  const clock = {
    LD_PRELOAD: `${findFaketimeLibrary()}:libc.so.6`,
    FAKETIME_TIMESTAMP_FILE: clockFile,
    FAKETIME_NO_CACHE: '1',
  };
  server.process = recorder.start(
    ['redis-server', ...command],
    { ...clock, FAKETIME_DONT_FAKE_MONOTONIC: '1' },
    { logFile: `${name}.log` },
  );
  await waitFor(`redis ${name}`, async () => (await recorder.run('redis-cli ping', { at: server })).output === 'PONG');
  if (follows !== undefined) await waitForReplicaSync(recorder, server);
  return server;
}

/** Waits until a follower has a complete copy and receives every change. */
export async function waitForReplicaSync(recorder: Recorder, follower: RedisServer): Promise<void> {
  await waitFor(`the copy on ${follower.name}`, async () =>
    (await recorder.run('redis-cli INFO replication', { at: follower })).output.includes('master_link_status:up'),
  );
}

export function advanceRedisClock(recorder: Recorder, { name, clockFile }: RedisServer, seconds: number): void {
  writeFileSync(clockFile, `+${seconds}`);
  recorder.event(name, `sees its wall clock jump ${seconds} s ahead`);
}

/** Lets a program see another time. It comes from the package faketime. */
export const findFaketimeLibrary = (): string | undefined =>
  readdirSync('/usr/lib')
    .map((folder) => `/usr/lib/${folder}/faketime/libfaketime.so.1`)
    .find((file) => existsSync(file));
