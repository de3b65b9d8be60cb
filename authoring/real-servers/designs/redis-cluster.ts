/**
 * Performs the Redis model's moves on real servers. Real Sentinels carry out the failovers. The key x starts at 1, and
 * the write under test sets it to 2. See `src/optional/design/rules/models/redis/moves.ts` for what each move means.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Move } from '#optional/design/rules/models/redis/moves.ts';
import type { Config } from '#optional/design/rules/models/redis/settings.ts';
import { waitFor, type Recorder } from '../recorder.ts';
import type { LiveCluster, HarmObservation } from './adapter.ts';
import type { MachineNetwork } from './machine-network.ts';
import { simulateVolumeLoss, type RedisProcess, type RedisServers } from './redis-servers.ts';

type Undo = () => Promise<void>;

const WAIT_OPTIONS = { timeoutMs: 90_000, everyMs: 200 };

export class LiveRedis implements LiveCluster<Move> {
  readonly #recorder: Recorder;
  readonly #config: Config;
  readonly #network: MachineNetwork;
  /** In the model's order. `#awaitFailover` may swap two entries. */
  readonly #servers: RedisProcess[];
  readonly #sentinels: RedisServers['sentinels'];
  readonly #timers: RedisServers['timers'];
  /**
   * For each replica that the write was held back from, a function that lets it through. Calling one twice is harmless.
   */
  readonly #delays = new Map<RedisProcess, Undo>();
  /** A function to heal each network partition. */
  readonly #cuts: Undo[] = [];
  /** The processes that were killed or cut off. Only a restart removes one, so healing a partition doesn't. */
  readonly #unavailableProcesses = new Set<RedisProcess>();
  #master: RedisProcess;
  /** Resolves to whether the client treats its latest write as acknowledged. */
  #isAcknowledged: Promise<boolean> = Promise.resolve(false);
  /** The output of the latest `read` move. */
  #lastRead: string | null = null;

  constructor(
    recorder: Recorder,
    config: Config,
    network: MachineNetwork,
    { servers, sentinels, timers }: RedisServers,
  ) {
    this.#recorder = recorder;
    this.#config = config;
    this.#network = network;
    this.#servers = [...servers];
    this.#sentinels = sentinels;
    this.#timers = timers;
    this.#master = this.#server(0);
  }

  async play(move: Move): Promise<void> {
    if ('zone' in move) throw new Error('Lost zones are not played on Redis.');
    if ('nodes' in move) return move.kind === 'cut' ? this.#cut(move.nodes) : this.#heal();
    const server = this.#server(move.node);
    switch (move.kind) {
      case 'write':
        return this.#writeWithDelay(server);
      case 'serve':
        await sleep(this.#timers.maxLagMs);
        this.#recorder.event(
          'client',
          `has waited for min-replicas-max-lag, shortened to ${this.#timers.maxLagMs / 1000} s`,
        );
        this.#isAcknowledged = this.#write(server);
        return void (await this.#isAcknowledged);
      case 'serveEarly':
        this.#isAcknowledged = this.#write(server);
        return void (await this.#isAcknowledged);
      case 'confirm':
        return void (await this.#isAcknowledged);
      case 'read':
        await this.#letClientFinish();
        this.#lastRead = await this.#get(
          this.#config.readsReplica || this.#unavailableProcesses.has(server) ? server : this.#master,
        );
        return;
      case 'copy':
      case 'follow':
        return this.#follow(server);
      case 'promote':
        return this.#awaitFailover(server);
      case 'restart':
        return this.#restart(server);
      case 'crash':
      case 'powerLoss':
        return this.#kill(move.node, move.kind === 'powerLoss');
      case 'lostDisk':
        this.#unavailableProcesses.add(server);
        return simulateVolumeLoss(this.#recorder, server);
    }
  }

  async observe(question: string): Promise<HarmObservation> {
    const toObservation = (isHarmed: boolean, harmText: string, noHarmText: string): HarmObservation => ({
      isHarmed,
      text: isHarmed ? harmText : noHarmText,
    });
    if (question === 'writesStop') {
      return toObservation(
        !(await this.#canWriteAfterFailover()),
        'For ten times `down-after-milliseconds`, no replica was promoted, and no write succeeded.',
        'Sentinel promoted the replica, which acknowledged the next write.',
      );
    }
    if (question === 'lostData') {
      const values = [];
      for (const server of this.#servers) values.push(await this.#get(server));
      const isEmpty = values.every((value) => value === '(nil)');
      return toObservation(
        isEmpty,
        'Every server has lost x, which was written long before.',
        'The servers still have x.',
      );
    }
    if (!(await this.#isAcknowledged)) {
      return { isHarmed: false, text: 'The client was told that its write had failed.' };
    }
    if (question === 'staleRead') {
      return toObservation(
        this.#lastRead !== '"2"',
        'A read missed the acknowledged write.',
        'The read saw the acknowledged write.',
      );
    }
    // For the remaining questions, heal any partition, and check whether the write has survived on the master.
    if (this.#cuts.length > 0) await this.#rejoin();
    const isLost = (await this.#get(this.#master)) !== '"2"';
    return toObservation(
      isLost,
      'The write was acknowledged, and the master does not have it.',
      'The master has the acknowledged write.',
    );
  }

  #server = (node: number): RedisProcess => this.#servers[node] as RedisProcess;

  #get = async (server: RedisProcess): Promise<string> =>
    (await this.#recorder.runAndRecord('reader', 'redis-cli GET x', { at: server })).output;

  /**
   * Sets x to 2, followed by the configured WAIT command, if any. Returns whether the client treats it as acknowledged.
   */
  async #write(server: RedisProcess): Promise<boolean> {
    const { waitCommand, waitCount, ignoresCount } = this.#config;
    const command =
      waitCommand === null ? 'redis-cli SET x 2' : `printf 'SET x 2\\n${waitCommand} 3000\\n' | redis-cli`;
    const { output } = await this.#recorder.runAndRecord('client', command, { at: server });
    const ackCount = Number(/\(integer\) (\d+)/.exec(output)?.[1] ?? 0);
    return output.startsWith('OK') && (ignoresCount || ackCount >= waitCount);
  }

  /** Starts the write while the replicas are cut off from the master. Doesn't wait for a WAIT command to return. */
  async #writeWithDelay(master: RedisProcess): Promise<void> {
    for (const replica of this.#servers.filter((server) => server !== master)) {
      this.#delays.set(replica, await this.#network.block([master.address], [replica.address]));
    }
    this.#recorder.event(
      'network',
      `imitates replication lag by dropping packets between ${master.name} and its replicas`,
    );
    this.#isAcknowledged = this.#write(master);
    await waitFor('the write', async () => (await master.ask('GET x')) === '2');
    if (this.#config.waitCommand === null) await this.#isAcknowledged;
  }

  /**
   * If the client is waiting for lagging replicas, ends the lag and waits for its response. Lag isn't a fault, so it
   * clears by itself before the next step.
   */
  async #letClientFinish(): Promise<void> {
    if (this.#config.waitCommand === null || this.#delays.size === 0) return;
    this.#recorder.event('network', 'lets the write through while the client is waiting');
    await this.#endDelays();
    await this.#isAcknowledged;
  }

  async #endDelays(): Promise<void> {
    for (const undo of this.#delays.values()) await undo();
    this.#delays.clear();
  }

  async #kill(node: number, isPowerLoss: boolean): Promise<void> {
    await this.#letClientFinish();
    const server = this.#server(node);
    if (isPowerLoss && this.#config.hasAof) throw new Error('Killing a process does not lose unflushed data.');
    if (isPowerLoss) this.#recorder.event(server.name, 'loses power, which we imitate by killing everything on it');
    for (const victim of isPowerLoss ? this.#processesOn([node]) : [server]) {
      await this.#recorder.kill(victim);
      this.#unavailableProcesses.add(victim);
    }
  }

  async #restart(server: RedisProcess): Promise<void> {
    // If the master's restart is held back, Sentinel gets to promote a replica first.
    if (server === this.#master && !this.#config.restartsAtOnce) await this.#awaitFailover(this.#server(1));
    this.#recorder.event(server.name, 'is started again');
    await server.start();
    this.#unavailableProcesses.delete(server);
    if (server !== this.#master) await this.#follow(server);
  }

  /** Returns the Redis servers and Sentinels on these machines. */
  #processesOn = (nodes: readonly number[]): readonly RedisProcess[] =>
    nodes.flatMap((node) => [this.#server(node), this.#sentinels.get(node) ?? []].flat());

  async #cut(nodes: readonly number[]): Promise<void> {
    const cutOffProcesses = this.#processesOn(nodes);
    const otherProcesses = [...this.#servers, ...this.#sentinels.values()].filter(
      (redis) => !cutOffProcesses.includes(redis),
    );
    const toAddresses = (processes: readonly RedisProcess[]): string[] => processes.map(({ address }) => address);
    this.#cuts.push(await this.#network.block(toAddresses(cutOffProcesses), toAddresses(otherProcesses)));
    for (const redis of cutOffProcesses) this.#unavailableProcesses.add(redis);
    const names = nodes.map((node) => this.#server(node).name).join(' and ');
    this.#recorder.event('network', `drops all packets between ${names} and the other machines`);
  }

  async #heal(): Promise<void> {
    for (const undo of this.#cuts.splice(0)) await undo();
    await this.#endDelays();
    this.#recorder.event('network', 'all links work again');
  }

  /** Heals the network, and waits until the servers that were cut off have synchronised with the master. */
  async #rejoin(): Promise<void> {
    await this.#heal();
    for (const server of this.#servers.filter((candidate) => this.#unavailableProcesses.has(candidate))) {
      await this.#follow(server);
    }
  }

  /** Ends the imitated lag for this replica, and waits until it has synchronised with the master. */
  async #follow(server: RedisProcess): Promise<void> {
    if (server === this.#master) return;
    await this.#delays.get(server)?.();
    const isSynchronised = async (): Promise<boolean> => {
      const replicaInfo = await server.ask('INFO replication');
      const masterInfo = await this.#master.ask('INFO replication');
      return (
        replicaInfo.includes('master_link_status:up') &&
        replicaInfo.includes(/master_replid:\w+/.exec(masterInfo)?.[0] ?? 'none')
      );
    };
    await waitFor(`${server.name} to follow`, isSynchronised, WAIT_OPTIONS);
    this.#recorder.event(server.name, `has synchronised with the master ${this.#master.name}`);
  }

  /** Returns the server that the first reachable Sentinel reports as the master, if there is such a Sentinel. */
  async #findReportedMaster(): Promise<RedisProcess | undefined> {
    const sentinel = [...this.#sentinels.values()].find((candidate) => !this.#unavailableProcesses.has(candidate));
    const masterAddress = (await sentinel?.ask('SENTINEL get-master-addr-by-name main'))?.split('\n')[0];
    return this.#servers.find(({ address }) => address === masterAddress);
  }

  /**
   * Waits until Sentinel has promoted a replica. It picks among equivalent replicas by chance, so the promoted one
   * swaps its name and index with the one that the model expects.
   */
  async #awaitFailover(expectedServer: RedisProcess): Promise<void> {
    const unlessCurrentMaster = (server?: RedisProcess): RedisProcess | undefined =>
      server === this.#master ? undefined : server;
    const promotedServer = await waitFor(
      'a failover',
      async () => unlessCurrentMaster(await this.#findReportedMaster()),
      WAIT_OPTIONS,
    );
    const promotedIndex = this.#servers.indexOf(promotedServer);
    const expectedIndex = this.#servers.indexOf(expectedServer);
    [this.#servers[promotedIndex], this.#servers[expectedIndex]] = [expectedServer, promotedServer];
    [promotedServer.name, expectedServer.name] = [expectedServer.name, promotedServer.name];
    this.#master = promotedServer;
    this.#recorder.event(
      'Sentinel',
      `promotes ${promotedServer.name}, with down-after-milliseconds shortened to ${this.#timers.downAfterMs}`,
    );
  }

  /** Allows time for a failover, and returns whether a write to the reported master then succeeds. */
  async #canWriteAfterFailover(): Promise<boolean> {
    const isMasterReplaced = async (): Promise<boolean> => (await this.#findReportedMaster()) !== this.#master;
    await waitFor('a failover', isMasterReplaced, { timeoutMs: 10 * this.#timers.downAfterMs, everyMs: 200 }).catch(
      () => null,
    );
    const master = (await this.#findReportedMaster()) ?? this.#master;
    this.#recorder.event(
      'Sentinel',
      `${master === this.#master ? 'still names' : 'names'} ${master.name} as the master`,
    );
    return this.#write(master);
  }
}
