/**
 * Performs the etcd model's moves on a real cluster. The members hold their own elections. The key x starts at 1, and
 * the write under test sets it to 2. See `src/optional/design/rules/models/etcd/moves.ts` for what each move means.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { formatList } from '#base/format-list.ts';
import type { Move } from '#optional/design/rules/models/etcd/moves.ts';
import type { Config } from '#optional/design/rules/models/etcd/settings.ts';
import { memberName } from '#optional/design/rules/models/etcd/state.ts';
import type { EtcdCluster } from '../etcd.ts';
import { openProxyLink } from '../proxy-link.ts';
import type { CommandResult, Recorder } from '../recorder.ts';
import type { LiveCluster, HarmObservation } from './adapter.ts';

type Member = EtcdCluster['A'];

/** The port of the proxy that drops the response to a client's write. */
const CLIENT_LINK_PORT = 2300;
/** The bytes that encode "put x 2" in a gRPC request. */
const PUT_BYTES = '\n\u0001x\u0012\u00012';
/** Writes x only if it's unchanged. In a new cluster, x got its first value in revision 2. */
const GUARDED_PUT_COMMAND = `printf 'mod("x") = "2"\\n\\nput x 2\\n\\n\\n' | etcdctl txn`;

export class LiveEtcd implements LiveCluster<Move> {
  readonly #recorder: Recorder;
  readonly #config: Config;
  readonly #etcd: EtcdCluster;
  /** The members that are dead or cut off. */
  readonly #unavailableMembers = new Set<Member>();
  /** Whether some followers are temporarily cut off to imitate replication lag. */
  #isLagging = false;
  /** Whether the client's write was acknowledged. */
  #isAcknowledged = false;
  /** Whether the operator has given up on the cluster, which then has to be restored from the snapshot. */
  #isAbandoned = false;
  /** The result of the latest `read` move. */
  #lastRead: CommandResult | null = null;

  constructor(recorder: Recorder, config: Config, etcd: EtcdCluster) {
    this.#recorder = recorder;
    this.#config = config;
    this.#etcd = etcd;
  }

