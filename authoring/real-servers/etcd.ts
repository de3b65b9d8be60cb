/** Starts a small etcd cluster whose links can be cut. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RecordedMessage, RecordedRun } from '#content/figures/record.ts';
import { PeerLinks, type EtcdPeer } from './peer-links.ts';
import { unstartedProcess, waitFor, type Recorder, type RealServer } from './recorder.ts';

interface Member extends RealServer, EtcdPeer {
  /** The port for clients. */
  readonly port: number;
}

interface MemberStatus {
  /** The leader's name, or `undefined` if the member doesn't know of one. */
  readonly leader: string | undefined;
  readonly term: number;
  readonly lastLogIndex: number;
}

interface EtcdOptions {
  readonly size?: number;
  /** Extra command-line flags for every member. */
  readonly flags?: readonly string[];
}

/**
 * Starts a cluster and waits for a leader. That leader is always named A, so that every recording produces the same
 * transcript.
 */
export async function startEtcd(recorder: Recorder, { size = 3, flags = [] }: EtcdOptions = {}): Promise<EtcdCluster> {
  const cluster = new EtcdCluster(
    recorder,
    Array.from({ length: size }, (_, index) => createMember(index)),
    flags,
  );
  await cluster.startAll();
  cluster.nameLeader('A', await cluster.waitForLeader());
  return cluster;
}

function createMember(index: number): Member {
  const port = 2379 + 100 * index;
  const linkPort = port + 2;
  return {
    id: computeMemberId(linkPort),
    name: 'ABCDEFG'.charAt(index),
    port,
    peerPort: port + 1,
    linkPort,
    environment: buildClientEnvironment([port]),
    process: unstartedProcess,
  };
}

/** Computes a member's ID as etcd does, from its peer URL and the cluster's name. */
function computeMemberId(port: number): string {
  const digest = createHash('sha1')
    .update(`${localUrl(port)}etcd-cluster`)
    .digest();
  return digest.readBigUInt64BE().toString(16);
}

const localUrl = (port: number): string => `http://127.0.0.1:${port}`;
const buildClientEnvironment = (ports: readonly number[]) => ({
  ETCDCTL_API: '3',
  ETCDCTL_ENDPOINTS: ports.map((port) => `127.0.0.1:${port}`).join(','),
});

export class EtcdCluster {
  readonly #recorder: Recorder;
  readonly #links: PeerLinks;
  readonly #flags: readonly string[];
  readonly members: readonly Member[];

  constructor(recorder: Recorder, members: readonly Member[], flags: readonly string[]) {
    this.#recorder = recorder;
    this.#links = new PeerLinks(recorder);
    this.#flags = flags;
    this.members = members;
  }

