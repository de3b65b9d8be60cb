/** Starts Redis servers and Sentinels with the design model's settings. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Config } from '#optional/design/rules/models/redis/settings.ts';
import { unstartedProcess, waitFor, type Recorder, type RealServer } from '../recorder.ts';

export interface RedisProcess extends RealServer {
  /** The process's own loopback IP address. */
  readonly address: string;
  /** The data directory. The configuration file is outside it. */
  readonly folder: string;
  readonly start: () => Promise<void>;
  /** Sends a command without recording it. */
  readonly ask: (command: string) => Promise<string>;
}

export interface RedisServers {
  readonly servers: readonly RedisProcess[];
  /** Keyed by the machine's index in the model. */
  readonly sentinels: ReadonlyMap<number, RedisProcess>;
  readonly timers: RedisTimers;
}

export interface RedisTimers {
  /** Sentinel's `down-after-milliseconds`. */
  readonly downAfterMs: number;
  /** Redis's `min-replicas-max-lag`, in milliseconds. */
  readonly maxLagMs: number;
}

/** Redis's defaults are 30 and 10 seconds. These are shorter, but `downAfterMs` is still the longer of the two. */
export const shortRedisTimers: RedisTimers = { downAfterMs: 4000, maxLagMs: 2000 };

/**
 * Returns a realistic `down-after-milliseconds` for the design form's choice, and the default `min-replicas-max-lag`.
 */
export const getRealisticRedisTimers = ({ failsOverEarly }: Config): RedisTimers => ({
  downAfterMs: failsOverEarly ? 5000 : 15_000,
  maxLagMs: 10_000,
});

const INITIAL_MASTER_ADDRESS = '127.0.0.11';

/** When this resolves, x is 1 in every server's memory, and also on disk if persistence is enabled. */
export async function startRedisServers(
  recorder: Recorder,
  config: Config,
  timers: RedisTimers,
): Promise<RedisServers> {
  const servers = config.machines
    .slice(0, config.serverCount)
    .map(({ name }, node) =>
      createRedisProcess(recorder, name, `127.0.0.${11 + node}`, [
        ...buildServerConfig(config, timers),
        ...(node === 0 ? [] : [`replicaof ${INITIAL_MASTER_ADDRESS} 6379`]),
      ]),
    );
  for (const server of servers) await server.start();
  await waitFor('the first write', async () => (await servers[0]?.ask('SET x 1')) === 'OK');
  for (const server of servers) await waitFor('the first copy', async () => (await server.ask('GET x')) === '1');
  if (config.persistence === 'rdb') for (const server of servers) await server.ask('SAVE');

  const sentinels = new Map<number, RedisProcess>();
  config.machines.forEach(({ name, hasSentinel }, node) => {
    const sentinelName = node < config.serverCount ? `Sentinel on ${name}` : name;
    if (hasSentinel) {
      sentinels.set(
        node,
        createRedisProcess(recorder, sentinelName, `127.0.0.${21 + node}`, buildSentinelConfig(config, timers)),
      );
    }
  });
  for (const sentinel of sentinels.values()) await sentinel.start();
  const expectedInfo = `slaves=${servers.length - 1},sentinels=${sentinels.size}`;
  for (const { ask } of sentinels.values()) {
    await waitFor('the Sentinels to meet', async () => (await ask('INFO sentinel')).includes(expectedInfo), {
      everyMs: 200,
    });
  }
  recorder.event('client', 'has set x to 1, and every server has it');
  return { servers, sentinels, timers };
}

const buildServerConfig = (config: Config, { maxLagMs }: RedisTimers): readonly string[] => [
  ...buildPersistenceConfig(config),
  `min-replicas-to-write ${config.minReplicas}`,
  `min-replicas-max-lag ${maxLagMs / 1000}`,
  'repl-diskless-sync-delay 0',
];

const buildSentinelConfig = ({ sentinelMajority }: Config, { downAfterMs }: RedisTimers): readonly string[] => [
  `sentinel monitor main ${INITIAL_MASTER_ADDRESS} 6379 ${sentinelMajority}`,
  `sentinel down-after-milliseconds main ${downAfterMs}`,
  'sentinel failover-timeout main 6000',
];

function buildPersistenceConfig({ persistence, hasAof }: Config): readonly string[] {
  if (hasAof) return ['appendonly yes', `appendfsync ${persistence}`];
  return persistence === 'none' ? ['save ""'] : [];
}

/** Creates a process without starting it. `configLines` determines whether it's a server or a Sentinel. */
function createRedisProcess(
  recorder: Recorder,
  name: string,
  address: string,
  configLines: readonly string[],
): RedisProcess {
  const isSentinel = configLines.some((line) => line.startsWith('sentinel '));
  const port = isSentinel ? 26_379 : 6379;
  const folder = join(recorder.folder, address);
  const configFile = `${folder}.conf`;
  const commonLines = [
    `port ${port}`,
    `bind ${address}`,
    `bind-source-addr ${address}`,
    'protected-mode no',
    `dir ${folder}`,
  ];
  mkdirSync(folder);
  writeFileSync(configFile, [...commonLines, ...configLines, ''].join('\n'));
  const server: RedisProcess = {
    name,
    address,
    folder,
    // An exported Bash function adds the host, so that the transcript can show a plain `redis-cli` command.
    environment: { 'BASH_FUNC_redis-cli%%': `() { command redis-cli --no-raw -h ${address} "$@"; }` },
    process: unstartedProcess,
    ask: async (command) => (await recorder.run(`redis-cli -h ${address} -p ${port} ${command}`)).output,
    start: async () => {
      const command = ['redis-server', configFile, ...(isSentinel ? ['--sentinel'] : [])];
      server.process = recorder.start(command, {}, { logFile: `${address}.log` });
      await waitFor(name, async () => (await server.ask('PING')) === 'PONG');
    },
  };
  return server;
}

/** Kills the server and empties its data directory. */
export async function simulateVolumeLoss(recorder: Recorder, server: RedisProcess): Promise<void> {
  await recorder.kill(server);
  rmSync(server.folder, { recursive: true });
  mkdirSync(server.folder);
  recorder.event(server.name, 'loses its disk, which we imitate by emptying its data directory');
}
