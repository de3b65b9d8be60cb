/** Builds the board for an etcd cluster. */
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { zoneName } from '#optional/design/rules/zones.ts';
import type { Config } from './settings.ts';
import { memberName, hasWrite, type Member, type State } from './state.ts';

const clientRoles = { idle: null, waiting: 'waiting', unsure: 'no response', confirmed: 'got an ack' };
const problemLabels = { down: 'down', paused: 'paused', cut: 'cut off', wiped: 'disk lost', gone: 'lost' };
const boardStatuses = { up: 'up', cut: 'up', paused: 'paused', down: 'down', wiped: 'down', gone: 'down' } as const;

export function buildEtcdBoard(config: Config, state: State): BoardState {
  const { members } = state;
  const client: BoardNode = {
    name: 'Client',
    status: 'up',
    role: clientRoles[state.client],
    troubles: [],
    summary: { facts: state.staleAt === null ? [] : [{ name: 'read', value: 'x = 1' }] },
    isClient: true,
  };
  return {
    nodes: [...members.map((_, node) => buildMemberNode(config, state, node)), client],
    messages: [],
    cuts: members.flatMap((member, from) =>
      members.flatMap(({ status }, to) =>
        from < to && (status === 'cut' || member.status === 'cut') ? [[from, to] as const] : [],
      ),
    ),
  };
}

function buildMemberNode(config: Config, state: State, node: number): BoardNode {
  const member = state.members[node] as Member;
  const { status, isLeader, term, write } = member;
  // The key x starts at 1. The write makes it 2, and a retry that's applied again makes it 3.
  const oldValue = write === 'empty' ? 'empty' : 'x = 1';
  const newValue = state.isDoneTwice ? 'x = 3' : 'x = 2';
  const facts = [
    { name: 'log', value: hasWrite(member) ? newValue : oldValue, isOnDisk: config.hasFsync },
    { name: 'applied', value: write === 'applied' ? newValue : oldValue },
  ];
  const followerRole = node < config.voterCount ? 'follower' : 'learner';
  const leaderRole = term === state.term ? 'leader' : 'old leader';
  const role = isLeader ? leaderRole : followerRole;
  return {
    name: memberName(node),
    status: boardStatuses[status],
    role: boardStatuses[status] === 'down' ? null : role,
    troubles: status === 'up' ? [] : [{ text: problemLabels[status], brief: problemLabels[status] }],
    summary: { isInCharge: isLeader, facts: status === 'gone' || status === 'wiped' ? [] : facts },
    zone: zoneName(config.zones[node] ?? 0),
  };
}
