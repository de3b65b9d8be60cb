/** Plays the moves of the PostgreSQL model on real servers. Lag is made by pausing the processes that would end it. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { SettingValues } from '#simulation/design/model.ts';
import { postgresqlModel } from '#simulation/design/models/postgresql/model.ts';
import type { Move } from '#simulation/design/models/postgresql/moves.ts';
import { toPostgresConfig, formatStandbyNames, type Config } from '#simulation/design/models/postgresql/settings.ts';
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

const WRITE = 'insert into paid values (20)';
const READ = 'select count(*) from paid where n = 20';
const WAITING = `from pg_stat_activity where wait_event = 'SyncRep'`;
/** Longer than Patroni needs to notice a failure. */
const STALL_MS = 30_000;

export const postgresqlAdapter: DesignAdapter<Move> = {
  model: postgresqlModel,
  async start(recorder: Recorder, settings: SettingValues) {
    const config = toPostgresConfig(settings);
    const sql = new PostgresCluster(recorder);
    const cluster = await (config.failover === 'patroni'
      ? startPatroniServers(recorder, sql, config)
      : startServersWithoutPatroni(recorder, sql, config, formatStandbyNames(settings['names'] ?? 'none')));
    const [primary, ...standbys] = cluster.servers as [PostgresServer, ...PostgresServer[]];
    await sql.query(primary, 'create table paid (n int)');
    // A standby that restarts goes back to its last checkpoint, which should at least have the table.
    for (const server of cluster.servers) {
      await sql.until(server, READ, '0');
      await sql.query(server, 'checkpoint');
      const end = await sql.query(primary, 'select pg_current_wal_flush_lsn()');
      for (const standby of standbys) await sql.until(standby, `select pg_last_wal_replay_lsn() >= '${end}'`, 't');
    }
    return new LivePostgres(recorder, sql, config, cluster);
  },
};

class LivePostgres implements LiveCluster<Move> {
  readonly #recorder: Recorder;
  readonly #sql: PostgresCluster;
  readonly #config: Config;
  readonly #cluster: ReplicatedServers;
  /** The servers that have crashed or are cut off. */
  readonly #failed = new Set<PostgresServer>();
  /** The process id of each paused WAL sender, by the name of its standby. */
  readonly #senders = new Map<string, number>();
  #primary: PostgresServer;
  #hasWaited = false;
  #commit: CommandResult | null = null;
  #read: { readonly at: PostgresServer; readonly answer: CommandResult } | null = null;

  constructor(recorder: Recorder, sql: PostgresCluster, config: Config, cluster: ReplicatedServers) {
    this.#recorder = recorder;
    this.#sql = sql;
    this.#config = config;
    this.#cluster = cluster;
    this.#primary = cluster.servers[0] as PostgresServer;
  }

  async play(move: Move): Promise<void> {
    const unplayable = (): never => {
      throw new Error(`The move ${JSON.stringify(move)} cannot be played on these servers.`);
    };
    if (!('server' in move)) return unplayable();
    const server = this.#cluster.servers[move.server] as PostgresServer;
    const { crash, cut = unplayable, hang = unplayable, restart = unplayable } = this.#cluster;
    if (move.kind === 'crash' || move.kind === 'cut' || move.kind === 'lostDisk') this.#failed.add(server);
    switch (move.kind) {
      case 'write':
        return this.#write(await this.#orPrimary(server));
      case 'copy':
        return this.#letThrough(server.name);
      case 'confirm':
        return this.#confirm(server);
      case 'cancel':
        await this.#sql.type('timeout', server, `select pg_cancel_backend(pid) ${WAITING}`);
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
        await this.#recorder.type('operator', `find ${server.name} -mindepth 1 -delete`, { at: server });
        return;
      case 'startEmpty':
        return this.#startEmpty(server);
      case 'promote':
        return this.#failOver(server);
      default:
        return unplayable();
    }
  }

