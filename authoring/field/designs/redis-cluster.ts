/** Plays the moves of the Redis model on real servers. Failovers are left to real Sentinels. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Move } from '#simulation/design/models/redis/moves.ts';
import type { Config } from '#simulation/design/models/redis/settings.ts';
import { waitFor, type Recorder } from '../recorder.ts';
import type { LiveCluster, HarmObservation } from './adapter.ts';
import type { MachineNetwork } from './machine-network.ts';
import { simulateVolumeLoss, type RedisProcess, type RedisServers } from './redis-servers.ts';

type Undo = () => Promise<void>;

const patiently = { timeoutMs: 90_000, everyMs: 200 };

export class LiveRedis implements LiveCluster<Move> {
  readonly #recorder: Recorder;
  readonly #config: Config;
  readonly #network: MachineNetwork;
  readonly #servers: RedisProcess[];
  readonly #sentinels: RedisServers['sentinels'];
  readonly #timers: RedisServers['timers'];
  /** The replicas from which the write is still held back. */
  readonly #delays = new Map<RedisProcess, Undo>();
  readonly #cuts: Undo[] = [];
  /** The processes that are dead or cut off. */
  readonly #away = new Set<RedisProcess>();
  #master: RedisProcess;
  #answer: Promise<boolean> = Promise.resolve(false);
  #read: string | null = null;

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
        this.#answer = this.#write(server);
        return void (await this.#answer);
      case 'serveEarly':
        this.#answer = this.#write(server);
        return void (await this.#answer);
      case 'confirm':
        return void (await this.#answer);
      case 'read':
        await this.#letClientFinish();
        this.#read = await this.#get(this.#config.readsReplica || this.#away.has(server) ? server : this.#master);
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
        this.#away.add(server);
        return simulateVolumeLoss(this.#recorder, server);
    }
  }

  async observe(question: string): Promise<HarmObservation> {
    const seen = (isHarmed: boolean, harm: string, none: string): HarmObservation => ({
      isHarmed,
      text: isHarmed ? harm : none,
    });
    if (question === 'writesStop') {
      return seen(
        !(await this.#writesAgain()),
        'For ten times `down-after-milliseconds`, no replica was promoted, and no write succeeded.',
        'Sentinel promoted the replica, which acknowledged the next write.',
      );
    }
    if (question === 'lostData') {
      const values = [];
      for (const server of this.#servers) values.push(await this.#get(server));
      const isEmpty = values.every((value) => value === '(nil)');
      return seen(isEmpty, 'Every server has lost x, which was written long before.', 'The servers still have x.');
    }
    if (!(await this.#answer)) return { isHarmed: false, text: 'The client was told that its write had failed.' };
    if (question === 'staleRead') {
      return seen(
        this.#read !== '"2"',
        'A read missed the acknowledged write.',
        'The read saw the acknowledged write.',
      );
    }
    if (this.#cuts.length > 0) await this.#rejoin();
    const isLost = (await this.#get(this.#master)) !== '"2"';
    return seen(
      isLost,
      'The write was acknowledged, and the master does not have it.',
      'The master has the acknowledged write.',
    );
  }

  #server = (node: number): RedisProcess => this.#servers[node] as RedisProcess;

  #get = async (at: RedisProcess): Promise<string> =>
    (await this.#recorder.type('reader', 'redis-cli GET x', { at })).output;

  /** Whether the client takes the write as acknowledged. */
  async #write(at: RedisProcess): Promise<boolean> {
    const { waitCommand, waitCount, ignoresCount } = this.#config;
    const command =
      waitCommand === null ? 'redis-cli SET x 2' : `printf 'SET x 2\\n${waitCommand} 3000\\n' | redis-cli`;
    const { output } = await this.#recorder.type('client', command, { at });
    const count = Number(/\(integer\) (\d+)/.exec(output)?.[1] ?? 0);
    return output.startsWith('OK') && (ignoresCount || count >= waitCount);
  }

  async #writeWithDelay(master: RedisProcess): Promise<void> {
    for (const replica of this.#servers.filter((one) => one !== master)) {
      this.#delays.set(replica, await this.#network.block([master.address], [replica.address]));
    }
    this.#recorder.event(
      'network',
      `imitates replication lag by dropping packets between ${master.name} and its replicas`,
    );
    this.#answer = this.#write(master);
    await waitFor('the write', async () => (await master.ask('GET x')) === '2');
    if (this.#config.waitCommand === null) await this.#answer;
  }

  /** Lag is no fault and passes by itself, so a client that waits gets its answer before the next step. */
  async #letClientFinish(): Promise<void> {
    if (this.#config.waitCommand === null || this.#delays.size === 0) return;
    this.#recorder.event('network', 'lets the write through while the client is waiting');
    await this.#endDelays();
    await this.#answer;
  }

  async #endDelays(): Promise<void> {
    for (const undo of this.#delays.values()) await undo();
    this.#delays.clear();
  }

  async #kill(node: number, isMachine: boolean): Promise<void> {
    await this.#letClientFinish();
    const server = this.#server(node);
    if (isMachine && this.#config.hasAof) throw new Error('Killing a process does not lose unflushed data.');
    if (isMachine) this.#recorder.event(server.name, 'loses power, which we imitate by killing everything on it');
    for (const one of isMachine ? this.#processesOn([node]) : [server]) {
      await this.#recorder.kill(one);
      this.#away.add(one);
    }
  }

  async #restart(server: RedisProcess): Promise<void> {
    if (server === this.#master && !this.#config.restartsAtOnce) await this.#awaitFailover(this.#server(1));
    this.#recorder.event(server.name, 'is started again');
    await server.start();
    this.#away.delete(server);
    if (server !== this.#master) await this.#follow(server);
  }

  #processesOn = (nodes: readonly number[]): readonly RedisProcess[] =>
    nodes.flatMap((node) => [this.#server(node), this.#sentinels.get(node) ?? []].flat());

  async #cut(nodes: readonly number[]): Promise<void> {
    const far = this.#processesOn(nodes);
    const near = [...this.#servers, ...this.#sentinels.values()].filter((one) => !far.includes(one));
    const addresses = (all: readonly RedisProcess[]): string[] => all.map(({ address }) => address);
    this.#cuts.push(await this.#network.block(addresses(far), addresses(near)));
    for (const one of far) this.#away.add(one);
    const names = nodes.map((node) => this.#server(node).name).join(' and ');
    this.#recorder.event('network', `drops all packets between ${names} and the other machines`);
  }

  async #heal(): Promise<void> {
    for (const undo of this.#cuts.splice(0)) await undo();
    await this.#endDelays();
    this.#recorder.event('network', 'all links work again');
  }

  async #rejoin(): Promise<void> {
    await this.#heal();
    for (const server of this.#servers.filter((one) => this.#away.has(one))) await this.#follow(server);
  }

  async #follow(server: RedisProcess): Promise<void> {
    if (server === this.#master) return;
    await this.#delays.get(server)?.();
    const isLinked = async (): Promise<boolean> => {
      const own = await server.ask('INFO replication');
      const masters = await this.#master.ask('INFO replication');
      return own.includes('master_link_status:up') && own.includes(/master_replid:\w+/.exec(masters)?.[0] ?? 'none');
    };
    await waitFor(`${server.name} to follow`, isLinked, patiently);
    this.#recorder.event(server.name, `has synchronised with the master ${this.#master.name}`);
  }

  /** The server that a client's Sentinel names as the master. */
  async #namedMaster(): Promise<RedisProcess | undefined> {
    const sentinel = [...this.#sentinels.values()].find((one) => !this.#away.has(one));
    const named = (await sentinel?.ask('SENTINEL get-master-addr-by-name main'))?.split('\n')[0];
    return this.#servers.find(({ address }) => address === named);
  }

  /** Sentinel chooses among equal replicas by chance, so the one that it chooses gets the name that the model expects. */
  async #awaitFailover(expected: RedisProcess): Promise<void> {
    const isNew = (one?: RedisProcess): RedisProcess | undefined => (one === this.#master ? undefined : one);
    const chosen = await waitFor('a failover', async () => isNew(await this.#namedMaster()), patiently);
    const from = this.#servers.indexOf(chosen);
    const to = this.#servers.indexOf(expected);
    [this.#servers[from], this.#servers[to]] = [expected, chosen];
    [chosen.name, expected.name] = [expected.name, chosen.name];
    this.#master = chosen;
    this.#recorder.event(
      'Sentinel',
      `promotes ${chosen.name}, with down-after-milliseconds shortened to ${this.#timers.downAfterMs}`,
    );
  }

  async #writesAgain(): Promise<boolean> {
    const isReplaced = async (): Promise<boolean> => (await this.#namedMaster()) !== this.#master;
    await waitFor('a failover', isReplaced, { timeoutMs: 10 * this.#timers.downAfterMs, everyMs: 200 }).catch(
      () => null,
    );
    const at = (await this.#namedMaster()) ?? this.#master;
    this.#recorder.event('Sentinel', `${at === this.#master ? 'still names' : 'names'} ${at.name} as the master`);
    return this.#write(at);
  }
}
