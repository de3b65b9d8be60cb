/** Starts Redis servers and Sentinels with the settings of the design model. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Config } from '#simulation/design/models/redis/settings.ts';
import { unstartedProcess, waitFor, type Recorder, type FieldServer } from '../recorder.ts';

export interface RedisProcess extends FieldServer {
  readonly address: string;
  /** Holds its data. The configuration file is elsewhere. */
  readonly folder: string;
  readonly start: () => Promise<void>;
  /** Sends a command without recording it. */
  readonly ask: (command: string) => Promise<string>;
}

export interface RedisServers {
  readonly servers: readonly RedisProcess[];
  /** By the number of the machine in the model. */
  readonly sentinels: ReadonlyMap<number, RedisProcess>;
  readonly timers: RedisTimers;
}

export interface RedisTimers {
  readonly downAfterMs: number;
  readonly maxLagMs: number;
}

/** The defaults are 30 and 10 seconds. Both are shortened, and keep their order. */
export const shortRedisTimers: RedisTimers = { downAfterMs: 4000, maxLagMs: 2000 };

/** Values that the form's choice stands for, with the default of `min-replicas-max-lag`. */
export const getRealisticRedisTimers = ({ failsOverEarly }: Config): RedisTimers => ({
  downAfterMs: failsOverEarly ? 5000 : 15_000,
  maxLagMs: 10_000,
});

const FIRST_MASTER = '127.0.0.11';

/** When it returns, x is 1 in the memory of every server, and on its disk if it has persistence. */
export async function startRedisServers(
  recorder: Recorder,
  config: Config,
  timers: RedisTimers,
): Promise<RedisServers> {
  const servers = config.machines
    .slice(0, config.servers)
    .map(({ name }, node) =>
      newProcess(recorder, name, `127.0.0.${11 + node}`, [
        ...serverLines(config, timers),
        ...(node === 0 ? [] : [`replicaof ${FIRST_MASTER} 6379`]),
      ]),
    );
  for (const server of servers) await server.start();
  await waitFor('the first write', async () => (await servers[0]?.ask('SET x 1')) === 'OK');
  for (const server of servers) await waitFor('the first copy', async () => (await server.ask('GET x')) === '1');
  if (config.persistence === 'rdb') for (const server of servers) await server.ask('SAVE');

  const sentinels = new Map<number, RedisProcess>();
  config.machines.forEach(({ name, hasSentinel }, node) => {
    const title = node < config.servers ? `Sentinel on ${name}` : name;
    if (hasSentinel) {
      sentinels.set(node, newProcess(recorder, title, `127.0.0.${21 + node}`, sentinelLines(config, timers)));
    }
  });
  for (const sentinel of sentinels.values()) await sentinel.start();
  const known = `slaves=${servers.length - 1},sentinels=${sentinels.size}`;
  for (const { ask } of sentinels.values()) {
    await waitFor('the Sentinels to meet', async () => (await ask('INFO sentinel')).includes(known), { everyMs: 200 });
  }
  recorder.event('client', 'has set x to 1, and every server has it');
  return { servers, sentinels, timers };
}

const serverLines = (config: Config, { maxLagMs }: RedisTimers): readonly string[] => [
  ...persistenceLines(config),
  `min-replicas-to-write ${config.minReplicas}`,
  `min-replicas-max-lag ${maxLagMs / 1000}`,
  'repl-diskless-sync-delay 0',
];

const sentinelLines = ({ sentinelMajority }: Config, { downAfterMs }: RedisTimers): readonly string[] => [
  `sentinel monitor main ${FIRST_MASTER} 6379 ${sentinelMajority}`,
  `sentinel down-after-milliseconds main ${downAfterMs}`,
  'sentinel failover-timeout main 6000',
];

function persistenceLines({ persistence, hasAof }: Config): readonly string[] {
  if (hasAof) return ['appendonly yes', `appendfsync ${persistence}`];
  return persistence === 'none' ? ['save ""'] : [];
}

/** The lines of its configuration decide whether it is a server or a Sentinel. */
function newProcess(recorder: Recorder, name: string, address: string, lines: readonly string[]): RedisProcess {
  const isSentinel = lines.some((line) => line.startsWith('sentinel '));
  const port = isSentinel ? 26_379 : 6379;
  const folder = join(recorder.folder, address);
  const file = `${folder}.conf`;
  const common = [
    `port ${port}`,
    `bind ${address}`,
    `bind-source-addr ${address}`,
    'protected-mode no',
    `dir ${folder}`,
  ];
  mkdirSync(folder);
  writeFileSync(file, [...common, ...lines, ''].join('\n'));
  const server: RedisProcess = {
    name,
    address,
    folder,
    environment: { 'BASH_FUNC_redis-cli%%': `() { command redis-cli --no-raw -h ${address} "$@"; }` },
    process: unstartedProcess,
    ask: async (command) => (await recorder.run(`redis-cli -h ${address} -p ${port} ${command}`)).output,
    start: async () => {
      const command = ['redis-server', file, ...(isSentinel ? ['--sentinel'] : [])];
      server.process = recorder.start(command, {}, { logFile: `${address}.log` });
      await waitFor(name, async () => (await server.ask('PING')) === 'PONG');
    },
  };
  return server;
}

/** Kills the server and leaves it an empty volume. */
export async function simulateVolumeLoss(recorder: Recorder, server: RedisProcess): Promise<void> {
  await recorder.kill(server);
  rmSync(server.folder, { recursive: true });
  mkdirSync(server.folder);
  recorder.event(server.name, 'loses its disk, which we imitate by emptying its data directory');
}
