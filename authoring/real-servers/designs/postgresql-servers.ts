/**
 * Starts the servers A, B, C… for a PostgreSQL configuration. Some faults work differently with and without Patroni.
 */
import { postgresServerName, type Config } from '#optional/design/rules/models/postgresql/settings.ts';
import { openProxyLink, type ProxyLink } from '../proxy-link.ts';
import { postgresUserPrefix, createPostgresServer, type PostgresServer, type PostgresCluster } from '../postgresql.ts';
import { waitFor, type Recorder } from '../recorder.ts';

export interface ReplicatedServers {
  readonly servers: readonly PostgresServer[];
  readonly crash: (server: PostgresServer) => Promise<void>;
  /**
   * Fails over as the settings specify, and returns the new primary, or `oldPrimary` if no standby was promoted.
   * `preferredStandby` is only used if the failover setting is `hand`.
   */
  readonly failOver: (
    oldPrimary: PostgresServer,
    standbys: readonly PostgresServer[],
    preferredStandby?: PostgresServer,
  ) => Promise<PostgresServer>;
  /** Cuts a server's replication links. Only available without Patroni. */
  readonly cut?: (server: PostgresServer) => void;
  /** Pauses a server's Patroni, while PostgreSQL keeps running. Only available with Patroni. */
  readonly hang?: (server: PostgresServer) => void;
  /** Restarts a crashed server. Only available without Patroni. */
  readonly restart?: (server: PostgresServer) => Promise<void>;
}

/**
 * Builds the shell command that starts a server. With `startsEmpty`, it first runs `initdb` if the data directory has
 * no database, as the Docker image's entry point does.
 */
export const buildPostgresStartCommand = (folder: string, startsEmpty: boolean): string =>
  `${startsEmpty ? `test -s ${folder}/PG_VERSION || initdb -D ${folder} -U postgres -A trust -N --locale=C; ` : ''}exec postgres -D ${folder} -k ''`;

/** Starts the server with this shell command. Returns true once it accepts queries, or false if it exits first. */
export async function startPostgresWithCommand(
  recorder: Recorder,
  postgres: PostgresCluster,
  server: PostgresServer,
  command: string,
): Promise<boolean> {
  server.process = recorder.start([...postgresUserPrefix, 'bash', '-c', command], server.environment, {
    logFile: `${server.name}.log`,
  });
  recorder.addCleanUp(() => postgres.kill(server));
  let hasExited = false;
  void server.process.exited.then(() => (hasExited = true));
  await waitFor(server.name, async () => hasExited || (await postgres.query(server, 'select 1')) === '1');
  return !hasExited;
}

/** Describes one server for each entry in `zones`, without starting them. The first is the primary. */
export const createPostgresServers = (recorder: Recorder, { zones }: Config): readonly PostgresServer[] =>
  zones.map((_, id) => createPostgresServer(recorder, postgresServerName(id), 5432 + id));

/**
 * Starts servers without Patroni. If the settings specify a failover tool, this code imitates it. `standbyNames` is the
 * value of `synchronous_standby_names`.
 */
export async function startServersWithoutPatroni(
  recorder: Recorder,
  postgres: PostgresCluster,
  config: Config,
  standbyNames: string,
): Promise<ReplicatedServers> {
  const servers = createPostgresServers(recorder, config);
  const [firstPrimary, ...firstStandbys] = servers as [PostgresServer, ...PostgresServer[]];
  const links: { readonly ends: readonly PostgresServer[]; readonly link: ProxyLink }[] = [];
  const crashedServers = new Set<PostgresServer>();

  /** Opens a proxy from a standby to its primary, and returns the connection string that goes through it. */
  async function openReplicationLink(standby: PostgresServer, primary: PostgresServer): Promise<string> {
    const port = 6000 + links.length;
    links.push({ ends: [standby, primary], link: await openProxyLink(recorder, port, primary.port) });
    return `host=127.0.0.1 port=${port} user=postgres application_name=${standby.name}`;
  }

  async function crash(server: PostgresServer): Promise<void> {
    crashedServers.add(server);
    await postgres.crash(server);
  }

  async function findMostAdvancedStandby(standbys: readonly PostgresServer[]): Promise<PostgresServer> {
    const walPositions: number[] = [];
    for (const standby of standbys) {
      const { output } = await postgres.queryAndRecord(
        'failover tool',
        standby,
        `select pg_last_wal_receive_lsn() - '0/0'`,
      );
      walPositions.push(Number(output));
    }
    return standbys[walPositions.indexOf(Math.max(...walPositions))] as PostgresServer;
  }

  await postgres.startPrimary(
    { fsync: 'on', synchronous_commit: config.commit, synchronous_standby_names: standbyNames },
    firstPrimary,
  );
  for (const standby of firstStandbys) {
    await postgres.startStandbyFrom(standby, await openReplicationLink(standby, firstPrimary));
  }
  await postgres.waitForQueryResult(
    firstPrimary,
    `select count(*) from pg_stat_replication where state = 'streaming'`,
    `${firstStandbys.length}`,
  );

  return {
    servers,
    crash,
    cut(server) {
      for (const { ends, link } of links) if (ends.includes(server)) link.cut();
      recorder.event('network', `${server.name} is cut off from the other servers`);
    },
    async restart(server) {
      // Delay replay by an hour. That only affects a standby, and only once its data is consistent.
      const isStandby = (await recorder.run(`test -e ${server.folder}/standby.signal`)).ok;
      await postgres.start(server, ['-c', 'recovery_min_apply_delay=1h']);
      crashedServers.delete(server);
      recorder.event(
        server.name,
        `starts again${isStandby ? ', with `recovery_min_apply_delay` to imitate a long replay' : ''}`,
      );
    },
    async failOver(oldPrimary, standbys, preferredStandby) {
      if (config.failover === 'nobody') return oldPrimary;
      const who = config.isManualFailover ? 'operator' : 'failover tool';
      const newPrimary =
        config.failover === 'hand' ? (preferredStandby ?? oldPrimary) : await findMostAdvancedStandby(standbys);
      if (newPrimary === oldPrimary) return oldPrimary;
      if (config.isFenced && !crashedServers.has(oldPrimary)) {
        recorder.event(who, `switches ${oldPrimary.name} off`);
        await crash(oldPrimary);
      }
      await postgres.queryAndRecord(who, newPrimary, 'select pg_promote()');
      for (const standby of standbys.filter((server) => server !== newPrimary)) {
        await postgres.query(
          standby,
          `alter system set primary_conninfo = '${await openReplicationLink(standby, newPrimary)}'`,
        );
        await postgres.query(standby, 'select pg_reload_conf(), pg_wal_replay_resume()');
      }
      return newPrimary;
    },
  };
}
