/** PostgreSQL servers under a real Patroni, with an etcd of their own. Patroni alone decides who is promoted. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Config } from '#simulation/design/models/postgresql/settings.ts';
import { postgresUserPrefix, findPostgresFolder, type PostgresServer, type PostgresCluster } from '../postgresql.ts';
import { waitFor, type Recorder } from '../recorder.ts';
import { PATRONI_ETCD_PORTS, startPatroniEtcd } from './patroni-etcd.ts';
import { createPostgresServers, type ReplicatedServers } from './postgresql-servers.ts';

const PATIENCE = { timeoutMs: 120_000, everyMs: 500 };
/** Three times as long as the leader key lives. */
const FAILOVER_MS = 60_000;

export async function startPatroniServers(
  recorder: Recorder,
  sql: PostgresCluster,
  config: Config,
): Promise<ReplicatedServers> {
  if ((config.isManaged && config.isQuorum) || config.dcs === 'servers' || config.isFenced) {
    throw new Error('Quorum mode, an etcd on the database servers and a watchdog cannot be played.');
  }
  const servers = createPostgresServers(recorder, config);
  const first = servers[0] as PostgresServer;
  await startPatroniEtcd(recorder);
  for (const [index, server] of servers.entries()) {
    writePatroniFile(recorder, config, server);
    startPatroni(recorder, sql, server);
    // One after the other, so that A is the primary and the first standbys are the synchronous ones, as in the model.
    const streaming = `select count(*) from pg_stat_replication where state = 'streaming'`;
    await waitFor(server.name, async () => (await sql.query(first, streaming)) === `${index}`, PATIENCE);
    if (!config.isManaged || !config.voters.includes(index)) continue;
    const published = `ETCDCTL_API=3 etcdctl get --print-value-only /service/shop/sync`;
    await waitFor(
      'a synchronous standby',
      async () => (await recorder.run(published)).output.includes(server.name),
      PATIENCE,
    );
  }
  const { output: version } = await recorder.run('patroni --version');
  recorder.event(
    'operator',
    `runs the servers under ${version.replace('p', 'P')}, with \`ttl: 20\` and \`loop_wait: 2\``,
  );

  return {
    servers,
    // A Patroni that survived would start its PostgreSQL again.
    async crash(server) {
      recorder.event(server.name, 'and its Patroni are killed with `kill -9`');
      await sql.kill(server);
    },
    hang(server) {
      recorder.event(server.name, 'runs on, but its Patroni is paused with `kill -STOP`');
      process.kill(server.process.pid, 'SIGSTOP');
    },
    async failOver(old, standbys) {
      const next = await waitFor(
        'Patroni to promote a standby',
        async () => {
          for (const one of standbys) if ((await sql.query(one, 'select pg_is_in_recovery()')) === 'f') return one;
          return null;
        },
        { ...PATIENCE, timeoutMs: FAILOVER_MS },
      ).catch(() => null);
      recorder.event('Patroni', `promotes ${next?.name ?? `nobody within ${FAILOVER_MS / 1000} seconds`}`);
      for (const one of next ? [] : standbys.slice(0, 1)) {
        await recorder.type('operator', `grep -o 'My wal position.*' ${one.name}.log | uniq`, { at: one });
      }
      return next ?? old;
    },
  };
}

const patroniFile = ({ name }: PostgresServer): string => `${name}.yml`;

function writePatroniFile(recorder: Recorder, config: Config, server: PostgresServer): void {
  writeFileSync(join(recorder.folder, patroniFile(server)), JSON.stringify(configuration(config, server)));
}

function startPatroni(recorder: Recorder, sql: PostgresCluster, server: PostgresServer): void {
  server.process = recorder.start([...postgresUserPrefix, 'patroni', patroniFile(server)], server.environment, {
    logFile: `${server.name}.log`,
  });
  recorder.atTheEnd(() => sql.kill(server));
}

function configuration(config: Config, { name, port, folder }: PostgresServer): object {
  const address = `127.0.0.1:${port}`;
  const api = `127.0.0.1:${port + 3000}`;
  return {
    scope: 'shop',
    name,
    restapi: { listen: api, connect_address: api },
    etcd3: { hosts: PATRONI_ETCD_PORTS.map((member) => `127.0.0.1:${member}`) },
    watchdog: { mode: 'off' },
    bootstrap: {
      initdb: [{ auth: 'trust' }, { locale: 'C' }, 'no-sync'],
      dcs: {
        ttl: 20,
        loop_wait: 2,
        retry_timeout: 8,
        synchronous_mode: config.isManaged,
        synchronous_mode_strict: config.isStrict,
        synchronous_node_count: Math.max(config.needed, 1),
        ...(!config.limitsLag && { maximum_lag_on_failover: 2 ** 40 }),
        postgresql: {
          parameters: {
            synchronous_commit: config.commit,
            ...(!config.isManaged && config.needed > 0 && { synchronous_standby_names: `ANY ${config.needed} (*)` }),
          },
        },
      },
    },
    postgresql: {
      listen: address,
      connect_address: address,
      data_dir: folder,
      bin_dir: findPostgresFolder(),
      pgpass: `${folder}.pgpass`,
      authentication: { superuser: { username: 'postgres' }, replication: { username: 'replicator' } },
      basebackup: [{ checkpoint: 'fast' }],
      parameters: { unix_socket_directories: '', shared_buffers: '16MB' },
    },
  };
}
