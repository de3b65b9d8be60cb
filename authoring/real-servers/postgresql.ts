/** Starts a PostgreSQL primary and its standby with a minimal configuration. */
import { appendFileSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { openProxyLink, type ProxyLink } from './proxy-link.ts';
import { unstartedProcess, waitFor, type CommandResult, type Recorder, type RealServer } from './recorder.ts';

export interface PostgresServer extends RealServer {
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

  /** Creates a new database with these settings, and starts its server. */
  async startPrimary(settings: Settings = {}, primary = this.primary): Promise<PostgresServer> {
    await this.#runTool(`initdb -D ${primary.folder} -U postgres -A trust -N --no-instructions --locale=C -E UTF8`);
    appendSettings(primary, { ...minimalSettings, ...settings });
    await this.start(primary);
    return primary;
  }

  /** Starts the standby, and returns the link that it replicates through. */
  async startStandby(): Promise<ProxyLink> {
    const { primary, standby } = this;
    const linkPort = 6000;
    const link = await openProxyLink(this.#recorder, linkPort, primary.port);
    const connectionString = `host=127.0.0.1 port=${linkPort} user=postgres application_name=standby`;
    await this.startStandbyFrom(standby, connectionString, { synchronous_standby_names: '' });
    await this.waitForQueryResult(primary, 'select state from pg_stat_replication', 'streaming');
    return link;
  }

  /**
   * Takes a base backup of the server at `connectionString`, including its settings, and starts the copy as its
   * standby.
   */
  async startStandbyFrom(standby: PostgresServer, connectionString: string, settings: Settings = {}): Promise<void> {
    await this.#runTool(`pg_basebackup -D ${standby.folder} -R -c fast -X stream --no-sync -d '${connectionString}'`);
    appendSettings(standby, { wal_receiver_status_interval: '1', ...settings });
    await this.start(standby);
  }

  /** Opens a client link to the primary that can drop responses. `shop` is the primary as reached through that link. */
  async openLinkForClients(): Promise<{ readonly link: ProxyLink; readonly shop: PostgresServer }> {
    const port = 6001;
    const link = await openProxyLink(this.#recorder, port, this.primary.port);
    return { link, shop: { ...this.primary, environment: { ...this.primary.environment, PGPORT: `${port}` } } };
  }

  /** Starts a server, or restarts one after a crash. */
  async start(server: PostgresServer, options: readonly string[] = []): Promise<void> {
    const command = [
      ...postgresUserPrefix,
      `${this.#recorder.programFolder ?? findPostgresFolder()}/postgres`,
      '-D',
      server.folder,
      '-p',
      `${server.port}`,
      ...options,
    ];
    server.process = this.#recorder.start(command, {}, { logFile: `${server.name}.log` });
    this.#recorder.addCleanUp(() => this.kill(server));
    await this.waitForQueryResult(server, 'select 1', '1');
  }

  /** Polls until the query returns the expected output. */
  async waitForQueryResult(server: PostgresServer, query: string, expectedOutput: string): Promise<void> {
    await waitFor(
      `“${expectedOutput}” at the ${server.name}`,
      async () => (await this.query(server, query)) === expectedOutput,
    );
  }

  /** Runs SQL without recording it, and returns the output. */
  async query(server: PostgresServer, query: string): Promise<string> {
    return (await this.#recorder.run(`psql -Atqc "${query}"`, { at: server })).output;
  }

  /** Runs SQL and records it in the transcript. */
  async queryAndRecord(who: string, server: PostgresServer, sql: string, timeoutMs?: number): Promise<CommandResult> {
    return this.#recorder.runAndRecord(who, `psql -Atc "${sql}"`, {
      at: server,
      ...(timeoutMs !== undefined && { timeoutMs }),
    });
  }

  /** Like `kill`, but records the event. */
  async crash(server: PostgresServer): Promise<void> {
    this.#recorder.event(server.name, 'kill -9');
    await this.kill(server);
  }

  /**
   * Kills a server without recording it. Each connection has its own process, so this kills the postmaster and all its
   * children at once, and then the process that started the postmaster.
   */
  async kill({ folder, process }: PostgresServer): Promise<void> {
    const pidFile = `${folder}/postmaster.pid`;
    await this.#recorder.run(`main=$(head -1 ${pidFile}) && kill -9 $main $(pgrep -P $main); rm ${pidFile}`);
    process.signal('SIGKILL');
    await process.exited;
  }

  async promoteStandby(): Promise<void> {
    await this.queryAndRecord('operator', this.standby, 'select pg_promote()');
    await this.waitForQueryResult(this.standby, 'select pg_is_in_recovery()', 'f');
  }

  /** Runs one of PostgreSQL's command-line tools, and throws if it fails. */
  async #runTool(command: string): Promise<void> {
    const { ok, output } = await this.#recorder.run(
      `${postgresUserPrefix.join(' ')} ${this.#recorder.programFolder ?? findPostgresFolder()}/${command}`,
    );
    if (!ok) throw new Error(output);
  }
}

type Settings = Readonly<Record<string, string>>;

/** `fsync` is off because the files are in memory, so there's no disk to wait for. */
const minimalSettings: Settings = {
  listen_addresses: '127.0.0.1',
  unix_socket_directories: '',
  shared_buffers: '16MB',
  fsync: 'off',
  max_prepared_transactions: '5',
  wal_keep_size: '64MB',
};

/** A command prefix that switches to the user `postgres` if we're root, because PostgreSQL refuses to run as root. */
export const postgresUserPrefix =
  process.getuid?.() === 0 ? ['setpriv', '--reuid=postgres', '--regid=postgres', '--clear-groups'] : [];

/** Finds the folder with the server's programs, which Debian doesn't put on the PATH. */
export function findPostgresFolder(): string | undefined {
  const versionsFolder = '/usr/lib/postgresql';
  const newestVersion = existsSync(versionsFolder) ? readdirSync(versionsFolder).toSorted().at(-1) : undefined;
  return newestVersion === undefined ? undefined : `${versionsFolder}/${newestVersion}/bin`;
}

/** Describes a server without creating its database or starting it. */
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

function appendSettings({ folder }: PostgresServer, settings: Settings): void {
  const lines = Object.entries(settings).map(([name, value]) => `${name} = '${value}'\n`);
  appendFileSync(join(folder, 'postgresql.auto.conf'), lines.join(''));
}