  async observe(question: string): Promise<HarmObservation> {
    const commit = this.#commit;
    const hasWarning = commit?.output.includes('canceling wait for synchronous replication') ?? false;
    const isSaved = commit?.ok === true && (this.#config.trustsCancelled || !hasWarning);
    if (question === 'writesStop') {
      if (isSaved) return { isHarmed: false, text: 'The write is acknowledged.' };
      const isRefused = commit?.output.includes('Connection refused') ?? false;
      const fate = isRefused
        ? 'fails, because no standby has taken over'
        : `gets no acknowledgement in ${STALL_MS / 1000} seconds`;
      return { isHarmed: true, text: `The write ${fate}.` };
    }
    if (question === 'lostWrite') {
      if (!(await this.#isUp(this.#primary))) await this.#cluster.restart?.(this.#primary);
      await this.#readAt(this.#primary);
    }
    const hasNoTable = this.#read?.answer.output.includes('relation "paid" does not exist') ?? false;
    if (commit === null || this.#read === null || !(this.#read.answer.ok || hasNoTable)) {
      throw new Error('The write or the read got no answer.');
    }
    const isThere = this.#read.answer.output === '1';
    const told = isSaved
      ? `is told that its write succeeded${hasWarning ? ', with a warning' : ''}`
      : 'doesn’t treat its write as successful';
    // Which of two equal standbys Patroni promotes is a matter of chance.
    const where = this.#read.at === this.#primary ? 'the primary' : this.#read.at.name;
    return {
      isHarmed: isSaved && !isThere,
      text: `The client ${told}, and in the end ${where} ${isThere ? 'shows' : 'does not show'} that write.`,
    };
  }

  /** Starts the commit while everything that it need not wait for is held back. */
  async #write(at: PostgresServer): Promise<void> {
    await this.#pauseSenders(at);
    for (const standby of this.#config.reads === 'primary' ? [] : this.#standbys) {
      await this.#sql.type('operator', standby, 'select pg_wal_replay_pause()');
      await this.#sql.until(standby, 'select pg_get_wal_replay_pause_state()', 'paused');
    }
    const writer = await this.#sql.query(at, `select pid from pg_stat_activity where backend_type = 'walwriter'`);
    if (this.#cluster.servers.length === 1) {
      process.kill(Number(writer), 'SIGSTOP');
      this.#recorder.event(at.name, 'has its WAL writer paused, to stretch the moment before its next flush');
    }
    void this.#commitAt(at);
    await waitFor(
      'the commit',
      async () => this.#commit ?? (await this.#sql.query(at, `select count(*) ${WAITING}`)) === '1',
    );
    this.#hasWaited = true;
  }

  async #pauseSenders(at: PostgresServer): Promise<void> {
    const senders = await this.#sql.query(at, 'select application_name, pid from pg_stat_replication');
    for (const [, name = '', pid] of senders.matchAll(/^(\w)\|(\d+)$/gm)) this.#senders.set(name, Number(pid));
    for (const pid of this.#senders.values()) process.kill(pid, 'SIGSTOP');
    if (this.#senders.size > 0) this.#recorder.event(at.name, 'has its WAL senders paused, to imitate replication lag');
  }

  /** The load is never committed, so it waits for no standby, and no client is promised any of it. */
  async #letStandbysLag(): Promise<void> {
    const at = this.#primary;
    await this.#pauseSenders(at);
    await this.#sql.type('bulk load', at, 'begin; insert into paid select generate_series(100, 200000); rollback');
    const published = 'ETCDCTL_API=3 etcdctl get --print-value-only /service/shop/status';
    const end = Number(await this.#sql.query(at, `select pg_current_wal_lsn() - '0/0'`));
    await waitFor(
      'Patroni to publish its position',
      async () => Number(/"optime":(\d+)/.exec((await this.#recorder.run(published)).output)?.[1]) >= end,
    );
  }

  /** A server that refuses to start is replaced like any other that has failed. */
  async #startEmpty(server: PostgresServer): Promise<void> {
    const { startsEmpty } = this.#config;
    const isUp = await startPostgresWithCommand(
      this.#recorder,
      this.#sql,
      server,
      buildPostgresStartCommand(server.folder, startsEmpty),
    );
    const how = startsEmpty
      ? 'by a script that first runs `initdb`, as the Docker image does'
      : 'with `postgres` alone';
    this.#recorder.event(server.name, `is started ${how}, and ${isUp ? 'accepts connections' : 'ends with an error'}`);
    if (!isUp) await this.#failOver(this.#standbys[0]);
  }

  /** An answer that comes after other steps is recorded after them. */
  async #commitAt(at: PostgresServer): Promise<void> {
    const command = `psql -Atc "${WRITE}"`;
    const step = this.#recorder.step({ who: 'client', at: at.name, command });
    const answer = await this.#recorder.run(command, { at, timeoutMs: 120_000 });
    (this.#hasWaited ? this.#recorder.step({ who: 'client' }) : step).output = answer.output.split('\n');
    this.#commit = answer;
  }

  async #letThrough(name: string): Promise<void> {
    const pid = this.#senders.get(name);
    const standby = this.#cluster.servers.find((one) => one.name === name);
    if (pid === undefined || standby === undefined) return;
    this.#senders.delete(name);
    const end = await this.#sql.query(this.#primary, 'select pg_current_wal_flush_lsn()');
    this.#recorder.event(name, 'is allowed to receive the write');
    process.kill(pid, 'SIGCONT');
    await this.#sql.until(standby, `select pg_last_wal_receive_lsn() >= '${end}'`, 't');
  }

  /** If the settings make the commit wait, it is given what it waits for, one thing at a time. */
  async #confirm(at: PostgresServer): Promise<void> {
    const voters = `select application_name from pg_stat_replication where sync_state in ('sync', 'quorum') order by 1`;
    const names = (await this.#sql.query(at, voters)).split('\n').filter((name) => this.#senders.has(name));
    const helps = [
      ...names.map((name) => () => this.#letThrough(name)),
      ...this.#standbys.map((standby) => () => this.#sql.type('operator', standby, 'select pg_wal_replay_resume()')),
    ];
    for (const help of helps) {
      await sleep(this.#commit ? 0 : 1500);
      if (this.#commit) return;
      this.#recorder.event('client', 'is still waiting for its commit');
      await help();
    }
    await waitFor('the commit to return', () => this.#commit);
  }

  async #readAt(wanted: PostgresServer): Promise<void> {
    const at = this.#config.reads === 'primary' ? await this.#orPrimary(wanted) : wanted;
    this.#read = { at, answer: await this.#sql.type('client', at, READ) };
  }

  async #tryToWrite(): Promise<void> {
    if (this.#failed.has(this.#primary)) await this.#failOver();
    this.#commit = await this.#sql.type('client', this.#primary, WRITE, STALL_MS);
  }

  async #failOver(wanted?: PostgresServer): Promise<void> {
    this.#primary = await this.#cluster.failOver(this.#primary, this.#standbys, wanted);
  }

  /** A client that looks for a primary stays with any server that says it is one. */
  async #orPrimary(server: PostgresServer): Promise<PostgresServer> {
    return (await this.#sql.query(server, 'select pg_is_in_recovery()')) === 'f' ? server : this.#primary;
  }

  #isUp = async (server: PostgresServer): Promise<boolean> => (await this.#sql.query(server, 'select 1')) === '1';

  get #standbys(): readonly PostgresServer[] {
    return this.#cluster.servers.filter((one) => one !== this.#primary && !this.#failed.has(one));
  }
}