  get A(): Member {
    return this.#named('A');
  }
  get B(): Member {
    return this.#named('B');
  }
  get C(): Member {
    return this.#named('C');
  }
  #named(name: string): Member {
    return this.members.find((member) => member.name === name) as Member;
  }

  /** A pseudo-server that lists every endpoint, so that a client talks to whichever member responds. */
  get anyMember(): RealServer {
    const environment = buildClientEnvironment(this.members.map(({ port }) => port));
    return { name: 'any member', environment, process: unstartedProcess };
  }

  async startAll(): Promise<void> {
    for (const member of this.members) await this.#links.listenFor(member);
    for (const member of this.members) this.start(member);
    await Promise.all(this.members.map((member) => this.waitUntilReady(member)));
  }

  /** Starts a member, or restarts one that was killed. */
  start(member: Member, dataFolder = member.id, flags: readonly string[] = []): void {
    const settings = {
      name: member.id,
      'data-dir': join(this.#recorder.folder, dataFolder),
      'listen-client-urls': localUrl(member.port),
      'advertise-client-urls': localUrl(member.port),
      'listen-peer-urls': localUrl(member.peerPort),
      'initial-advertise-peer-urls': localUrl(member.linkPort),
      'initial-cluster': this.initialCluster,
      logger: 'zap',
      'log-outputs': 'stderr',
    };
    const options = Object.entries(settings).map(([name, value]) => `--${name}=${value}`);
    member.process = this.#recorder.start(
      ['etcd', ...options, ...this.#flags, ...flags],
      {},
      { logFile: `${member.id}.log` },
    );
  }

  get initialCluster(): string {
    return this.members.map(({ id, linkPort }) => `${id}=${localUrl(linkPort)}`).join(',');
  }

  /** Waits until the member can serve a read. */
  async waitUntilReady(member: Member): Promise<void> {
    await waitFor(
      `etcd ${member.name}`,
      // Only a successful response has a `header`.
      async () => (await postToApi(member, 'kv/range', { key: toBase64('x') }))['header'],
    );
  }

  async status(member: Member): Promise<MemberStatus> {
    const { leader = '0', raftTerm, raftIndex } = await postToApi(member, 'maintenance/status', {});
    const leaderId = BigInt(leader as string).toString(16);
    return {
      leader: this.members.find(({ id }) => id === leaderId)?.name,
      term: Number(raftTerm),
      lastLogIndex: Number(raftIndex),
    };
  }

  /**
   * Returns each member's last log index and term. These are taken from its status, so they're only accurate while the
   * cluster is idle.
   */
  async readLastLogEntries(): Promise<NonNullable<RecordedRun['logsBefore']>> {
    const sortedMembers = this.members.toSorted((a, b) => a.name.localeCompare(b.name));
    return Promise.all(
      sortedMembers.map(async (member) => {
        const { term: lastLogTerm, lastLogIndex } = await this.status(member);
        return { who: member.name, lastLogIndex, lastLogTerm };
      }),
    );
  }

  /** Waits until all the candidates agree that one of them is the leader, and returns that member. */
  async waitForLeader(candidates: readonly Member[] = this.members): Promise<Member> {
    return waitFor('a leader', async () => {
      const [leaderName, ...otherLeaderNames] = await Promise.all(
        candidates.map(async (member) => (await this.status(member)).leader),
      );
      return otherLeaderNames.every((leader) => leader === leaderName)
        ? candidates.find(({ name }) => name === leaderName)
        : undefined;
    });
  }

  /**
   * Gives a new leader this name, by swapping names with the member that has it, and returns the leader. The two
   * members must have had equivalent roles so far.
   */
  nameLeader(name: string, leader: Member): Member {
    this.#named(name).name = leader.name;
    leader.name = name;
    return leader;
  }

  /** Writes a value without recording it, and returns whether the member acknowledged it in time. */
  async put(member: Member, key: string, value: string, timeoutMs = 3000): Promise<boolean> {
    const response = await postToApi(member, 'kv/put', { key: toBase64(key), value: toBase64(value) }, timeoutMs).catch(
      () => null,
    );
    return response !== null && 'header' in response;
  }

  /** Reads the member's local value, which may be stale. Returns `undefined` if the member doesn't have the key. */
  async localValue(member: Pick<Member, 'port'>, key: string): Promise<string | undefined> {
    const { kvs } = await postToApi(member, 'kv/range', { key: toBase64(key), serializable: true });
    const [entry] = (kvs ?? []) as readonly { readonly value: string }[];
    return entry && Buffer.from(entry.value, 'base64').toString();
  }

  readLogFile({ id }: Member): string {
    return readFileSync(join(this.#recorder.folder, `${id}.log`), 'utf8');
  }

  /** Returns the highest term in the member's log file, even if no other member has heard of that term. */
  newestTerm(member: Member): number {
    return Math.max(
      ...Array.from(this.readLogFile(member).matchAll(/became \S+ at term (\d+)/g), ([, term]) => Number(term)),
    );
  }

  /** Cuts all of a member's links without recording it, and returns the other members. */
  isolate(member: Member): readonly Member[] {
    const peers = this.members.filter((peer) => peer !== member);
    for (const peer of peers) this.#links.cut(member, peer);
    return peers;
  }

  /** Like `isolate`, but records the event. */
  cutOff(member: Member): void {
    const names = this.isolate(member)
      .map(({ name }) => name)
      .toSorted();
    this.#recorder.event('network', `${member.name} is cut off from ${names.join(' and ')}`);
  }

  cut(a: Member, b: Member): void {
    this.#links.cut(a, b);
    this.#recorder.event('network', `the link between ${a.name} and ${b.name} is cut`);
  }

  heal(): void {
    this.#links.heal();
    this.#recorder.event('network', 'all links work again');
  }

  /** Returns the Raft messages sent since this time, labelled with the members' current names. */
  messagesSince(sinceMs: number): readonly RecordedMessage[] {
    const getMemberName = (memberId: string): string =>
      this.members.find(({ id }) => id === memberId)?.name ?? memberId;
    return this.#links.messages
      .filter(({ atMs }) => atMs >= sinceMs)
      .map((message) => ({ ...message, from: getMemberName(message.from), to: getMemberName(message.to) }));
  }
}

/** Calls etcd's HTTP API directly, because the command-line client is too slow for time-sensitive steps. */
async function postToApi(
  { port }: Pick<Member, 'port'>,
  path: string,
  body: object,
  timeoutMs = 2000,
): Promise<Readonly<Record<string, unknown>>> {
  const signal = AbortSignal.timeout(timeoutMs);
  const response = await fetch(`${localUrl(port)}/v3/${path}`, { method: 'POST', body: JSON.stringify(body), signal });
  return (await response.json()) as Readonly<Record<string, unknown>>;
}

const toBase64 = (text: string): string => Buffer.from(text).toString('base64');
