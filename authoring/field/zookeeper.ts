/** Starts a small ZooKeeper ensemble, and clients that one types commands into. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { openProxyLink, type ProxyLink } from './proxy-link.ts';
import { waitFor, type CommandResult, type Recorder, type RunningProcess, type FieldServer } from './recorder.ts';

/** Debian's package puts the library here. The library itself names what else it needs. */
export const ZOOKEEPER_JAR_PATH = '/usr/share/java/zookeeper.jar';

interface ZooKeeperServer extends FieldServer {
  readonly number: number;
  readonly port: number;
  /** For each other server, what that one sends to this one if it leads. */
  readonly linkFrom: ReadonlyMap<number, ProxyLink>;
}

/** The first server that is returned leads. It is called A, and the others B and C. */
export async function startZooKeeper(
  recorder: Recorder,
  size: 1 | 3 = 1,
): Promise<readonly [ZooKeeperServer, ZooKeeperServer, ZooKeeperServer]> {
  writeFileSync(join(recorder.folder, 'log4j.properties'), 'log4j.rootLogger=OFF');
  const numbers = Array.from({ length: size }, (_, index) => index + 1);
  const servers = await Promise.all(numbers.map((number) => startServer(recorder, number, numbers)));
  const modes = await Promise.all(servers.map((server) => waitFor(`ZooKeeper ${server.number}`, () => modeOf(server))));
  const leaderFirst = servers.toSorted(
    (one, other) => Number(modes[other.number - 1] === 'leader') - Number(modes[one.number - 1] === 'leader'),
  );
  leaderFirst.forEach((server, index) => (server.name = 'ABC'.charAt(index)));
  return leaderFirst as [ZooKeeperServer, ZooKeeperServer, ZooKeeperServer];
}

async function startServer(recorder: Recorder, number: number, all: readonly number[]): Promise<ZooKeeperServer> {
  const folder = join(recorder.folder, `server-${number}`);
  const port = 2180 + number;
  const linkFrom = new Map<number, ProxyLink>();
  const settings = [
    'tickTime=500',
    'initLimit=20',
    'syncLimit=20',
    `dataDir=${folder}`,
    `clientPort=${port}`,
    'clientPortAddress=127.0.0.1',
    'admin.enableServer=false',
    '4lw.commands.whitelist=srvr',
  ];
  // A follower dials its leader, so each server has its own way to every other server.
  for (const peer of all.length > 1 ? all : []) {
    const peerPort = 2880 + peer;
    const linkPort = 20_000 + 10 * number + peer;
    if (peer !== number) linkFrom.set(peer, await openProxyLink(recorder, linkPort, peerPort));
    settings.push(`server.${peer}=127.0.0.1:${peer === number ? peerPort : linkPort}:${3880 + peer}`);
  }
  mkdirSync(folder);
  writeFileSync(join(folder, 'myid'), `${number}`);
  writeFileSync(join(folder, 'zoo.cfg'), settings.join('\n'));
  const program = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
  const process = startJava(recorder, [program, join(folder, 'zoo.cfg')], `server-${number}.log`);
  return { name: `${number}`, number, port, linkFrom, environment: {}, process };
}

function startJava(recorder: Recorder, command: readonly string[], logFile?: string): RunningProcess {
  const small = ['-Xmx96m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dzookeeper.forceSync=no'];
  return recorder.start(
    ['java', ...small, '-cp', `${recorder.folder}:${ZOOKEEPER_JAR_PATH}`, ...command],
    {},
    logFile === undefined ? {} : { logFile },
  );
}

/** "leader", "follower" or "standalone", or nothing while the server is not ready. */
async function modeOf({ port }: ZooKeeperServer): Promise<string | undefined> {
  const answer = await new Promise<string>((resolve, reject) => {
    let text = '';
    const socket = connect(port, '127.0.0.1', () => socket.write('srvr'));
    socket.setTimeout(1500, () => socket.destroy());
    socket.on('data', (data) => (text += data.toString()));
    socket.on('error', reject).on('close', () => resolve(text));
  });
  return /Mode: (\w+)/.exec(answer)?.[1];
}

/** ZooKeeper's own command-line client. It keeps its session until it is closed or killed. */
export class ZooKeeperClient {
  readonly #recorder: Recorder;
  readonly #server: ZooKeeperServer;
  readonly who: string;
  readonly process: RunningProcess;
  #read = 0;
  #noticesSeen = 0;

  constructor(recorder: Recorder, who: string, server: ZooKeeperServer, sessionTimeoutMs = 10_000) {
    this.#recorder = recorder;
    this.#server = server;
    this.who = who;
    const options = ['-server', `127.0.0.1:${server.port}`, '-timeout', `${sessionTimeoutMs}`];
    this.process = startJava(recorder, ['org.apache.zookeeper.ZooKeeperMain', ...options]);
  }

  async isConnected(): Promise<void> {
    await waitFor(`the session of ${this.who}`, () => this.process.printed().includes('state:SyncConnected'));
    await this.run('ls /');
  }

  /** Types a command that becomes part of the transcript. */
  async type(command: string): Promise<CommandResult> {
    const { name } = this.#server;
    const step = this.#recorder.step({ who: this.who, at: name, command });
    const answer = await this.run(command);
    if (answer.output !== '') step.output = answer.output.split('\n');
    return answer;
  }

  async run(command: string): Promise<CommandResult> {
    this.process.type(command);
    // The client prints no prompt. This command has an answer that we recognize, so everything before it is complete.
    this.process.type('printwatches');
    const end = 'printwatches is on\n';
    await waitFor(`an answer to ${command}`, () => this.process.printed().includes(end, this.#read));
    const endsAt = this.process.printed().indexOf(end, this.#read);
    const output = withoutNotices(this.process.printed().slice(this.#read, endsAt)).trim();
    this.#read = endsAt + end.length;
    return { output, ok: !/not exist|not connected|ConnectionLoss|expired/i.test(output) };
  }

  /** The notices of watches since the last call, which become part of the transcript. */
  newNotices(): number {
    const notices = Array.from(this.process.printed().matchAll(/type:(Node\w+) path:(\S+)/g));
    const unseen = notices.slice(this.#noticesSeen);
    this.#noticesSeen = notices.length;
    for (const [, type, path] of unseen) this.#recorder.event(this.who, `is told: ${type} ${path}`);
    return unseen.length;
  }
}

const withoutNotices = (printed: string): string => printed.replaceAll(/\n?WATCHER::\n\nWatchedEvent .*\n/g, '');
