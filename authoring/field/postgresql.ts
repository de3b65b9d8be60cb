/** Starts a PostgreSQL primary and its standby, as small as they can be. */
import { appendFileSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { openProxyLink, type ProxyLink } from './proxy-link.ts';
import { unstartedProcess, waitFor, type CommandResult, type Recorder, type FieldServer } from './recorder.ts';

export interface PostgresServer extends FieldServer {
  readonly port: number;
  readonly folder: string;
}

export class PostgresCluster {
  readonly #recorder: Recorder;
  readonly primary: PostgresServer;
  readonly standby: PostgresServer;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
    this.primary = createPostgresServer(recorder, 'primary', 5432);
    this.standby = createPostgresServer(recorder, 'standby', 5433);
  }

  async startPrimary(settings: Settings = {}, primary = this.primary): Promise<PostgresServer> {
    await this.#tool(`initdb -D ${primary.folder} -U postgres -A trust -N --no-instructions --locale=C -E UTF8`);
    configure(primary, { ...small, ...settings });
    await this.start(primary);
    return primary;
  }

  /** The standby copies the primary through the link that is returned. */
  async startStandby(): Promise<ProxyLink> {
    const { primary, standby } = this;
    const linkPort = 6000;
    const link = await openProxyLink(this.#recorder, linkPort, primary.port);
    const source = `host=127.0.0.1 port=${linkPort} user=postgres application_name=standby`;
    await this.startCopy(standby, source, { synchronous_standby_names: '' });
    await this.until(primary, 'select state from pg_stat_replication', 'streaming');
    return link;
  }

  /** Copies the server that the connection string leads to, with its settings, and starts the copy as its standby. */
  async startCopy(standby: PostgresServer, source: string, settings: Settings = {}): Promise<void> {
    await this.#tool(`pg_basebackup -D ${standby.folder} -R -c fast -X stream --no-sync -d '${source}'`);
    configure(standby, { wal_receiver_status_interval: '1', ...settings });
    await this.start(standby);
  }

  /** A way to the primary on which answers can be lost. `shop` is the primary as a client at the far end sees it. */
  async openLinkForClients(): Promise<{ readonly link: ProxyLink; readonly shop: PostgresServer }> {
    const port = 6001;
    const link = await openProxyLink(this.#recorder, port, this.primary.port);
    return { link, shop: { ...this.primary, environment: { ...this.primary.environment, PGPORT: `${port}` } } };
  }

  /** Starts a server, or starts it again after a crash. */
  async start(database: PostgresServer, options: readonly string[] = []): Promise<void> {
    const command = [
      ...postgresUserPrefix,
      `${this.#recorder.programFolder ?? findPostgresFolder()}/postgres`,
      '-D',
      database.folder,
      '-p',
      `${database.port}`,
      ...options,
    ];
    database.process = this.#recorder.start(command, {}, { logFile: `${database.name}.log` });
    this.#recorder.atTheEnd(() => this.kill(database));
    await this.until(database, 'select 1', '1');
  }

  /** Repeats the query until it returns this. */
  async until(at: PostgresServer, query: string, result: string): Promise<void> {
    await waitFor(`“${result}” at the ${at.name}`, async () => (await this.query(at, query)) === result);
  }

  async query(at: PostgresServer, query: string): Promise<string> {
    return (await this.#recorder.run(`psql -Atqc "${query}"`, { at })).output;
  }

  /** Runs SQL that becomes part of the transcript. */
  async type(who: string, at: PostgresServer, sql: string, timeoutMs?: number): Promise<CommandResult> {
    return this.#recorder.type(who, `psql -Atc "${sql}"`, { at, ...(timeoutMs !== undefined && { timeoutMs }) });
  }

  async crash(database: PostgresServer): Promise<void> {
    this.#recorder.event(database.name, 'kill -9');
    await this.kill(database);
  }

  /** Each connection has a process of its own, and they all have to go at the same moment, and then whatever started them. */
  async kill({ folder, process }: PostgresServer): Promise<void> {
    const file = `${folder}/postmaster.pid`;
    await this.#recorder.run(`main=$(head -1 ${file}) && kill -9 $main $(pgrep -P $main); rm ${file}`);
    process.signal('SIGKILL');
    await process.exited;
  }

  async promoteStandby(): Promise<void> {
    await this.type('operator', this.standby, 'select pg_promote()');
    await this.until(this.standby, 'select pg_is_in_recovery()', 'f');
  }

  async #tool(command: string): Promise<void> {
    const { ok, output } = await this.#recorder.run(
      `${postgresUserPrefix.join(' ')} ${this.#recorder.programFolder ?? findPostgresFolder()}/${command}`,
    );
    if (!ok) throw new Error(output);
  }
}

type Settings = Readonly<Record<string, string>>;

/** The files are in memory, so waiting for a disk would mean nothing. */
const small: Settings = {
  listen_addresses: '127.0.0.1',
  unix_socket_directories: '',
  shared_buffers: '16MB',
  fsync: 'off',
  max_prepared_transactions: '5',
  wal_keep_size: '64MB',
};

/** PostgreSQL refuses to run as root. */
export const postgresUserPrefix =
  process.getuid?.() === 0 ? ['setpriv', '--reuid=postgres', '--regid=postgres', '--clear-groups'] : [];

/** Debian does not put the server's programs where a shell looks for them. */
export function findPostgresFolder(): string | undefined {
  const versions = '/usr/lib/postgresql';
  const newest = existsSync(versions) ? readdirSync(versions).toSorted().at(-1) : undefined;
  return newest === undefined ? undefined : `${versions}/${newest}/bin`;
}

export function createPostgresServer(recorder: Recorder, name: string, port: number): PostgresServer {
  const environment = {
    PGHOST: '127.0.0.1',
    PGPORT: `${port}`,
    PGUSER: 'postgres',
    PGDATABASE: 'postgres',
    HOME: recorder.folder,
  };
  return { name, port, folder: join(recorder.folder, name), environment, process: unstartedProcess };
}

function configure({ folder }: PostgresServer, settings: Settings): void {
  const lines = Object.entries(settings).map(([name, value]) => `${name} = '${value}'\n`);
  appendFileSync(join(folder, 'postgresql.auto.conf'), lines.join(''));
}
