/** Builds the timeline events for each step of a PostgreSQL run. */
import {
  ACKNOWLEDGED,
  alert,
  failureLabels,
  findIndices,
  mark,
  message,
  note,
  partition,
  replicationEvents,
  when,
  type StepEvent,
  type Transition,
} from '#optional/design/rules/step-events.ts';
import { zoneLossEvents, zoneName } from '#optional/design/rules/zones.ts';
import { reachesArbiter, willPrimaryStepDown } from './failover.ts';
import type { Move, ServerMove, ZoneMove } from './moves.ts';
import { postgresServerName, waitsForStandbys, type Config } from './settings.ts';
import { getPrimary, walStages, type Cluster, type Server } from './state.ts';

/** Indexed by the values of `walStages`. */
const walStageLabels = [
  'lacks the write',
  'write in memory',
  'write not flushed',
  'write on disk',
  'write on disk, replayed',
];

const formatWalStage = ({ wal }: Server): string => walStageLabels[wal] ?? '';

const hasWrite = ({ servers }: Cluster, id: number): boolean => servers[id]?.wal !== walStages.missing;

export function buildPostgresEvents(config: Config, step: Transition<Cluster, Move>): readonly StepEvent[] {
  const { before, after } = step;
  const serversLosingWrite = findIndices(after.servers, ({ id }) => hasWrite(before, id) && !hasWrite(after, id));
  const serversLosingDcs = findIndices(
    after.servers,
    (server, id) =>
      server.status === 'up' &&
      reachesArbiter(config, before, before.servers[id] as Server) &&
      !reachesArbiter(config, after, server),
  );
  return [
    ...buildMoveEvents(config, step),
    ...when(config.dcs !== 'none', mark('fact', serversLosingDcs, 'no etcd majority')),
    mark('harm', serversLosingWrite, 'loses the write'),
  ];
}

function buildMoveEvents(config: Config, { before, move, after }: Transition<Cluster, Move>): readonly StepEvent[] {
  if (move.kind === 'chooseVoters') return buildVoterEvents(before, after);
  if (move.kind === 'dcsFails') {
    return [alert(`an etcd server ${move.fault === 'cut' ? 'is cut off' : failureLabels[move.fault]}`)];
  }
  return 'zone' in move ? buildZoneEvents(config, move) : buildServerEvents(config, { before, move, after });
}

function buildZoneEvents({ zones }: Config, { kind, zone, hasDcs }: ZoneMove): readonly StepEvent[] {
  const name = zoneName(zone) + (hasDcs ? ' (with etcd’s majority)' : '');
  return kind === 'lostZone' ? zoneLossEvents(zones, zone, name) : [partition(name)];
}

function buildVoterEvents(before: Cluster, after: Cluster): readonly StepEvent[] {
  const voters = after.servers.filter(({ isVoter }) => isVoter);
  if (voters.length === 0) return [note('synchronous replication is turned off')];
  return [
    ...voters.flatMap((voter) =>
      when(
        voter.wal !== before.servers[voter.id]?.wal,
        ...replicationEvents(getPrimary(after).id, [voter.id], 'write', formatWalStage(voter)),
      ),
    ),
    mark(
      'fact',
      voters.map(({ id }) => id),
      'sync standby',
    ),
  ];
}

function buildServerEvents(config: Config, step: Transition<Cluster, ServerMove>): readonly StepEvent[] {
  const { before, move, after } = step;
  const { kind, server: id } = move;
  const server = after.servers[id] as Server;
  // The client comes after the servers on the board.
  const client = after.servers.length;
  switch (kind) {
    case 'write':
      return [message(client, id, 'COMMIT'), mark('fact', id, formatWalStage(server))];
    case 'copy':
      return replicationEvents(before.at ?? 0, [id], 'write', formatWalStage(server));
    case 'confirm':
      return [
        ...when(!waitsForStandbys(config.commit), note(`synchronous_commit = ${config.commit}`)),
        message(id, client, ACKNOWLEDGED),
      ];
    case 'cancel':
      return [mark('trouble', id, 'wait cancelled'), message(id, client, `${ACKNOWLEDGED}, with a warning`)];
    case 'read':
      return [message(client, id, 'read'), message(id, client, 'no such row'), mark('harm', client, 'stale read')];
    case 'stall':
      if (server.status === 'up' && !willPrimaryStepDown(config, before)) {
        return [message(client, id, 'COMMIT'), mark('harm', id, 'commit hangs')];
      }
      return [
        ...when(server.status === 'up', mark('fact', id, 'steps down')),
        mark('harm', client, 'finds no primary'),
      ];
    case 'cut':
      return [partition(postgresServerName(id))];
    case 'hang':
      return [mark('trouble', id, 'Patroni hangs')];
    case 'lag':
      return [mark('action', id, 'bulk load'), note('every standby falls far behind')];
    case 'restart':
      return [mark('recovery', id, 'restarts'), ...when(server.role !== 'standby', mark('crown', id, 'still primary'))];
    case 'startEmpty':
      return [mark('recovery', id, 'restarts'), mark('crown', id, 'primary'), mark('harm', id, 'empty database')];
    case 'promote':
      return buildPromotionEvents(config, step);
    default:
      return [mark('stop', id, failureLabels[kind])];
  }
}

function buildPromotionEvents(
  { failover }: Config,
  { before, move, after }: Transition<Cluster, ServerMove>,
): readonly StepEvent[] {
  const { id } = getPrimary(before);
  const { status } = after.servers[id] as Server;
  return [
    ...when(status === 'stopped', mark('stop', id, failover === 'patroni' ? 'steps down' : 'shut down')),
    mark('crown', move.server, 'new primary'),
    ...when(status === 'up', mark('crown', id, 'still primary')),
    ...when(
      after.client === 'confirmed' && !hasWrite(after, move.server),
      mark('harm', move.server, 'lacks the write'),
    ),
  ];
}
