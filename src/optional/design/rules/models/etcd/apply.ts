/** Applies a move to an etcd cluster. */
import { isPausedStaleLeader, type Fault, type Move } from './moves.ts';
import type { Config } from './settings.ts';
import { pickCommitQuorum, hasWrite, type Member, type State } from './state.ts';

/** Returns the fields to change, or `false` to leave the member as it is. */
type MemberUpdater = (member: Member, node: number) => Partial<Member> | false;

const updateMembers = (state: State, getUpdate: MemberUpdater): State => ({
  ...state,
  members: state.members.map((member, node) => {
    const update = getUpdate(member, node);
    return update ? { ...member, ...update } : member;
  }),
});

const erasedMember = { isLeader: false, write: 'empty' } as const;

/** After a fault, a client that's waiting for a response won't get one. */
const interruptClient = (state: State): State => (state.client === 'waiting' ? { ...state, client: 'unsure' } : state);

const interruptAndUpdateMember = (state: State, node: number, update: Partial<Member>): State =>
  updateMembers(interruptClient(state), (_, index) => index === node && update);

/** Returns the state after the move. For `blackout` and `lostZone`, `node` is a zone rather than a member. */
export function applyEtcdMove(config: Config, state: State, { kind, node }: Move): State {
  const member = state.members[node] as Member;
  switch (kind) {
    case 'put':
      return { ...commitWrite(config, state, node), client: 'confirmed' };
    case 'commit':
      return { ...commitWrite(config, state, node), client: 'waiting' };
    case 'answer':
      return { ...state, client: 'confirmed' };
    case 'repeat': {
      const isDoneTwice = hasWrite(member) && config.retry === 'plain';
      return { ...commitWrite(config, state, node), client: 'confirmed', isDoneTwice };
    }
    case 'read':
      return { ...state, staleAt: node };
    case 'elect':
      return applyElection(state, node);
    case 'return':
      // A paused leader that has missed the write wakes up still acting as leader. Any other member returns as a
      // follower.
      if (isPausedStaleLeader(member)) return interruptAndUpdateMember(state, node, { status: 'up' });
      return interruptAndUpdateMember(state, node, { status: 'up', isLeader: false, term: state.term });
    case 'abandon':
      return updateMembers(
        { ...state, isAbandoned: true },
        ({ status }) => status === 'up' && { status: 'down', isLeader: false },
      );
    case 'restore':
      return updateMembers({ ...state, rebuilt: kind }, (_, index) => ({
        status: 'up',
        isLeader: index === 0,
        term: state.term,
        write: 'missing',
      }));
    case 'force':
      return forceNewCluster(state, node);
    default:
      return applyFault(config, state, kind, node);
  }
}

/** Starts a new term, in which every member that's up adopts the new leader's log. */
function applyElection(state: State, leader: number): State {
  const term = state.term + 1;
  const write = hasWrite(state.members[leader] as Member) ? 'applied' : 'missing';
  return updateMembers(
    { ...state, term },
    ({ status }, index) => status === 'up' && { isLeader: index === leader, term, write },
  );
}

/** `--force-new-cluster` discards any entries that the member doesn't know are committed. */
function forceNewCluster(state: State, survivor: number): State {
  return updateMembers({ ...state, rebuilt: 'force' }, ({ write }, index) => {
    if (index !== survivor) return { ...erasedMember, status: 'gone' };
    return { status: 'up', isLeader: true, term: state.term, write: write === 'applied' ? 'applied' : 'missing' };
  });
}

function applyFault(config: Config, state: State, fault: Fault, node: number): State {
  switch (fault) {
    case 'crash':
      return interruptAndUpdateMember(state, node, { status: 'down', isLeader: false });
    case 'powerLoss': {
      const member = state.members[node] as Member;
      const write = !config.hasFsync && hasWrite(member) ? 'missing' : member.write;
      return interruptAndUpdateMember(state, node, { status: 'down', isLeader: false, write });
    }
    case 'blackout':
      return updateMembers(
        state,
        (_, index) => config.zones[index] === node && { status: 'down', isLeader: false, write: 'missing' },
      );
    case 'lostDisk':
      return interruptAndUpdateMember(state, node, {
        ...erasedMember,
        status: config.repair === 'rejoin' ? 'wiped' : 'gone',
      });
    case 'pause':
      return interruptAndUpdateMember(state, node, { status: 'paused' });
    case 'cut':
      return interruptAndUpdateMember(state, node, { status: 'cut' });
    case 'lostMessage':
      return interruptClient(state);
    case 'lostZone':
      return updateMembers(
        interruptClient(state),
        (_, index) => config.zones[index] === node && { ...erasedMember, status: 'gone' },
      );
  }
}

/** Stores the write on a bare majority. Only the leader knows that it's committed, so only the leader applies it. */
function commitWrite(config: Config, state: State, leader: number): State {
  const quorum = pickCommitQuorum(config, state, leader);
  return updateMembers(state, (_, node) => quorum.includes(node) && { write: node === leader ? 'applied' : 'stored' });
}
