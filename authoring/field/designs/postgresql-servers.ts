/** The servers A, B, C … of a PostgreSQL set-up, and the faults that differ with who runs them. */
import { postgresServerName, type Config } from '#simulation/design/models/postgresql/settings.ts';
import { openProxyLink, type ProxyLink } from '../proxy-link.ts';
import { postgresUserPrefix, createPostgresServer, type PostgresServer, type PostgresCluster } from '../postgresql.ts';
import { waitFor, type Recorder } from '../recorder.ts';

export interface ReplicatedServers {
  readonly servers: readonly PostgresServer[];
  readonly crash: (server: PostgresServer) => Promise<void>;
  /** Replaces the primary in the way that the settings say, and returns the new one. Only an operator takes `wanted`. */
  readonly failOver: (
    old: PostgresServer,
    standbys: readonly PostgresServer[],
    wanted?: PostgresServer,
  ) => Promise<PostgresServer>;
  /** These are absent where the fault cannot be played. */
  readonly cut?: (server: PostgresServer) => void;
  readonly hang?: (server: PostgresServer) => void;
  readonly restart?: (server: PostgresServer) => Promise<void>;
}

/** The shell command that starts a server. With `startsEmpty`, it does what the entry point of the Docker image does. */
export const buildPostgresStartCommand = (folder: string, startsEmpty: boolean): string =>
  `${startsEmpty ? `test -s ${folder}/PG_VERSION || initdb -D ${folder} -U postgres -A trust -N --locale=C; ` : ''}exec postgres -D ${folder} -k ''`;

/** Returns whether the server came up. */
export async function startPostgresWithCommand(
  recorder: Recorder,
  sql: PostgresCluster,
  server: PostgresServer,
  line: string,
): Promise<boolean> {
  server.process = recorder.start([...postgresUserPrefix, 'bash', '-c', line], server.environment, {
    logFile: `${server.name}.log`,
  });
  recorder.atTheEnd(() => sql.kill(server));
  let hasEnded = false;
  void server.process.exited.then(() => (hasEnded = true));
  await waitFor(server.name, async () => hasEnded || (await sql.query(server, 'select 1')) === '1');
  return !hasEnded;
}

export const createPostgresServers = (recorder: Recorder, { zones }: Config): readonly PostgresServer[] =>
  zones.map((_, id) => createPostgresServer(recorder, postgresServerName(id), 5432 + id));

/** Servers without Patroni. Where the settings name a failover tool, this code stands in for it. */
export async function startServersWithoutPatroni(
  recorder: Recorder,
  sql: PostgresCluster,
  config: Config,
  standbyNames: string,
): Promise<ReplicatedServers> {
  const servers = createPostgresServers(recorder, config);
  const [first, ...others] = servers as [PostgresServer, ...PostgresServer[]];
  const links: { readonly ends: readonly PostgresServer[]; readonly link: ProxyLink }[] = [];
  const isCrashed = new Set<PostgresServer>();

  async function connectionFrom(standby: PostgresServer, primary: PostgresServer): Promise<string> {
    const port = 6000 + links.length;
    links.push({ ends: [standby, primary], link: await openProxyLink(recorder, port, primary.port) });
    return `host=127.0.0.1 port=${port} user=postgres application_name=${standby.name}`;
  }

  async function crash(server: PostgresServer): Promise<void> {
    isCrashed.add(server);
    await sql.crash(server);
  }

  async function furthestOf(standbys: readonly PostgresServer[]): Promise<PostgresServer> {
    const positions: number[] = [];
    for (const standby of standbys) {
      const { output } = await sql.type('failover tool', standby, `select pg_last_wal_receive_lsn() - '0/0'`);
      positions.push(Number(output));
    }
    return standbys[positions.indexOf(Math.max(...positions))] as PostgresServer;
  }

  await sql.startPrimary(
    { fsync: 'on', synchronous_commit: config.commit, synchronous_standby_names: standbyNames },
    first,
  );
  for (const standby of others) await sql.startCopy(standby, await connectionFrom(standby, first));
  await sql.until(first, `select count(*) from pg_stat_replication where state = 'streaming'`, `${others.length}`);

  return {
    servers,
    crash,
    cut(server) {
      for (const { ends, link } of links) if (ends.includes(server)) link.cut();
      recorder.event('network', `${server.name} is cut off from the other servers`);
    },
    async restart(server) {
      // Only a standby heeds this, and only once its data is consistent.
      const isStandby = (await recorder.run(`test -e ${server.folder}/standby.signal`)).ok;
      await sql.start(server, ['-c', 'recovery_min_apply_delay=1h']);
      isCrashed.delete(server);
      recorder.event(
        server.name,
        `starts again${isStandby ? ', with `recovery_min_apply_delay` to imitate a long replay' : ''}`,
      );
    },
    async failOver(old, standbys, wanted) {
      if (config.failover === 'nobody') return old;
      const who = config.isByHand ? 'operator' : 'failover tool';
      const next = config.failover === 'hand' ? (wanted ?? old) : await furthestOf(standbys);
      if (next === old) return old;
      if (config.isFenced && !isCrashed.has(old)) {
        recorder.event(who, `switches ${old.name} off`);
        await crash(old);
      }
      await sql.type(who, next, 'select pg_promote()');
      for (const standby of standbys.filter((one) => one !== next)) {
        await sql.query(standby, `alter system set primary_conninfo = '${await connectionFrom(standby, next)}'`);
        await sql.query(standby, 'select pg_reload_conf(), pg_wal_replay_resume()');
      }
      return next;
    },
  };
}
