/** Builds the board for a Redis deployment. */
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { zoneName } from '#optional/design/rules/zones.ts';
import { applyRedisMove } from './apply.ts';
import type { Config } from './settings.ts';
import { findLinkedReplicas, findMaster, type Machine, type State } from './state.ts';

/** Indexed by `DataVersion`. */
const dataLabels = ['no data', 'x = 1', 'x = 2'] as const;
const clientRoles = { idle: null, waiting: 'waiting', confirmed: 'got an ack', failed: 'no response' };

export function buildRedisBoard(config: Config, state: State): BoardState {
  const { machines, staleAt } = state;
  const readFacts = staleAt === null ? [] : [{ name: 'read', value: dataLabels[machines[staleAt]?.memory ?? 0] }];
  const client: BoardNode = {
    name: 'Client',
    status: 'up',
    role: state.client === 'confirmed' && config.ignoresCount ? 'assumes success' : clientRoles[state.client],
    troubles: [],
    summary: { facts: readFacts },
    isClient: true,
  };
  return {
    nodes: [...machines.map((_, node) => buildMachineNode(config, state, node)), client],
    messages: [],
    cuts: machines.flatMap((machine, from) =>
      machines.flatMap(({ side }, to) =>
        from < to && (side !== machine.side || side === 'alone') ? [[from, to] as const] : [],
      ),
    ),
  };
}

/**
 * A `serve` move ends its run, so the search doesn't record the replicas that WAIT counted. This copies the write to
 * them, for display only.
 */
export function replicateToAwaitedReplicas(config: Config, state: State): State {
  if (state.client !== 'confirmed') return state;
  const awaitedReplicas = findLinkedReplicas(config, state, findMaster(state, state.writtenIn)).slice(
    0,
    config.waitCount,
  );
  const { machines } = awaitedReplicas.reduce<State>(
    (currentState, node) => applyRedisMove(config, currentState, { kind: 'copy', node }),
    { ...state, client: 'waiting' },
  );
  return { ...state, machines };
}

function buildMachineNode(config: Config, state: State, node: number): BoardNode {
  const { status, side, isMaster, epoch, memory, disk, isSentinelUp } = state.machines[node] as Machine;
  const { name, zone, hasSentinel } = config.machines[node] as Config['machines'][number];
  const isServer = node < config.serverCount;
  const masterRole = epoch === state.epoch ? 'master' : 'old master';
  const problems = [
    ...(status === 'up' ? [] : [status === 'gone' ? 'lost' : 'down']),
    ...(side === 'main' ? [] : ['cut off']),
  ];
  const facts = [
    ...(status === 'up' ? [{ name: 'has', value: dataLabels[memory] }] : []),
    ...(config.persistence === 'none' ? [] : [{ name: 'saved', value: dataLabels[disk], isOnDisk: true }]),
    ...(hasSentinel ? [{ name: 'Sentinel', value: isSentinelUp ? 'up' : 'down' }] : []),
  ];
  const serverRole = isMaster ? masterRole : 'replica';
  const role = isServer ? serverRole : 'Sentinel';
  return {
    name,
    status: status === 'up' ? 'up' : 'down',
    role: status === 'up' ? role : null,
    troubles: problems.map((text) => ({ text, brief: text })),
    summary: { isInCharge: isMaster && status === 'up', facts: isServer && status !== 'gone' ? facts : [] },
    zone: zoneName(zone),
  };
}
