/**
 * Runs PostgreSQL servers under a real Patroni, with a separate etcd cluster. Patroni alone decides which one is
 * promoted.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Config } from '#optional/design/rules/models/postgresql/settings.ts';
import { postgresUserPrefix, findPostgresFolder, type PostgresServer, type PostgresCluster } from '../postgresql.ts';
import { waitFor, type Recorder } from '../recorder.ts';
import { PATRONI_ETCD_PORTS, startPatroniEtcd } from './patroni-etcd.ts';
import { createPostgresServers, type ReplicatedServers } from './postgresql-servers.ts';

const WAIT_OPTIONS = { timeoutMs: 120_000, everyMs: 500 };
/** Three times the leader key's TTL. */
const FAILOVER_TIMEOUT_MS = 60_000;

/**
 * Starts the cluster, and waits until every standby is streaming. Throws for configurations that we can't reproduce.
 */
export async function startPatroniServers(
  recorder: Recorder,
  postgres: PostgresCluster,
  config: Config,
): Promise<ReplicatedServers> {
  if ((config.patroniChoosesVoters && config.isQuorum) || config.dcs === 'servers' || config.isFenced) {
    throw new Error('Quorum mode, an etcd on the database servers and a watchdog cannot be played.');
  }
  const servers = createPostgresServers(recorder, config);
  const primary = servers[0] as PostgresServer;
  await startPatroniEtcd(recorder);
  for (const [index, server] of servers.entries()) {
    writePatroniConfig(recorder, config, server);
    startPatroni(recorder, postgres, server);
    // Start them one at a time, so that A is the primary and the first standbys are synchronous, as in the model.
    const countStreamingSql = `select count(*) from pg_stat_replication where state = 'streaming'`;
    await waitFor(
      server.name,
      async () => (await postgres.query(primary, countStreamingSql)) === `${index}`,
      WAIT_OPTIONS,
    );
    // If Patroni manages synchronous replication, also wait until it has listed this standby as synchronous.
    if (!config.patroniChoosesVoters || !config.voters.includes(index)) continue;
    const readSyncStateCommand = `ETCDCTL_API=3 etcdctl get --print-value-only /service/shop/sync`;
    await waitFor(
      'a synchronous standby',
      async () => (await recorder.run(readSyncStateCommand)).output.includes(server.name),
      WAIT_OPTIONS,
    );
  }
  const { output: version } = await recorder.run('patroni --version');
  recorder.event(
    'operator',
    `runs the servers under ${version.replace('p', 'P')}, with \`ttl: 20\` and \`loop_wait: 2\``,
  );

  return {
    servers,
    // Patroni is killed too, because it would otherwise restart its PostgreSQL server.
    async crash(server) {
      recorder.event(server.name, 'and its Patroni are killed with `kill -9`');
      await postgres.kill(server);
    },
    hang(server) {
      recorder.event(server.name, 'runs on, but its Patroni is paused with `kill -STOP`');
      // `server.process` is Patroni. Signal only that process, so that its child PostgreSQL keeps running.
      process.kill(server.process.pid, 'SIGSTOP');
    },
    async failOver(oldPrimary, standbys) {
      const newPrimary = await waitFor(
        'Patroni to promote a standby',
        async () => {
          for (const standby of standbys) {
            if ((await postgres.query(standby, 'select pg_is_in_recovery()')) === 'f') return standby;
          }
          return null;
        },
        { ...WAIT_OPTIONS, timeoutMs: FAILOVER_TIMEOUT_MS },
      ).catch(() => null);
      recorder.event(
        'Patroni',
        `promotes ${newPrimary?.name ?? `nobody within ${FAILOVER_TIMEOUT_MS / 1000} seconds`}`,
      );
      // If no standby was promoted, record the reason from the first standby's log.
      for (const standby of newPrimary ? [] : standbys.slice(0, 1)) {
        await recorder.runAndRecord('operator', `grep -o 'My wal position.*' ${standby.name}.log | uniq`, {
          at: standby,
        });
      }
      return newPrimary ?? oldPrimary;
    },
  };
}

const getPatroniFileName = ({ name }: PostgresServer): string => `${name}.yml`;

function writePatroniConfig(recorder: Recorder, config: Config, server: PostgresServer): void {
  writeFileSync(join(recorder.folder, getPatroniFileName(server)), JSON.stringify(buildPatroniConfig(config, server)));
}

function startPatroni(recorder: Recorder, postgres: PostgresCluster, server: PostgresServer): void {
  server.process = recorder.start([...postgresUserPrefix, 'patroni', getPatroniFileName(server)], server.environment, {
    logFile: `${server.name}.log`,
  });
  recorder.addCleanUp(() => postgres.kill(server));
}

function buildPatroniConfig(config: Config, { name, port, folder }: PostgresServer): object {
  const address = `127.0.0.1:${port}`;
  const restApiAddress = `127.0.0.1:${port + 3000}`;
  return {
    scope: 'shop',
    name,
    restapi: { listen: restApiAddress, connect_address: restApiAddress },
    etcd3: { hosts: PATRONI_ETCD_PORTS.map((etcdPort) => `127.0.0.1:${etcdPort}`) },
    watchdog: { mode: 'off' },
    bootstrap: {
      initdb: [{ auth: 'trust' }, { locale: 'C' }, 'no-sync'],
      dcs: {
        ttl: 20,
        loop_wait: 2,
        retry_timeout: 8,
        synchronous_mode: config.patroniChoosesVoters,
        synchronous_mode_strict: config.isStrict,
        synchronous_node_count: Math.max(config.initialRepliesNeeded, 1),
        ...(!config.limitsLag && { maximum_lag_on_failover: 2 ** 40 }),
        postgresql: {
          parameters: {
            synchronous_commit: config.commit,
            ...(!config.patroniChoosesVoters &&
              config.initialRepliesNeeded > 0 && {
                synchronous_standby_names: `ANY ${config.initialRepliesNeeded} (*)`,
              }),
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
