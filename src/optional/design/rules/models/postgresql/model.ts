/**
 * Models PostgreSQL's streaming replication, on its own or under Patroni or CloudNativePG. The rules and their sources
 * are in the course's `designs/postgresql.json`.
 */
import type { FaultKind } from '#optional/design/rules/faults.ts';
import type { DesignModel, DesignSystem, HarmSearch } from '#optional/design/rules/model.ts';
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
    // Only the stale-read search depends on where reads go. Reading from the primary lets the others merge more states.
    const primaryReadsConfig = { ...config, reads: 'primary' };
    const lostWrite: Search = {
      system: {
        ...createSystem(primaryReadsConfig, listPostgresWriteMoves),
        allMoves: (cluster) => listAllPostgresMoves(primaryReadsConfig, cluster),
      },
      isHarmed: (cluster) => isWriteLost(config, cluster),
      outcome: (cluster) => describePostgresLoss(config, cluster),
    };
    const staleRead: Search = {
      system: {
        ...createSystem(config, listPostgresReadMoves),
        allMoves: (cluster) => listAllPostgresMoves(config, cluster),
      },
      isHarmed: ({ client }) => client === 'missed',
      outcome: describePostgresStaleRead,
    };
    const writesStop: Search = {
      system: {
        ...createSystem(primaryReadsConfig, listPostgresOutageMoves),
        hasSucceeded: (cluster) => canCommit(config, cluster),
      },
      isHarmed: ({ client }) => client === 'blocked',
      outcome: (cluster) => describePostgresOutage(config, cluster),
    };
    return { lostWrite, ...(config.zones.length > 1 && { staleRead }), writesStop };
  },
};

type Search = HarmSearch<Cluster, Move>;

const faultKindByMove: Partial<Record<Move['kind'], FaultKind>> = {
  crash: 'crash',
  powerLoss: 'powerLoss',
  lostDisk: 'lostDisk',
  hang: 'pause',
  cut: 'cut',
  cutZone: 'cut',
  cancel: 'cancelledWait',
  lostZone: 'lostZone',
};

const createSystem = (config: Config, listMoves: typeof listPostgresWriteMoves): DesignSystem<Cluster, Move> => ({
  init: () => initialPostgresCluster(config),
  moves: (cluster) => listMoves(config, cluster),
  apply: (cluster, move) => applyPostgresMove(config, cluster, move),
  key: (cluster) => getClusterKey(config, cluster),
  faultOf: (move) => (move.kind === 'dcsFails' ? move.fault : (faultKindByMove[move.kind] ?? null)),
  isRepair: ({ kind }) => kind === 'restart' || (kind === 'promote' && config.isManualFailover),
  hasSucceeded: ({ client }) => client === 'confirmed',
  sentence: (move, cluster) => describePostgresMove(config, cluster, move),
  board: (cluster) => buildPostgresBoard(config, cluster),
  events: (step) => buildPostgresEvents(config, step),
});

const roleCodes = { primary: 0, standby: 1, former: 2 };
/** `gone` and `out` share a code, because neither status allows a restart. */
const statusCodes = { up: 0, down: 1, out: 2, stopped: 3, gone: 2, empty: 4 };
const cutCodes = { no: 0, alone: 1, zone: 2 };

/**
 * Encodes each server as one character, by packing its fields into a mixed-radix number. Servers in the same zone are
 * interchangeable, unless FIRST gives them an order.
 */
function getClusterKey(config: Config, cluster: Cluster): string {
  const { servers, needed, client, at, dcsLeft, dcsZone, isLagging, hasStartedEmpty } = cluster;
  const serverCodes = servers.map((server) => {
    const { id, role, status, cut, wal, isVoter, isHung } = server;
    const roleCode = roleCodes[role] * 2 + Number(isVoter);
    if (hasDroppedOut(config, server)) return roleCode;
    const stateCode = (((config.zones[id] ?? 0) * 5 + statusCodes[status]) * 3 + cutCodes[cut]) * 5 + wal;
    // The `+ 1` keeps these codes above those of the servers that have dropped out, which are 0 to 5.
    return (stateCode * 4 + Number(isHung) * 2 + Number(id === at) + 1) * 6 + roleCode;
  });
  const isOrdered = !config.isQuorum && config.voters.length > config.initialRepliesNeeded;
  const clusterCode = ((dcsLeft * 4 + (dcsZone ?? 3)) * 2 + Number(isLagging)) * 2 + Number(hasStartedEmpty);
  return (
    client + String.fromCharCode(needed, clusterCode, ...(isOrdered ? serverCodes : serverCodes.sort((a, b) => a - b)))
  );
}
