/** What each step does to an etcd cluster. */
import { isPausedStaleLeader, type Fault, type Move } from './moves.ts';
import type { Config } from './settings.ts';
import { pickCommitQuorum, hasWrite, type Member, type State } from './state.ts';

type Change = (member: Member, node: number) => Partial<Member> | false;

const changed = (state: State, change: Change): State => ({
  ...state,
  members: state.members.map((member, node) => {
    const to = change(member, node);
    return to ? { ...member, ...to } : member;
  }),
});

const erased = { isLeader: false, write: 'empty' } as const;

/** A client that is waiting for an answer will not get one after a fault. */
const interrupted = (state: State): State => (state.client === 'waiting' ? { ...state, client: 'unsure' } : state);

const withMember = (state: State, node: number, change: Partial<Member>): State =>
  changed(interrupted(state), (_, one) => one === node && change);

export function applyEtcdMove(config: Config, state: State, { kind, node }: Move): State {
  const member = state.members[node] as Member;
  switch (kind) {
    case 'put':
      return { ...committed(config, state, node), client: 'confirmed' };
    case 'commit':
      return { ...committed(config, state, node), client: 'waiting' };
    case 'answer':
      return { ...state, client: 'confirmed' };
    case 'repeat': {
      const isDoneTwice = hasWrite(member) && config.retry === 'plain';
      return { ...committed(config, state, node), client: 'confirmed', isDoneTwice };
    }
    case 'read':
      return { ...state, staleAt: node };
    case 'elect':
      return afterElection(state, node);
    case 'return':
      if (isPausedStaleLeader(member)) return withMember(state, node, { status: 'up' });
      return withMember(state, node, { status: 'up', isLeader: false, term: state.term });
    case 'abandon':
      return changed(
        { ...state, isAbandoned: true },
        ({ status }) => status === 'up' && { status: 'down', isLeader: false },
      );
    case 'restore':
      return changed({ ...state, rebuilt: kind }, (_, one) => ({
        status: 'up',
        isLeader: one === 0,
        term: state.term,
        write: 'missing',
      }));
    case 'force':
      return afterForcing(state, node);
    default:
      return afterFault(config, state, kind, node);
  }
}

function afterElection(state: State, leader: number): State {
  const term = state.term + 1;
  const write = hasWrite(state.members[leader] as Member) ? 'applied' : 'missing';
  return changed({ ...state, term }, ({ status }, one) => status === 'up' && { isLeader: one === leader, term, write });
}

/** `--force-new-cluster` discards the entries that the member does not know to be committed. */
function afterForcing(state: State, survivor: number): State {
  return changed({ ...state, rebuilt: 'force' }, ({ write }, one) => {
    if (one !== survivor) return { ...erased, status: 'gone' };
    return { status: 'up', isLeader: true, term: state.term, write: write === 'applied' ? 'applied' : 'missing' };
  });
}

function afterFault(config: Config, state: State, fault: Fault, node: number): State {
  switch (fault) {
    case 'crash':
      return withMember(state, node, { status: 'down', isLeader: false });
    case 'powerLoss': {
      const member = state.members[node] as Member;
      const write = !config.hasFsync && hasWrite(member) ? 'missing' : member.write;
      return withMember(state, node, { status: 'down', isLeader: false, write });
    }
    case 'blackout':
      return changed(
        state,
        (_, one) => config.zones[one] === node && { status: 'down', isLeader: false, write: 'missing' },
      );
    case 'lostDisk':
      return withMember(state, node, { ...erased, status: config.repair === 'rejoin' ? 'wiped' : 'gone' });
    case 'pause':
      return withMember(state, node, { status: 'paused' });
    case 'cut':
      return withMember(state, node, { status: 'cut' });
    case 'lostMessage':
      return interrupted(state);
    case 'lostZone':
      return changed(interrupted(state), (_, one) => config.zones[one] === node && { ...erased, status: 'gone' });
  }
}

function committed(config: Config, state: State, leader: number): State {
  const holders = pickCommitQuorum(config, state, leader);
  return changed(state, (_, node) => holders.includes(node) && { write: node === leader ? 'applied' : 'stored' });
}
