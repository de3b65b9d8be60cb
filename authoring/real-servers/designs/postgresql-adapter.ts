/**
 * Performs the PostgreSQL model's moves on real servers. Replication lag is imitated by pausing the processes that send
 * or replay the WAL. See `src/optional/design/rules/models/postgresql/moves.ts` for what each move means.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { SettingValues } from '#optional/design/rules/model.ts';
import { postgresqlModel } from '#optional/design/rules/models/postgresql/model.ts';
import type { Move } from '#optional/design/rules/models/postgresql/moves.ts';
import {
  toPostgresConfig,
  formatStandbyNames,
  type Config,
} from '#optional/design/rules/models/postgresql/settings.ts';
import { PostgresCluster, type PostgresServer } from '../postgresql.ts';
import { waitFor, type CommandResult, type Recorder } from '../recorder.ts';
import type { DesignAdapter, LiveCluster, HarmObservation } from './adapter.ts';
import { startPatroniServers } from './patroni-servers.ts';
import {
  buildPostgresStartCommand,
  startServersWithoutPatroni,
  startPostgresWithCommand,
  type ReplicatedServers,
} from './postgresql-servers.ts';

const WRITE_SQL = 'insert into paid values (20)';
const READ_SQL = 'select count(*) from paid where n = 20';
/** The end of a query that selects the sessions whose commit is waiting for a synchronous standby. */
const FROM_WAITING_COMMITS = `from pg_stat_activity where wait_event = 'SyncRep'`;
/** How long a write may stall before it counts as stopped. It's longer than Patroni needs to detect a failure. */
const STALL_TIMEOUT_MS = 30_000;

export const postgresqlAdapter: DesignAdapter<Move> = {
  model: postgresqlModel,
  async start(recorder: Recorder, settings: SettingValues) {
    const config = toPostgresConfig(settings);
    const postgres = new PostgresCluster(recorder);
    const cluster = await (config.failover === 'patroni'
      ? startPatroniServers(recorder, postgres, config)
      : startServersWithoutPatroni(recorder, postgres, config, formatStandbyNames(settings['names'] ?? 'none')));
    const [primary, ...standbys] = cluster.servers as [PostgresServer, ...PostgresServer[]];
    await postgres.query(primary, 'create table paid (n int)');
    // A restarted standby replays from its last checkpoint, so make sure that checkpoint includes the table.
    for (const server of cluster.servers) {
      await postgres.waitForQueryResult(server, READ_SQL, '0');
      await postgres.query(server, 'checkpoint');
      const walEnd = await postgres.query(primary, 'select pg_current_wal_flush_lsn()');
      for (const standby of standbys) {
        await postgres.waitForQueryResult(standby, `select pg_last_wal_replay_lsn() >= '${walEnd}'`, 't');
      }
    }
    return new LivePostgres(recorder, postgres, config, cluster);
  },
};

class LivePostgres implements LiveCluster<Move> {
  readonly #recorder: Recorder;
  readonly #postgres: PostgresCluster;
  readonly #config: Config;
  readonly #cluster: ReplicatedServers;
  /** The servers that have crashed, lost their disk or been cut off. A server stays in this set after a restart. */
  readonly #failed = new Set<PostgresServer>();
  /** The process ID of each paused WAL sender, keyed by its standby's name. */
  readonly #pausedSenderPids = new Map<string, number>();
  #primary: PostgresServer;
  /** Whether the `write` move has finished, so that a later response to the commit needs its own transcript step. */
  #hasWaited = false;
  /** The response to the client's write, or `null` until it arrives. */
  #commit: CommandResult | null = null;
  /** The server that was last read from, and its response. */
  #lastRead: { readonly at: PostgresServer; readonly answer: CommandResult } | null = null;

  constructor(recorder: Recorder, postgres: PostgresCluster, config: Config, cluster: ReplicatedServers) {
    this.#recorder = recorder;
    this.#postgres = postgres;
    this.#config = config;
    this.#cluster = cluster;
    this.#primary = cluster.servers[0] as PostgresServer;
  }

