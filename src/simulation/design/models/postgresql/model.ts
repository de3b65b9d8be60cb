/** PostgreSQL's streaming replication, alone or under Patroni or CloudNativePG. The rules and their sources are in `designs/postgresql.json`. */
import type { FaultKind } from '#simulation/design/faults.ts';
import type { DesignModel, DesignSystem, HarmSearch } from '#simulation/design/model.ts';
import { buildPostgresBoard } from './board.ts';
import { buildPostgresEvents } from './events.ts';
import { canCommit, isWriteLost } from './failover.ts';
import { initialPostgresCluster, hasDroppedOut, type Cluster } from './state.ts';
import { applyPostgresMove } from './apply.ts';
import {
  listAllPostgresMoves,
  listPostgresReadMoves,
  listPostgresOutageMoves,
  listPostgresWriteMoves,
  type Move,
} from './moves.ts';
import { toPostgresConfig, postgresqlSettings, type Config } from './settings.ts';
import {
  describePostgresLoss,
  describePostgresMove,
  describePostgresStaleRead,
  describePostgresOutage,
} from './describe-run.ts';

export const postgresqlModel: DesignModel = {
  id: 'postgresql',
  settings: postgresqlSettings,
  faults: ['crash', 'powerLoss', 'lostDisk', 'pause', 'cut', 'cancelledWait', 'lostZone'],
  questions: [
    {
      id: 'lostWrite',
      harm: 'lostWrite',
      severity: 'loss',
      title: 'An acknowledged write is lost',
      text: 'Can an acknowledged write be lost?',
      effect: 'lose an acknowledged write',
    },
    {
      id: 'staleRead',
      harm: 'staleRead',
      severity: 'passing',
      title: 'A read is stale',
      text: 'Can a read miss an acknowledged write that the primary has?',
      effect: 'make a read miss a write that the primary still has',
    },
    {
      id: 'writesStop',
      harm: 'writesStop',
      severity: 'outage',
      title: 'Writes stop',
      text: 'Can writes stop until someone intervenes?',
      effect: 'stop writes',
    },
  ],
  searches(settings) {
    const config = toPostgresConfig(settings);
    const withoutReads = { ...config, reads: 'primary' };
    const lostWrite: Search = {
      system: {
        ...systemOf(withoutReads, listPostgresWriteMoves),
        allMoves: (cluster) => listAllPostgresMoves(withoutReads, cluster),
      },
      isHarmed: (cluster) => isWriteLost(config, cluster),
      outcome: (cluster) => describePostgresLoss(config, cluster),
    };
    const staleRead: Search = {
      system: {
        ...systemOf(config, listPostgresReadMoves),
        allMoves: (cluster) => listAllPostgresMoves(config, cluster),
      },
      isHarmed: ({ client }) => client === 'missed',
      outcome: describePostgresStaleRead,
    };
    const writesStop: Search = {
      system: {
        ...systemOf(withoutReads, listPostgresOutageMoves),
        hasSucceeded: (cluster) => canCommit(config, cluster),
      },
      isHarmed: ({ client }) => client === 'blocked',
      outcome: (cluster) => describePostgresOutage(config, cluster),
    };
    return { lostWrite, ...(config.zones.length > 1 && { staleRead }), writesStop };
  },
};

type Search = HarmSearch<Cluster, Move>;

const faultOfMove: Partial<Record<Move['kind'], FaultKind>> = {
  crash: 'crash',
  powerLoss: 'powerLoss',
  lostDisk: 'lostDisk',
  hang: 'pause',
  cut: 'cut',
  cutZone: 'cut',
  cancel: 'cancelledWait',
  lostZone: 'lostZone',
};

const systemOf = (config: Config, moves: typeof listPostgresWriteMoves): DesignSystem<Cluster, Move> => ({
  init: () => initialPostgresCluster(config),
  moves: (cluster) => moves(config, cluster),
  apply: (cluster, move) => applyPostgresMove(config, cluster, move),
  key: (cluster) => keyOf(config, cluster),
  faultOf: (move) => (move.kind === 'dcsFails' ? move.fault : (faultOfMove[move.kind] ?? null)),
  isRepair: ({ kind }) => kind === 'restart' || (kind === 'promote' && config.isByHand),
  hasSucceeded: ({ client }) => client === 'confirmed',
  sentence: (move, cluster) => describePostgresMove(config, cluster, move),
  board: (cluster) => buildPostgresBoard(config, cluster),
  events: (step) => buildPostgresEvents(config, step),
});

const roles = { primary: 0, standby: 1, former: 2 };
const statuses = { up: 0, down: 1, out: 2, stopped: 3, gone: 2, empty: 4 };
const cuts = { no: 0, alone: 1, zone: 2 };

/** One character for each server. Servers of one zone are interchangeable, unless FIRST gives them an order. */
function keyOf(config: Config, cluster: Cluster): string {
  const { servers, needed, client, at, dcsLeft, dcsZone, isLagging, hasStartedEmpty } = cluster;
  const codes = servers.map((server) => {
    const { id, role, status, cut, wal, isVoter, isHung } = server;
    const part = roles[role] * 2 + Number(isVoter);
    if (hasDroppedOut(config, server)) return part;
    const standing = (((config.zones[id] ?? 0) * 5 + statuses[status]) * 3 + cuts[cut]) * 5 + wal;
    return (standing * 4 + Number(isHung) * 2 + Number(id === at) + 1) * 6 + part;
  });
  const isOrdered = !config.isQuorum && config.voters.length > config.needed;
  const rest = ((dcsLeft * 4 + (dcsZone ?? 3)) * 2 + Number(isLagging)) * 2 + Number(hasStartedEmpty);
  return client + String.fromCharCode(needed, rest, ...(isOrdered ? codes : codes.sort((one, other) => one - other)));
}
