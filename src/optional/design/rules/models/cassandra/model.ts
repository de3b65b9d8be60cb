/** Models one row of a Cassandra table in one or two data centres. */
import { isFaultKind } from '#optional/design/rules/faults.ts';
import type { DesignModel, DesignSystem, HarmSearch } from '#optional/design/rules/model.ts';
import { keyByZone } from '#optional/design/rules/zones.ts';
import { applyCassandraMove } from './apply.ts';
import { buildCassandraBoard } from './board.ts';
import { buildCassandraEvents } from './events.ts';
import { createCassandraMoveGenerator, type CassandraSearchFocus, type Move } from './moves.ts';
import { createOutageSearch } from './outage.ts';
import { toCassandraCluster, cassandraSettings, validateCassandraSettings, type Cluster } from './settings.ts';
import type { State } from './state.ts';
import { createIncrementSearch, createOverwriteSearch } from './two-writes.ts';
import { describeCassandraMove } from './describe-run.ts';

export const cassandraModel: DesignModel = {
  id: 'cassandra',
  settings: cassandraSettings,
  faults: ['crash', 'powerLoss', 'lostDisk', 'pause', 'cut', 'lostMessage', 'skewedClock', 'lostZone'],
  questions: [
    {
      id: 'lostWrite',
      harm: 'lostWrite',
      severity: 'loss',
      title: 'An acknowledged write is lost',
      text: 'Can node failures lose an acknowledged write?',
      effect: 'lose an acknowledged write',
      implies: ['staleRead'],
    },
    {
      id: 'olderWins',
      harm: 'lostWrite',
      severity: 'loss',
      title: 'An earlier write wins',
      text: 'Can an earlier write override a later, acknowledged one?',
      effect: 'let an earlier write override a later, acknowledged one',
    },
    {
      id: 'staleRead',
      harm: 'staleRead',
      severity: 'passing',
      title: 'A read is stale',
      text: 'Can a read miss an acknowledged write?',
      effect: 'make a read miss an acknowledged write',
    },
    {
      id: 'backInTime',
      harm: 'staleRead',
      severity: 'passing',
      title: 'Reads go back in time',
      text: 'Can a read return an older value than the read before it?',
      effect: 'make reads go back in time',
    },
    {
      id: 'doneTwice',
      harm: 'doneTwice',
      severity: 'loss',
      title: 'An increment is counted twice',
      text: 'Can an increment be counted twice?',
      effect: 'cause an increment to be counted twice',
    },
    // Partitions get their own question (`splitStops`). A single partition stops every consistency level above ONE,
    // which would hide how many failed nodes a level tolerates.
    {
      id: 'writesStop',
      harm: 'writesStop',
      severity: 'outage',
      title: 'Writes stop',
      text: 'Can node failures stop writes?',
      effect: 'stop writes',
    },
    {
      id: 'readsStop',
      harm: 'writesStop',
      severity: 'outage',
      title: 'Reads stop',
      text: 'Can node failures stop reads?',
      effect: 'stop reads',
    },
    {
      id: 'splitStops',
      harm: 'writesStop',
      severity: 'outage',
      title: 'A network partition stops writes',
      text: 'Can a network partition stop writes?',
      effect: 'stop writes while every node is up',
      isTradeOff: true,
    },
  ],
  refusal: validateCassandraSettings,
  searches: (settings) => {
    const cluster = toCassandraCluster(settings);
    const { statement = '', stamps, retry } = settings;
    return {
      ...createSingleWriteSearches(cluster),
      ...(statement === 'counter'
        ? { doneTwice: createIncrementSearch(cluster, retry === 'yes') }
        : { olderWins: createOverwriteSearch(cluster, statement, stamps === 'mixed') }),
      writesStop: createOutageSearch(cluster, 'write', 'failures'),
      readsStop: createOutageSearch(cluster, 'read', 'failures'),
      splitStops: createOutageSearch(withSecondNode(cluster), 'write', 'cuts'),
    };
  },
};

/**
 * Adds a node to a one-node cluster. A row with one replica can still be in a larger cluster, where a network partition
 * can separate that replica from the coordinator.
 */
const withSecondNode = (cluster: Cluster): Cluster =>
  cluster.nodes.length > 1 ? cluster : { ...cluster, nodes: [0, 1], zones: [0, 0] };

const createSingleWriteSearches = (cluster: Cluster): Readonly<Record<string, HarmSearch<State, Move>>> => ({
  lostWrite: {
    system: createSystem(cluster, 'loss'),
    isHarmed: ({ client, copies }) =>
      client === 'confirmed' && copies.every(({ holds, isOwed }) => holds === 'old' && !isOwed),
    outcome: () =>
      'The write was acknowledged, but it isn’t on any replica or in any hint, so a repair can’t bring it back.',
  },
  staleRead: {
    system: createSystem(cluster, 'stale'),
    isHarmed: ({ lastRead }) => lastRead === 'old',
    outcome: () => 'The write was acknowledged before the read began, but none of the queried replicas has it.',
  },
  backInTime: {
    system: createSystem(cluster, 'backwards'),
    isHarmed: ({ lastRead }) => lastRead === 'old',
    outcome: () =>
      'One read returned the new value and a later read returned the old one, because the later read only queried replicas that don’t have the write.',
  },
});

const clientCodes = { idle: 0, waiting: 1, confirmed: 2 };
const readCodes = { none: 0, old: 1, new: 2 };
const holdsCodes = { old: 0, accepted: 1, new: 2 };
const statusCodes = { up: 0, down: 1, destroyed: 2 };

/** Creates the system for one write, with the moves that matter for the harm in `focus`. */
function createSystem(cluster: Cluster, focus: CassandraSearchFocus): DesignSystem<State, Move> {
  // A node that isn't a replica gets -1.
  const centres = cluster.nodes.map((node) => cluster.replicasByCentre.findIndex((members) => members.includes(node)));
  /** Packs each node's fields into a mixed-radix number. */
  const getStateKey = (state: State, zones?: readonly number[]): string => {
    const codes = state.copies.map(({ holds, status, isOwed }, node) => {
      const stateCode = (((centres[node] as number) + 1) * 3 + holdsCodes[holds]) * 3 + statusCodes[status];
      return stateCode * 4 + Number(isOwed) * 2 + Number(node === state.coordinator);
    });
    const clientCode = clientCodes[state.client] * 3 + readCodes[state.lastRead ?? 'none'];
    return String.fromCharCode(clientCode * 2 + Number(state.isCut)) + keyByZone(codes, zones);
  };
  return {
    init: () => ({
      copies: cluster.nodes.map(() => ({ holds: 'old', status: 'up', isOwed: false })),
      coordinator: null,
      isCut: false,
      client: 'idle',
      lastRead: null,
    }),
    moves: createCassandraMoveGenerator(cluster, focus, true),
    allMoves: createCassandraMoveGenerator(cluster, focus, false),
    apply: (state, move) => applyCassandraMove(cluster, state, move),
    key: (state) => getStateKey(state, cluster.zones),
    keyWithoutZones: (state) => getStateKey(state),
    faultOf: ({ kind }) => (isFaultKind(kind) ? kind : null),
    isRepair: ({ kind }) => kind === 'restart' || kind === 'replace' || kind === 'heal',
    hasSucceeded: ({ client }) => client === 'confirmed',
    sentence: (move, state) => describeCassandraMove(cluster, move, state),
    board: (state) => buildCassandraBoard(cluster, state),
    events: (step) => buildCassandraEvents(cluster, step),
  };
}