  async play(move: Move): Promise<void> {
    const throwUnplayable = (): never => {
      throw new Error(`The move ${JSON.stringify(move)} cannot be played on these servers.`);
    };
    if (!('server' in move)) return throwUnplayable();
    const server = this.#cluster.servers[move.server] as PostgresServer;
    const { crash, cut = throwUnplayable, hang = throwUnplayable, restart = throwUnplayable } = this.#cluster;
    if (move.kind === 'crash' || move.kind === 'cut' || move.kind === 'lostDisk') this.#failed.add(server);
    switch (move.kind) {
      case 'write':
        return this.#write(await this.#resolvePrimary(server));
      case 'copy':
        return this.#resumeSender(server.name);
      case 'confirm':
        return this.#confirm(server);
      case 'cancel':
        await this.#postgres.queryAndRecord('timeout', server, `select pg_cancel_backend(pid) ${FROM_WAITING_COMMITS}`);
        return void (await waitFor('the commit to return', () => this.#commit));
      case 'read':
        return this.#readAt(server);
      case 'stall':
        return this.#tryToWrite();
      case 'crash':
        return crash(server);
      case 'cut':
        return cut(server);
      case 'hang':
        return hang(server);
      case 'restart':
        return restart(server);
      case 'lag':
        return this.#letStandbysLag();
      case 'lostDisk':
        await crash(server);
        await this.#recorder.runAndRecord('operator', `find ${server.name} -mindepth 1 -delete`, { at: server });
        return;
      case 'startEmpty':
        return this.#startEmpty(server);
      case 'promote':
        return this.#failOver(server);
      default:
        return throwUnplayable();
    }
  }

  async observe(question: string): Promise<HarmObservation> {
    const commit = this.#commit;
    const hasWarning = commit?.output.includes('canceling wait for synchronous replication') ?? false;
    // A commit whose wait was cancelled succeeds with a warning. The settings say whether the client trusts that.
    const isAcknowledged = commit?.ok === true && (this.#config.trustsCancelled || !hasWarning);
    if (question === 'writesStop') {
      if (isAcknowledged) return { isHarmed: false, text: 'The write is acknowledged.' };
      const isRefused = commit?.output.includes('Connection refused') ?? false;
      const outcome = isRefused
        ? 'fails, because no standby has taken over'
        : `gets no acknowledgement in ${STALL_TIMEOUT_MS / 1000} seconds`;
      return { isHarmed: true, text: `The write ${outcome}.` };
    }
    if (question === 'lostWrite') {
      if (!(await this.#isUp(this.#primary))) await this.#cluster.restart?.(this.#primary);
      await this.#readAt(this.#primary);
    }
    // A server that restarted on an empty volume has no table, which counts as not having the write.
    const hasNoTable = this.#lastRead?.answer.output.includes('relation "paid" does not exist') ?? false;
    if (commit === null || this.#lastRead === null || !(this.#lastRead.answer.ok || hasNoTable)) {
      throw new Error('The write or the read got no answer.');
    }
    const isWriteVisible = this.#lastRead.answer.output === '1';
    const clientOutcome = isAcknowledged
      ? `is told that its write succeeded${hasWarning ? ', with a warning' : ''}`
      : 'doesn’t treat its write as successful';
    // Patroni picks either of two equivalent standbys by chance, so avoid naming the one that was promoted.
    const serverName = this.#lastRead.at === this.#primary ? 'the primary' : this.#lastRead.at.name;
    return {
      isHarmed: isAcknowledged && !isWriteVisible,
      text: `The client ${clientOutcome}, and in the end ${serverName} ${isWriteVisible ? 'shows' : 'does not show'} that write.`,
    };
  }

  /**
   * Starts the commit, and returns once it has finished or is waiting for a standby. To stop the write from spreading,
   * it first pauses the WAL senders. It also pauses replay if clients read from standbys, and the WAL writer if there's
   * only one server.
   */
  async #write(server: PostgresServer): Promise<void> {
    await this.#pauseSenders(server);
    for (const standby of this.#config.reads === 'primary' ? [] : this.#standbys) {
      await this.#postgres.queryAndRecord('operator', standby, 'select pg_wal_replay_pause()');
      await this.#postgres.waitForQueryResult(standby, 'select pg_get_wal_replay_pause_state()', 'paused');
    }
    const walWriterPid = await this.#postgres.query(
      server,
      `select pid from pg_stat_activity where backend_type = 'walwriter'`,
    );
    if (this.#cluster.servers.length === 1) {
      process.kill(Number(walWriterPid), 'SIGSTOP');
      this.#recorder.event(server.name, 'has its WAL writer paused, to stretch the moment before its next flush');
    }
    void this.#commitAt(server);
    await waitFor(
      'the commit',
      async () =>
        this.#commit ?? (await this.#postgres.query(server, `select count(*) ${FROM_WAITING_COMMITS}`)) === '1',
    );
    this.#hasWaited = true;
  }

  async #pauseSenders(server: PostgresServer): Promise<void> {
    const senders = await this.#postgres.query(server, 'select application_name, pid from pg_stat_replication');
    // Each row of the output looks like `B|1234`.
    for (const [, name = '', pid] of senders.matchAll(/^(\w)\|(\d+)$/gm)) this.#pausedSenderPids.set(name, Number(pid));
    for (const pid of this.#pausedSenderPids.values()) process.kill(pid, 'SIGSTOP');
    if (this.#pausedSenderPids.size > 0) {
      this.#recorder.event(server.name, 'has its WAL senders paused, to imitate replication lag');
    }
  }

  /**
   * Makes every standby fall far behind, by running a bulk load while the WAL senders are paused. The load is rolled
   * back, so it doesn't wait for any standby, and none of it is acknowledged to a client.
   */
  async #letStandbysLag(): Promise<void> {
    const primary = this.#primary;
    await this.#pauseSenders(primary);
    await this.#postgres.queryAndRecord(
      'bulk load',
      primary,
      'begin; insert into paid select generate_series(100, 200000); rollback',
    );
    const readStatusCommand = 'ETCDCTL_API=3 etcdctl get --print-value-only /service/shop/status';
    const walEnd = Number(await this.#postgres.query(primary, `select pg_current_wal_lsn() - '0/0'`));
    await waitFor(
      'Patroni to publish its position',
      async () => Number(/"optime":(\d+)/.exec((await this.#recorder.run(readStatusCommand)).output)?.[1]) >= walEnd,
    );
  }

  /**
   * Restarts a server whose data directory was emptied. If it refuses to start, fails over as for any failed server.
   */
  async #startEmpty(server: PostgresServer): Promise<void> {
    const { startsEmpty } = this.#config;
    const isUp = await startPostgresWithCommand(
      this.#recorder,
      this.#postgres,
      server,
      buildPostgresStartCommand(server.folder, startsEmpty),
    );
    const startMethod = startsEmpty
      ? 'by a script that first runs `initdb`, as the Docker image does'
      : 'with `postgres` alone';
    this.#recorder.event(
      server.name,
      `is started ${startMethod}, and ${isUp ? 'accepts connections' : 'ends with an error'}`,
    );
    if (!isUp) await this.#failOver(this.#standbys[0]);
  }

  /** Runs the client's write. If its response arrives after other steps, the response is recorded as a later step. */
  async #commitAt(server: PostgresServer): Promise<void> {
    const command = `psql -Atc "${WRITE_SQL}"`;
    const step = this.#recorder.step({ who: 'client', at: server.name, command });
    const response = await this.#recorder.run(command, { at: server, timeoutMs: 120_000 });
    (this.#hasWaited ? this.#recorder.step({ who: 'client' }) : step).output = response.output.split('\n');
    this.#commit = response;
  }

  /** Resumes the WAL sender for this standby, and waits until the standby has received the write. */
  async #resumeSender(name: string): Promise<void> {
    const pid = this.#pausedSenderPids.get(name);
    const standby = this.#cluster.servers.find((server) => server.name === name);
    if (pid === undefined || standby === undefined) return;
    this.#pausedSenderPids.delete(name);
    const walEnd = await this.#postgres.query(this.#primary, 'select pg_current_wal_flush_lsn()');
    this.#recorder.event(name, 'is allowed to receive the write');
    process.kill(pid, 'SIGCONT');
    await this.#postgres.waitForQueryResult(standby, `select pg_last_wal_receive_lsn() >= '${walEnd}'`, 't');
  }

  /**
   * Waits for the commit to return. While it's blocked, resumes the synchronous standbys' WAL senders and then each
   * standby's replay, one at a time.
   */
  async #confirm(server: PostgresServer): Promise<void> {
    const syncStandbysSql = `select application_name from pg_stat_replication where sync_state in ('sync', 'quorum') order by 1`;
    const pausedStandbyNames = (await this.#postgres.query(server, syncStandbysSql))
      .split('\n')
      .filter((name) => this.#pausedSenderPids.has(name));
    const unblockingSteps = [
      ...pausedStandbyNames.map((name) => () => this.#resumeSender(name)),
      ...this.#standbys.map(
        (standby) => () => this.#postgres.queryAndRecord('operator', standby, 'select pg_wal_replay_resume()'),
      ),
    ];
    for (const unblock of unblockingSteps) {
      await sleep(this.#commit ? 0 : 1500);
      if (this.#commit) return;
      this.#recorder.event('client', 'is still waiting for its commit');
      await unblock();
    }
    await waitFor('the commit to return', () => this.#commit);
  }

  async #readAt(requestedServer: PostgresServer): Promise<void> {
    const server = this.#config.reads === 'primary' ? await this.#resolvePrimary(requestedServer) : requestedServer;
    this.#lastRead = { at: server, answer: await this.#postgres.queryAndRecord('client', server, READ_SQL) };
  }

  /** Tries the write, after a failover if the primary has failed, and gives up after `STALL_TIMEOUT_MS`. */
  async #tryToWrite(): Promise<void> {
    if (this.#failed.has(this.#primary)) await this.#failOver();
    this.#commit = await this.#postgres.queryAndRecord('client', this.#primary, WRITE_SQL, STALL_TIMEOUT_MS);
  }

  async #failOver(preferredStandby?: PostgresServer): Promise<void> {
    this.#primary = await this.#cluster.failOver(this.#primary, this.#standbys, preferredStandby);
  }

  /**
   * Returns `server` if it still acts as a primary, because a client would stay with it. Otherwise returns `#primary`.
   */
  async #resolvePrimary(server: PostgresServer): Promise<PostgresServer> {
    return (await this.#postgres.query(server, 'select pg_is_in_recovery()')) === 'f' ? server : this.#primary;
  }

  #isUp = async (server: PostgresServer): Promise<boolean> => (await this.#postgres.query(server, 'select 1')) === '1';

  /** The standbys that haven't failed. */
  get #standbys(): readonly PostgresServer[] {
    return this.#cluster.servers.filter((server) => server !== this.#primary && !this.#failed.has(server));
  }
}
