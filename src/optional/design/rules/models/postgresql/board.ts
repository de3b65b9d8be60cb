/** Builds the board for a PostgreSQL cluster and its client. */
import { zoneName } from '#optional/design/rules/zones.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import type { NodeFact } from '#simulation/simulator/node-summary.ts';
import { areLinked, isWriteVisible, walStages, type Cluster, type Server } from './state.ts';
import { reachesArbiter, willPrimaryStepDown } from './failover.ts';
import { postgresServerName, type Config } from './settings.ts';

const clientRoles = {
  idle: null,
  waiting: 'waiting',
  confirmed: 'got an ack',
  blocked: 'can’t write',
  missed: 'can’t see its write',
};

export function buildPostgresBoard(config: Config, cluster: Cluster): BoardState {
  const { servers, client } = cluster;
  return {
    nodes: [
      ...servers.map((server) => buildServerNode(config, cluster, server)),
      { name: 'Client', status: 'up', role: clientRoles[client], troubles: [], summary: {}, isClient: true },
    ],
    messages: [],
    cuts: servers.flatMap((server) =>
      servers
        .filter((otherServer) => otherServer.id > server.id && !areLinked(config, server, otherServer))
        .map(({ id }) => [server.id, id] as const),
    ),
  };
}

function buildServerNode(config: Config, cluster: Cluster, server: Server): BoardNode {
  const { id, role, status, cut, isVoter, isHung } = server;
  const isUp = status === 'up';
  const isDemoted = role === 'primary' && cluster.client === 'blocked' && willPrimaryStepDown(config, cluster);
  const problems = [
    { up: '', down: 'down', out: 'down', stopped: 'stopped', gone: 'disk lost', empty: 'disk lost' }[status],
    cut === 'no' ? '' : 'cut off',
    isHung ? 'Patroni hangs' : '',
    isUp && role === 'standby' && cluster.isLagging ? 'far behind' : '',
    isUp && config.dcs !== 'none' && cut === 'no' && !reachesArbiter(config, cluster, server) ? 'no etcd' : '',
  ];
  return {
    name: postgresServerName(id),
    zone: zoneName(config.zones[id] ?? 0),
    status: isUp ? 'up' : 'down',
    role: isUp
      ? {
          primary: isDemoted ? 'stepped down' : 'primary',
          former: 'old primary',
          standby: isVoter ? 'sync standby' : 'standby',
        }[role]
      : null,
    troubles: problems.filter(Boolean).map((text) => ({ text, brief: text })),
    summary: {
      isInCharge: isUp && role !== 'standby' && !isDemoted,
      facts: cluster.client === 'idle' || cluster.client === 'blocked' ? [] : buildWriteFacts(config, server),
    },
  };
}

function buildWriteFacts({ reads }: Config, server: Server): readonly NodeFact[] {
  const memoryStatus = formatMemoryStatus(server);
  // Whether a standby has replayed the write only matters if reads go to standbys.
  const isWorthShowing = server.wal !== walStages.missing && (memoryStatus !== 'not replayed' || reads !== 'primary');
  return [
    ...(server.status === 'up' && isWorthShowing ? [{ name: 'write is', value: memoryStatus }] : []),
    { name: 'write', value: formatDiskStatus(server), isOnDisk: true },
  ];
}

/** A clean shutdown flushes the write. After a crash, the operating system still has any data that was passed to it. */
function formatDiskStatus({ status, wal }: Server): string {
  if (wal >= (status === 'stopped' ? walStages.inMemory : walStages.flushed)) return 'flushed';
  return wal === walStages.written && status !== 'up' ? 'pending in the OS cache' : 'missing';
}

function formatMemoryStatus(server: Server): string {
  if (isWriteVisible(server)) return 'visible';
  return server.wal === walStages.written ? 'not flushed' : 'not replayed';
}
