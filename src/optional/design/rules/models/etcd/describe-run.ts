/** Describes the moves and outcomes of an etcd run in sentences. */
import { formatList } from '#base/format-list.ts';
import { zoneName } from '#optional/design/rules/zones.ts';
import type { Fault, Move } from './moves.ts';
import { pickCommitQuorum, memberName, findVoters, hasWrite } from './state.ts';
import type { Config } from './settings.ts';
import type { Member, State } from './state.ts';

export function describeEtcdMove(config: Config, { kind, node }: Move, state: State): string {
  const name = memberName(node);
  const member = state.members[node] as Member;
  const formatQuorum = (): string => formatList(pickCommitQuorum(config, state, node).map(memberName));
  switch (kind) {
    case 'put':
      return `The client sets x to 2, and ${name} acknowledges the write once it’s stored on ${formatQuorum()}`;
    case 'commit':
      return `The client adds 1 to x, and ${name} commits the change once it’s stored on ${formatQuorum()}`;
    case 'answer':
      return `${name} acknowledges the write`;
    case 'repeat':
      return config.retry === 'plain'
        ? `After a timeout, the client reads x from ${name} and adds 1 again`
        : `After a timeout, the client sends the same transaction to ${name}`;
    case 'read':
      return `A client reads x from ${node < config.voterCount ? '' : 'the learner '}${name} and gets the stale value, 1`;
    case 'elect':
      if (state.client === 'idle') return `${name} is elected leader`;
      return `${name} is elected leader ${hasWrite(member) ? 'and replicates the write' : 'without the write'}`;
    case 'return':
      return describeReturn(name, member);
    case 'abandon':
      return 'The majority is permanently lost, so the operator gives up on the old cluster';
    case 'restore':
      return 'The operator restores a new cluster from the last snapshot';
    case 'force':
      return `The operator restarts ${name} with --force-new-cluster`;
    default:
      return describeFault(config, state, kind, node);
  }
}

function describeReturn(name: string, member: Member): string {
  const { status, isLeader } = member;
  if (status === 'wiped') return `${name} is restarted as the same member, with an empty data directory`;
  if (status === 'down') return hasWrite(member) ? `${name} restarts` : `${name} restarts without the write`;
  if (status === 'cut') return `The other members can reach ${name} again`;
  if (isLeader && !hasWrite(member)) return `${name} wakes up and still thinks it’s the leader`;
  return `${name} wakes up`;
}

function describeFault(config: Config, state: State, fault: Fault, node: number): string {
  const name = memberName(node);
  const member = state.members[node] as Member;
  const subject = member.isLeader ? `The leader ${name}` : name;
  const timingSuffix = state.client === 'waiting' ? ' before responding' : '';
  switch (fault) {
    case 'crash':
      return `${subject} crashes${timingSuffix}`;
    case 'powerLoss':
      if (!config.hasFsync && hasWrite(member)) return `${subject} loses power, and with it the unflushed write`;
      return `${subject} loses power${timingSuffix}`;
    case 'blackout':
      return `${zoneName(node)} loses power, and its members lose the unflushed write`;
    case 'lostDisk':
      return `${subject} loses its disk${timingSuffix}`;
    case 'pause':
      return `${subject} freezes${timingSuffix}`;
    case 'cut':
      return `${subject} is cut off from the other members${timingSuffix}`;
    case 'lostMessage':
      return `${name}’s response is lost`;
    case 'lostZone':
      return `${zoneName(node)} is lost with all its members`;
  }
}

export function describeEtcdLoss({ rebuilt }: State): string {
  const lossSentence = 'The write was acknowledged, but the cluster no longer has it.';
  if (rebuilt === 'restore') return `${lossSentence} A restore discards everything written after the snapshot.`;
  if (rebuilt === 'force') {
    return `${lossSentence} Forcing a new cluster keeps only what this one member knew to be committed.`;
  }
  return `${lossSentence} Raft relies on members remembering what they’ve stored, but here a member voted after losing data.`;
}

export function describeEtcdStaleRead(config: Config, state: State): string {
  const node = state.staleAt ?? 0;
  const { isLeader, term } = state.members[node] as Member;
  const name = memberName(node);
  if (isLeader && term === state.term) {
    return `The read is stale only because the write is lost. ${describeEtcdLoss(state)}`;
  }
  const reason = isLeader ? `${name} has been replaced as the leader` : `${name} hasn’t applied the write yet`;
  return `The read missed an acknowledged write. ${reason}, and a serializable read doesn’t check with any other member.`;
}

export function describeEtcdOutage(config: Config, state: State): string {
  const upVoterCount = findVoters(config, state, ({ status }) => status === 'up').length;
  const learnerNote =
    config.zones.length > config.voterCount ? ' The learner can’t vote, and promoting it requires a majority.' : '';
  if (config.voterCount === 1) return `The only voting member is unavailable, so nothing can be written.${learnerNote}`;
  return `A write needs ${config.majority} of the ${config.voterCount} voting members, but clients can reach ${upVoterCount === 0 ? 'none' : `only ${upVoterCount}`}.${learnerNote}`;
}