  async play({ kind, node }: Move): Promise<void> {
    const member = this.#member(node);
    switch (kind) {
      case 'put':
        return this.#put(member);
      case 'commit':
        return this.#writeWithoutResponse(member);
      case 'lostMessage':
        return this.#recorder.event('network', 'has dropped the response and closed the connection');
      case 'repeat':
        return this.#repeat(member);
      case 'read':
        this.#lastRead = await this.#get(member, this.#config.isLinearizable);
        return;
      case 'elect':
        return this.#awaitElection(member);
      case 'cut':
        this.#unavailableMembers.add(member);
        return this.#etcd.cutOff(member);
      case 'crash':
        return this.#kill(member);
      case 'lostDisk':
        return this.#destroy(member);
      case 'lostZone':
        this.#recorder.event('Zone 1', 'is lost, which we imitate by killing its members');
        for (const [nodeIndex, zone] of this.#config.zones.entries()) {
          if (zone === 0) await this.#kill(this.#member(nodeIndex));
        }
        return;
      case 'return':
        return this.#restart(member);
      case 'abandon':
        this.#isAbandoned = !(await this.#canWrite('operator', 'probe'));
        if (this.#isAbandoned) for (const survivor of this.#availableMembers()) await this.#kill(survivor);
        return;
      case 'restore':
        return this.#isAbandoned ? this.#restore(member) : this.#recorder.event('operator', 'has no need to restore');
      default:
        throw new Error(`The move “${kind}” is not played on etcd.`);
    }
  }

  async observe(question: string): Promise<HarmObservation> {
    if (question === 'writesStop') {
      const isHarmed = !(await this.#canWrite('client', 'x'));
      return { isHarmed, text: isHarmed ? 'The next write failed.' : 'The next write was acknowledged.' };
    }
    if (question === 'staleRead') {
      const isHarmed = this.#isAcknowledged && this.#lastRead?.output === '1';
      const harmlessText = this.#lastRead?.ok
        ? 'The read saw the write.'
        : 'The read failed instead of returning a stale value.';
      return { isHarmed, text: isHarmed ? 'A read returned 1 after 2 was acknowledged.' : harmlessText };
    }
    // The remaining questions, `doneTwice` and `lostWrite`, depend on the final value of x.
    const { output, ok } = await this.#get(await this.#etcd.waitForLeader(this.#availableMembers()), true);
    if (!ok) throw new Error(output);
    if (question === 'doneTwice') {
      return { isHarmed: output === '3', text: `Adding 1 once took x from 1 to ${output}.` };
    }
    if (!this.#isAcknowledged) throw new Error('The write was not acknowledged.');
    return { isHarmed: output !== '2', text: `The write of 2 was acknowledged, and in the end x is ${output}.` };
  }

  /** Returns the member that has this index in the model. */
  #member = (node: number): Member => this.#etcd.members.find(({ name }) => name === memberName(node)) as Member;
  /**
   * Returns the members in the model's order (A, B, C…), which can differ from the order in which they were started.
   */
  #membersInModelOrder = (): readonly Member[] => this.#etcd.members.map((_, node) => this.#member(node));
  /** Returns the members that are running and reachable. */
  #availableMembers = (): readonly Member[] =>
    this.#membersInModelOrder().filter((member) => !this.#unavailableMembers.has(member));
  #hasMajority = (): boolean => this.#availableMembers().length >= this.#config.majority;

  #get = (member: Member, isLinearizable: boolean): Promise<CommandResult> =>
    this.#recorder.runAndRecord(
      'reader',
      `etcdctl get x${isLinearizable ? '' : ' --consistency=s'} --print-value-only`,
      {
        at: member,
      },
    );

  /**
   * Sets x to 2. If no member is unavailable, it first cuts off some followers, so that only a bare majority receives
   * the write, as in the model.
   */
  async #put(leader: Member): Promise<void> {
    const followers = this.#availableMembers().filter((member) => member !== leader);
    const laggingFollowers = followers.slice(this.#config.majority - 1);
    if (laggingFollowers.length > 0 && this.#unavailableMembers.size === 0) {
      const names = formatList(laggingFollowers.map(({ name }) => name));
      this.#recorder.event('network', `imitates replication lag by cutting off ${names} for a moment`);
      for (const follower of laggingFollowers) this.#etcd.isolate(follower);
      this.#isLagging = true;
    }
    this.#isAcknowledged = (await this.#recorder.runAndRecord('client', 'etcdctl put x 2', { at: leader })).ok;
  }

  /** Ends any imitated lag, and waits for a leader if a majority is available. */
  async #settle(): Promise<void> {
    if (this.#isLagging) this.#etcd.heal();
    this.#isLagging = false;
    if (this.#hasMajority()) await this.#etcd.waitForLeader(this.#availableMembers());
  }

  async #awaitElection(expectedLeader: Member): Promise<void> {
    await this.#settle();
    const leader = await this.#etcd.waitForLeader(this.#availableMembers());
    // Before the write, the followers are interchangeable, so the winner can take the name that the model expects.
    if (!this.#isAcknowledged) this.#etcd.nameLeader(expectedLeader.name, leader);
    this.#recorder.event(leader.name, 'is the leader now');
  }

  async #kill(member: Member): Promise<void> {
    this.#unavailableMembers.add(member);
    await this.#recorder.kill(member);
  }

  async #destroy(member: Member): Promise<void> {
    await this.#kill(member);
    rmSync(join(this.#recorder.folder, member.id), { recursive: true });
    this.#recorder.event(member.name, 'loses its disk, which we imitate by deleting its data directory');
  }

  async #restart(member: Member): Promise<void> {
    await this.#settle();
    this.#recorder.event(member.name, 'is started again as the same member, with --initial-cluster-state=existing');
    this.#etcd.start(member, member.id, ['--initial-cluster-state=existing']);
    this.#unavailableMembers.delete(member);
  }

  /** Tries a write at the last available member, and returns whether it was acknowledged. */
  async #canWrite(who: string, key: string): Promise<boolean> {
    await this.#settle();
    const member = this.#availableMembers().at(-1) as Member;
    return (await this.#recorder.runAndRecord(who, `etcdctl put ${key} 2`, { at: member })).ok;
  }

  /** Restores the snapshot into a new cluster that consists of this member alone. */
  async #restore(member: Member): Promise<void> {
    const url = `http://127.0.0.1:${member.linkPort}`;
    const singleMemberFlags = `--name ${member.id} --initial-cluster ${member.id}=${url} --initial-advertise-peer-urls ${url}`;
    const command = 'etcdctl snapshot restore backup.db';
    const { ok, output } = await this.#recorder.run(`${command} --data-dir restored ${singleMemberFlags}`, {
      at: member,
    });
    if (!ok) throw new Error(output);
    this.#recorder.step({ who: 'operator', at: member.name, command });
    this.#etcd.start(member, 'restored');
    this.#unavailableMembers.delete(member);
    await this.#etcd.waitUntilReady(member);
  }

  /** Sends the write through a proxy that drops the response, so the client can't tell that it succeeded. */
  async #writeWithoutResponse(leader: Member): Promise<void> {
    const link = await openProxyLink(this.#recorder, CLIENT_LINK_PORT, leader.port);
    link.dropResponseTo(PUT_BYTES);
    const leaderViaProxy = {
      ...leader,
      environment: { ...leader.environment, ETCDCTL_ENDPOINTS: `127.0.0.1:${CLIENT_LINK_PORT}` },
    };
    await this.#get(leader, true);
    const command = this.#config.retry === 'guarded' ? GUARDED_PUT_COMMAND : 'etcdctl put x 2';
    if ((await this.#recorder.runAndRecord('client', command, { at: leaderViaProxy })).ok) {
      throw new Error('The answer was not lost.');
    }
  }

  /**
   * Retries the increment. A guarded retry resends the same transaction, while a plain one reads x again and adds 1.
   */
  async #repeat(member: Member): Promise<void> {
    const isGuarded = this.#config.retry === 'guarded';
    const command = isGuarded
      ? GUARDED_PUT_COMMAND
      : `etcdctl put x ${Number((await this.#get(member, true)).output) + 1}`;
    await this.#recorder.runAndRecord('client', command, { at: member });
  }
}
