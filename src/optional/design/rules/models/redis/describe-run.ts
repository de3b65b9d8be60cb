/** Describes the moves and outcomes of a Redis run in sentences. */
import { formatList } from '#base/format-list.ts';
import { zoneName } from '#optional/design/rules/zones.ts';
import type { Move } from './moves.ts';
import type { Config } from './settings.ts';
import {
  EMPTY,
  findLinkedReplicas,
  findMaster,
  countWaitAcks,
  WITH_WRITE,
  WITHOUT_WRITE,
  type Machine,
  type State,
} from './state.ts';

export const machineName = (config: Config, node: number): string => config.machines[node]?.name ?? '';

export function describeRedisMove(config: Config, move: Move, state: State): string {
  if ('zone' in move) return `${zoneName(move.zone)} is lost with all its machines`;
  if ('nodes' in move) {
    const names = formatList(move.nodes.map((node) => machineName(config, node)));
    if (move.kind === 'heal') return `The other machines can reach ${names} again`;
    return `A network partition cuts ${names} off from the other machines`;
  }
  const { node } = move;
  const name = machineName(config, node);
  const machine = state.machines[node] as Machine;
  switch (move.kind) {
    case 'write':
    case 'serve':
    case 'serveEarly':
      return describeWrite(config, state, node, move.kind);
    case 'confirm':
      return describeWaitResult(config, state);
    case 'read':
      return `A client reads x from ${name} and gets ${machine.memory === EMPTY ? 'nothing' : 'the stale value, 1'}`;
    case 'copy':
      return describeCopy(config, state, node);
    case 'promote':
      return describePromotion(config, state, node);
    case 'follow':
      return describeFollow(config, state, node);
    case 'restart':
      return describeRestart(config, state, node);
    case 'crash':
      return node < config.serverCount ? `Redis crashes on ${name}` : `The Sentinel ${name} crashes`;
    case 'powerLoss':
      return describePowerLoss(name, machine);
    case 'lostDisk':
      return `${name} fails and loses its disk`;
  }
}

function describeWrite(config: Config, state: State, node: number, kind: 'write' | 'serve' | 'serveEarly'): string {
  const name = machineName(config, node);
  const isReplaced = (state.machines[node] as Machine).isMaster && node !== findMaster(state, state.epoch);
  const clientPhrase = isReplaced ? `A client that still thinks ${name} is the master` : 'The client';
  if (kind === 'serve') return `${clientPhrase} sets x to 2 much later, and ${name} acknowledges the write`;
  if (kind === 'serveEarly') {
    return `${clientPhrase} sets x to 2 before min-replicas-max-lag has passed, and ${name} acknowledges the write`;
  }
  if (config.waitCommand === null) return `${clientPhrase} sets x to 2, and ${name} immediately returns OK`;
  return `${clientPhrase} sets x to 2 on ${name} and sends ${config.waitCommand}`;
}

function describeWaitResult(config: Config, state: State): string {
  const ackCount = countWaitAcks(config, state);
  if (ackCount < config.waitCount) return `WAIT times out and returns ${ackCount}, but the client carries on`;
  return `${config.waitsForFsync ? 'WAITAOF returns 1 and' : 'WAIT returns'} ${ackCount}, so the write is acknowledged`;
}

function describeCopy(config: Config, state: State, node: number): string {
  const name = machineName(config, node);
  const replica = state.machines[node] as Machine;
  const source = findMaster(state, replica.epoch);
  const { memory, side } = state.machines[source] as Machine;
  const sourceName = machineName(config, source);
  if (memory === EMPTY) return `${name} resyncs from the empty master ${sourceName} and deletes all its own data`;
  if (memory < replica.memory) return `${name} resyncs from ${sourceName} and drops the write`;
  if (memory === WITHOUT_WRITE) return `${name} resyncs from ${sourceName}`;
  const followsOldMaster = source !== findMaster(state, state.epoch) && side === 'main';
  return `${name}${followsOldMaster ? ', which Sentinel hasn’t reconfigured yet,' : ''} receives the write from ${sourceName}`;
}

const getFailoverActor = ({ failover }: Config): string => (failover === 'sentinel' ? 'Sentinel' : 'The operator');

function describePromotion(config: Config, state: State, node: number): string {
  const { memory } = state.machines[node] as Machine;
  const oldMaster = machineName(config, findMaster(state, state.epoch));
  const promotionClause = `${getFailoverActor(config)} gives up on ${oldMaster} and promotes ${machineName(config, node)}`;
  if (memory === EMPTY) return `${promotionClause}, which is empty`;
  if (memory === WITHOUT_WRITE && state.client !== 'idle') return `${promotionClause}, which doesn’t have the write`;
  return promotionClause;
}

function describeFollow(config: Config, state: State, node: number): string {
  const name = machineName(config, node);
  const master = findMaster(state, state.epoch);
  const masterData = state.machines[master]?.memory ?? EMPTY;
  const followClause = `${getFailoverActor(config)} makes ${name} a replica of ${machineName(config, master)}`;
  if (masterData >= (state.machines[node] as Machine).memory) return followClause;
  return `${followClause}, and ${name} drops ${masterData === EMPTY ? 'all its data' : 'the write'}`;
}

