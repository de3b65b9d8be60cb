/** A Redis set-up as the board shows it. */
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { zoneName } from '#simulation/design/zones.ts';
import { applyRedisMove } from './apply.ts';
import type { Config } from './settings.ts';
import { findLinkedReplicas, findMaster, type Machine, type State } from './state.ts';

const dataWords = ['no data', 'x = 1', 'x = 2'] as const;
const clientWords = { idle: null, waiting: 'waiting', confirmed: 'got an ack', failed: 'no response' };

export function buildRedisBoard(config: Config, state: State): BoardState {
  const { machines, staleAt } = state;
  const read = staleAt === null ? [] : [{ name: 'read', value: dataWords[machines[staleAt]?.memory ?? 0] }];
  const client: BoardNode = {
    name: 'Client',
    status: 'up',
    role: state.client === 'confirmed' && config.ignoresCount ? 'assumes success' : clientWords[state.client],
    troubles: [],
    summary: { facts: read },
    isClient: true,
  };
  return {
    nodes: [...machines.map((_, node) => machineNode(config, state, node)), client],
    messages: [],
    cuts: machines.flatMap((one, from) =>
      machines.flatMap(({ side }, to) =>
        from < to && (side !== one.side || side === 'alone') ? [[from, to] as const] : [],
      ),
    ),
  };
}

/** A `serve` move ends its run, so the search doesn't record the copies that WAIT has counted. This adds them for drawing. */
export function replicateToAwaitedReplicas(config: Config, state: State): State {
  if (state.client !== 'confirmed') return state;
  const awaited = findLinkedReplicas(config, state, findMaster(state, state.writtenIn)).slice(0, config.waitCount);
  const { machines } = awaited.reduce<State>((now, node) => applyRedisMove(config, now, { kind: 'copy', node }), {
    ...state,
    client: 'waiting',
  });
  return { ...state, machines };
}

function machineNode(config: Config, state: State, node: number): BoardNode {
  const { status, side, isMaster, epoch, memory, disk, isSentinelUp } = state.machines[node] as Machine;
  const { name, zone, hasSentinel } = config.machines[node] as Config['machines'][number];
  const isServer = node < config.servers;
  const masterRole = epoch === state.epoch ? 'master' : 'old master';
  const troubles = [
    ...(status === 'up' ? [] : [status === 'gone' ? 'lost' : 'down']),
    ...(side === 'main' ? [] : ['cut off']),
  ];
  const facts = [
    ...(status === 'up' ? [{ name: 'has', value: dataWords[memory] }] : []),
    ...(config.persistence === 'none' ? [] : [{ name: 'saved', value: dataWords[disk], isOnDisk: true }]),
    ...(hasSentinel ? [{ name: 'Sentinel', value: isSentinelUp ? 'up' : 'down' }] : []),
  ];
  const serverRole = isMaster ? masterRole : 'replica';
  const role = isServer ? serverRole : 'Sentinel';
  return {
    name,
    status: status === 'up' ? 'up' : 'down',
    role: status === 'up' ? role : null,
    troubles: troubles.map((text) => ({ text, brief: text })),
    summary: { isInCharge: isMaster && status === 'up', facts: isServer && status !== 'gone' ? facts : [] },
    zone: zoneName(zone),
  };
}
