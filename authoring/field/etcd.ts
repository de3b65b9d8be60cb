/** Starts a small etcd cluster whose links can be cut. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RecordedMessage, RecordedRun } from '#content/figures/record.ts';
import { PeerLinks, type EtcdPeer } from './peer-links.ts';
import { unstartedProcess, waitFor, type Recorder, type FieldServer } from './recorder.ts';

interface Member extends FieldServer, EtcdPeer {
  readonly port: number;
}

interface Status {
  /** The name of the leader, or `undefined` if the member knows of none. */
  readonly leader: string | undefined;
  readonly term: number;
  readonly lastLogIndex: number;
}

interface Options {
  readonly size?: number;
  /** More options for the command line of every member. */
  readonly flags?: readonly string[];
}

/** Whoever leads at the beginning is called A, so that the transcripts of all passes read the same. */
export async function startEtcd(recorder: Recorder, { size = 3, flags = [] }: Options = {}): Promise<EtcdCluster> {
  const cluster = new EtcdCluster(
    recorder,
    Array.from({ length: size }, (_, index) => newMember(index)),
    flags,
  );
  await cluster.startAll();
  cluster.nameLeader('A', await cluster.leader());
  return cluster;
}

function newMember(index: number): Member {
  const port = 2379 + 100 * index;
  const linkPort = port + 2;
  return {
    id: memberId(linkPort),
    name: 'ABCDEFG'.charAt(index),
    port,
    peerPort: port + 1,
    linkPort,
    environment: clientEnvironment([port]),
    process: unstartedProcess,
  };
}

/** Computes the id as etcd does, from the member's address and the name of the cluster. */
function memberId(port: number): string {
  const digest = createHash('sha1')
    .update(`${url(port)}etcd-cluster`)
    .digest();
  return digest.readBigUInt64BE().toString(16);
}

const url = (port: number): string => `http://127.0.0.1:${port}`;
const clientEnvironment = (ports: readonly number[]) => ({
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

  /** With it, a client talks to whichever member answers. */
  get anyMember(): FieldServer {
    const environment = clientEnvironment(this.members.map(({ port }) => port));
    return { name: 'any member', environment, process: unstartedProcess };
  }

  async startAll(): Promise<void> {
    for (const member of this.members) await this.#links.listenFor(member);
    for (const member of this.members) this.start(member);
    await Promise.all(this.members.map((member) => this.isReady(member)));
  }

  /** Starts a member, or starts it again after it was killed. */
  start(member: Member, dataFolder = member.id, flags: readonly string[] = []): void {
    const settings = {
      name: member.id,
      'data-dir': join(this.#recorder.folder, dataFolder),
      'listen-client-urls': url(member.port),
      'advertise-client-urls': url(member.port),
      'listen-peer-urls': url(member.peerPort),
      'initial-advertise-peer-urls': url(member.linkPort),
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
    return this.members.map(({ id, linkPort }) => `${id}=${url(linkPort)}`).join(',');
  }

  async isReady(member: Member): Promise<void> {
    await waitFor(`etcd ${member.name}`, async () => (await post(member, 'kv/range', { key: base64('x') }))['header']);
  }

  async status(member: Member): Promise<Status> {
    const { leader = '0', raftTerm, raftIndex } = await post(member, 'maintenance/status', {});
    const leaderId = BigInt(leader as string).toString(16);
    return {
      leader: this.members.find(({ id }) => id === leaderId)?.name,
      term: Number(raftTerm),
      lastLogIndex: Number(raftIndex),
    };
  }

  /** Where the log of each member ends. The members must be idle, because this is what they have applied. */
  async logEnds(): Promise<NonNullable<RecordedRun['logsBefore']>> {
    const byName = this.members.toSorted((one, other) => one.name.localeCompare(other.name));
    return Promise.all(
      byName.map(async (member) => {
        const { term: lastLogTerm, lastLogIndex } = await this.status(member);
        return { who: member.name, lastLogIndex, lastLogTerm };
      }),
    );
  }

  /** Waits until these members agree that one of them leads. */
  async leader(among: readonly Member[] = this.members): Promise<Member> {
    return waitFor('a leader', async () => {
      const [first, ...others] = await Promise.all(among.map(async (member) => (await this.status(member)).leader));
      return others.every((leader) => leader === first) ? among.find(({ name }) => name === first) : undefined;
    });
  }

  /** Gives this name to a new leader. Until then, the two members that swap their names must have had equal roles. */
  nameLeader(name: string, leader: Member): Member {
    this.#named(name).name = leader.name;
    leader.name = name;
    return leader;
  }

  /** Writes a value without recording it, and returns whether the member confirmed it in time. */
  async put(member: Member, key: string, value: string, timeoutMs = 3000): Promise<boolean> {
    const answer = await post(member, 'kv/put', { key: base64(key), value: base64(value) }, timeoutMs).catch(
      () => null,
    );
    return answer !== null && 'header' in answer;
  }

  /** What the member itself has, which may be old. Returns `undefined` if it does not have the key. */
  async localValue(member: Pick<Member, 'port'>, key: string): Promise<string | undefined> {
    const { kvs } = await post(member, 'kv/range', { key: base64(key), serializable: true });
    const [found] = (kvs ?? []) as readonly { readonly value: string }[];
    return found && Buffer.from(found.value, 'base64').toString();
  }

  /** Everything that the member has written into its own log file. */
  log({ id }: Member): string {
    return readFileSync(join(this.#recorder.folder, `${id}.log`), 'utf8');
  }

  /** The newest term that the member has entered, even if nobody else has heard of that term. */
  newestTerm(member: Member): number {
    return Math.max(...Array.from(this.log(member).matchAll(/became \S+ at term (\d+)/g), ([, term]) => Number(term)));
  }

  /** Cuts all links of a member without recording it, and returns the others. */
  isolate(member: Member): readonly Member[] {
    const others = this.members.filter((peer) => peer !== member);
    for (const peer of others) this.#links.cut(member, peer);
    return others;
  }

  cutOff(member: Member): void {
    const names = this.isolate(member)
      .map(({ name }) => name)
      .toSorted();
    this.#recorder.event('network', `${member.name} is cut off from ${names.join(' and ')}`);
  }

  cut(one: Member, other: Member): void {
    this.#links.cut(one, other);
    this.#recorder.event('network', `the link between ${one.name} and ${other.name} is cut`);
  }

  heal(): void {
    this.#links.heal();
    this.#recorder.event('network', 'all links work again');
  }

  /** The Raft messages since then. Members have the names that they have now. */
  messagesSince(sinceMs: number): readonly RecordedMessage[] {
    const nameOf = (member: string): string => this.members.find(({ id }) => id === member)?.name ?? member;
    return this.#links.messages
      .filter(({ atMs }) => atMs >= sinceMs)
      .map((message) => ({ ...message, from: nameOf(message.from), to: nameOf(message.to) }));
  }
}

/** Calls etcd's API without its command-line client, which would take too long where time matters. */
async function post(
  { port }: Pick<Member, 'port'>,
  path: string,
  body: object,
  timeoutMs = 2000,
): Promise<Readonly<Record<string, unknown>>> {
  const signal = AbortSignal.timeout(timeoutMs);
  const response = await fetch(`${url(port)}/v3/${path}`, { method: 'POST', body: JSON.stringify(body), signal });
  return (await response.json()) as Readonly<Record<string, unknown>>;
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');