function describeRestart(config: Config, state: State, node: number): string {
  const restartClause = `${machineName(config, node)} restarts ${describeLoadedData(config, state, state.machines[node] as Machine)}`;
  const isBeforeFailover =
    node === findMaster(state, state.epoch) && config.failover === 'sentinel' && config.restartsAtOnce;
  return isBeforeFailover ? `${restartClause}, before Sentinel has replaced it` : restartClause;
}

function describeLoadedData({ persistence }: Config, { client }: State, { disk }: Machine): string {
  if (disk === EMPTY) return persistence === 'none' ? 'with no data' : 'with an empty volume';
  if (client === 'idle') return 'with its data';
  return disk === WITH_WRITE ? 'with the write' : 'from a file that doesn’t contain the write';
}

function describePowerLoss(name: string, { memory, disk }: Machine): string {
  if (memory === WITH_WRITE && disk !== WITH_WRITE) return `${name} loses power before the write is persisted`;
  return `${name} loses power`;
}

export function describeRedisWriteLoss(config: Config, state: State): string {
  const master = findMaster(state, state.epoch);
  const name = machineName(config, master);
  const lossSentence = 'The write was acknowledged, but no server has it any more.';
  if (state.machines[master]?.status !== 'up') return `${lossSentence} Every copy was on a machine that failed.`;
  if (state.epoch > state.writtenIn) {
    return `${lossSentence} ${name} became the master without it, and Redis never merges in another server’s data.`;
  }
  if (config.serverCount === 1 && config.persistence !== 'none' && state.machines[master]?.disk === EMPTY) {
    return `${lossSentence} The only copy was on the disk that ${name} lost.`;
  }
  if (config.serverCount === 1) return `${lossSentence} It hadn’t been persisted when ${name} stopped.`;
  return `${lossSentence} ${name} came back as the master without it, and replicas resync from their master even if they have newer data.`;
}

export function describeRedisDataLoss(config: Config, state: State): string {
  const lossSentence = 'Every key is gone, however long ago it was written.';
  const master = findMaster(state, state.epoch);
  if (state.machines[master]?.status !== 'up') return `${lossSentence} No machine with a copy is left.`;
  const emptyMasterClause = `${machineName(config, master)} ${state.epoch === 0 ? 'has restarted empty' : 'is the master now, and is empty'}`;
  const hasReplica = findLinkedReplicas(config, state, master).length > 0;
  const copiesClause = hasReplica
    ? 'Replicas discard their own data and resync even from an empty master'
    : 'No other copy is left';
  return `${lossSentence} ${emptyMasterClause}. ${copiesClause}, so only a backup stored elsewhere can help.`;
}

export function describeTwoMasters(config: Config, state: State): string {
  const hasTooFewReplicas =
    findLinkedReplicas(config, state, findMaster(state, state.writtenIn)).length < config.minReplicas;
  const durationPhrase = hasTooFewReplicas
    ? 'until min-replicas-max-lag has passed'
    : 'for as long as the network partition lasts';
  return `Two masters acknowledge writes ${durationPhrase}. When the partition heals, the old master becomes a replica and discards every write it has accepted since it was cut off.`;
}

export function describeRedisStaleRead(config: Config, state: State): string {
  const node = state.staleAt ?? 0;
  const { isMaster, epoch } = state.machines[node] as Machine;
  const name = machineName(config, node);
  const staleReadSentence = 'The read began after the write was acknowledged, but still missed it.';
  if (!isMaster) {
    return `${staleReadSentence} A replica such as ${name} serves reads from its own data, however stale that is.`;
  }
  if (epoch < state.epoch) {
    return `${staleReadSentence} ${name} doesn’t know it’s been replaced, so it keeps serving reads.`;
  }
  return `${staleReadSentence} ${name} is the master now, but it doesn’t have the write.`;
}

export function describeRedisOutage(config: Config, state: State): string {
  const master = findMaster(state, state.epoch);
  const { status, side } = state.machines[master] as Machine;
  const tooFewReplicasSentence = `Too few replicas are left for ${
    config.minReplicas > 0 && (config.ignoresCount || config.minReplicas >= config.waitCount)
      ? `min-replicas-to-write ${config.minReplicas}, so the master rejects every write`
      : `${config.waitCommand}, so no writes are acknowledged`
  } until a replica is back.`;
  if (status === 'up' && side === 'main') return tooFewReplicasSentence;
  const unavailableClause = `Clients can’t write to ${machineName(config, master)}`;
  if (config.failover === 'none') return `${unavailableClause}, and nothing takes its place until it’s back.`;
  if (config.failover === 'manual') return `${unavailableClause}, and nothing replaces it until someone intervenes.`;
  if (
    state.machines.filter((machine) => machine.isSentinelUp && machine.side === 'main').length < config.sentinelMajority
  ) {
    return `${unavailableClause}, and the remaining Sentinels aren’t a majority, so they can’t promote a replica.`;
  }
  const hasSuccessor = state.machines.some(
    (machine, node) => node < config.serverCount && machine.status === 'up' && machine.side === 'main',
  );
  return hasSuccessor
    ? `Sentinel can promote a replica, but that doesn’t help. ${tooFewReplicasSentence}`
    : `${unavailableClause}, and no replica is left to promote.`;
}
