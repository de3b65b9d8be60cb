/** Starts a small ZooKeeper ensemble, and interactive clients that commands can be typed into. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { openProxyLink, type ProxyLink } from './proxy-link.ts';
import { waitFor, type CommandResult, type Recorder, type RunningProcess, type RealServer } from './recorder.ts';

/** Debian's package installs the JAR here. The JAR itself lists its other dependencies. */
export const ZOOKEEPER_JAR_PATH = '/usr/share/java/zookeeper.jar';

interface ZooKeeperServer extends RealServer {
  /** The server's ZooKeeper ID (`myid`), counting from 1. */
  readonly number: number;
  readonly port: number;
  /**
   * The proxies through which this server reaches the others, keyed by their numbers. While it follows one of them,
   * that proxy carries the leader's messages.
   */
  readonly linkFrom: ReadonlyMap<number, ProxyLink>;
}

/**
 * Starts the servers, and returns them as A (the leader), B and C. With a `size` of 1, only the first element exists.
 */
export async function startZooKeeper(
  recorder: Recorder,
  size: 1 | 3 = 1,
): Promise<readonly [ZooKeeperServer, ZooKeeperServer, ZooKeeperServer]> {
  writeFileSync(join(recorder.folder, 'log4j.properties'), 'log4j.rootLogger=OFF');
  const serverNumbers = Array.from({ length: size }, (_, index) => index + 1);
  const servers = await Promise.all(serverNumbers.map((number) => startServer(recorder, number, serverNumbers)));
  const modes = await Promise.all(
    servers.map((server) => waitFor(`ZooKeeper ${server.number}`, () => fetchServerMode(server))),
  );
  const leaderFirst = servers.toSorted(
    (a, b) => Number(modes[b.number - 1] === 'leader') - Number(modes[a.number - 1] === 'leader'),
  );
  leaderFirst.forEach((server, index) => (server.name = 'ABC'.charAt(index)));
  return leaderFirst as [ZooKeeperServer, ZooKeeperServer, ZooKeeperServer];
}

async function startServer(
  recorder: Recorder,
  number: number,
  serverNumbers: readonly number[],
): Promise<ZooKeeperServer> {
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
  // A follower connects to its leader, so each server gets its own proxy link to every other server.
  for (const peer of serverNumbers.length > 1 ? serverNumbers : []) {
    const peerPort = 2880 + peer;
    const linkPort = 20_000 + 10 * number + peer;
    if (peer !== number) linkFrom.set(peer, await openProxyLink(recorder, linkPort, peerPort));
    settings.push(`server.${peer}=127.0.0.1:${peer === number ? peerPort : linkPort}:${3880 + peer}`);
  }
  mkdirSync(folder);
  writeFileSync(join(folder, 'myid'), `${number}`);
  writeFileSync(join(folder, 'zoo.cfg'), settings.join('\n'));
  const mainClass = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
  const process = startJava(recorder, [mainClass, join(folder, 'zoo.cfg')], `server-${number}.log`);
  return { name: `${number}`, number, port, linkFrom, environment: {}, process };
}

function startJava(recorder: Recorder, command: readonly string[], logFile?: string): RunningProcess {
  const jvmFlags = ['-Xmx96m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dzookeeper.forceSync=no'];
  return recorder.start(
    ['java', ...jvmFlags, '-cp', `${recorder.folder}:${ZOOKEEPER_JAR_PATH}`, ...command],
    {},
    logFile === undefined ? {} : { logFile },
  );
}

/** Returns "leader", "follower" or "standalone", or `undefined` if the server isn't ready yet. */
async function fetchServerMode({ port }: ZooKeeperServer): Promise<string | undefined> {
  const response = await new Promise<string>((resolve, reject) => {
    let text = '';
    const socket = connect(port, '127.0.0.1', () => socket.write('srvr'));
    socket.setTimeout(1500, () => socket.destroy());
    socket.on('data', (data) => (text += data.toString()));
    socket.on('error', reject).on('close', () => resolve(text));
  });
  return /Mode: (\w+)/.exec(response)?.[1];
}

/** Wraps ZooKeeper's own command-line client, which keeps its session until it's closed or killed. */
export class ZooKeeperClient {
  readonly #recorder: Recorder;
  readonly #server: ZooKeeperServer;
  readonly who: string;
  readonly process: RunningProcess;
  /** The offset up to which the process's output has been consumed. */
  #readOffset = 0;
  /** The number of watch notifications that have already been recorded. */
  #noticesSeen = 0;

  constructor(recorder: Recorder, who: string, server: ZooKeeperServer, sessionTimeoutMs = 10_000) {
    this.#recorder = recorder;
    this.#server = server;
    this.who = who;
    const options = ['-server', `127.0.0.1:${server.port}`, '-timeout', `${sessionTimeoutMs}`];
    this.process = startJava(recorder, ['org.apache.zookeeper.ZooKeeperMain', ...options]);
  }

  /** Waits until the client has a session. */
  async waitUntilConnected(): Promise<void> {
    await waitFor(`the session of ${this.who}`, () => this.process.getOutput().includes('state:SyncConnected'));
    await this.run('ls /');
  }

  /** Runs a command and records it in the transcript. */
  async runAndRecord(command: string): Promise<CommandResult> {
    const { name } = this.#server;
    const step = this.#recorder.step({ who: this.who, at: name, command });
    const result = await this.run(command);
    if (result.output !== '') step.output = result.output.split('\n');
    return result;
  }

  /** Runs a command without recording it. */
  async run(command: string): Promise<CommandResult> {
    this.process.writeLine(command);
    // The client prints no prompt, so send a command with a known response to mark the end of the output.
    this.process.writeLine('printwatches');
    const endMarker = 'printwatches is on\n';
    await waitFor(`an answer to ${command}`, () => this.process.getOutput().includes(endMarker, this.#readOffset));
    const markerOffset = this.process.getOutput().indexOf(endMarker, this.#readOffset);
    const output = stripNotifications(this.process.getOutput().slice(this.#readOffset, markerOffset)).trim();
    this.#readOffset = markerOffset + endMarker.length;
    return { output, ok: !/not exist|not connected|ConnectionLoss|expired/i.test(output) };
  }

  /** Records the watch notifications that have arrived since the last call, and returns how many there were. */
  recordNewNotifications(): number {
    const notifications = Array.from(this.process.getOutput().matchAll(/type:(Node\w+) path:(\S+)/g));
    const newNotifications = notifications.slice(this.#noticesSeen);
    this.#noticesSeen = notifications.length;
    for (const [, type, path] of newNotifications) this.#recorder.event(this.who, `is told: ${type} ${path}`);
    return newNotifications.length;
  }
}

/** Removes the `WATCHER::` notifications, which the client prints in between the responses to commands. */
const stripNotifications = (output: string): string => output.replaceAll(/\n?WATCHER::\n\nWatchedEvent .*\n/g, '');
