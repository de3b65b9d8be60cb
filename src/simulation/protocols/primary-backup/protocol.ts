/**
 * A primary accepts writes and replicates its log to backups. The mode decides how many copies it waits for before it
 * acknowledges a write. The model doesn't include reads or incremental log transfer, and a semi-synchronous primary
 * never falls back to asynchronous replication when a backup is slow.
 */
import { assert } from '#base/assert.ts';
import { otherNodes } from '#simulation/protocols/kit/families/node-lists.ts';
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeId, OperationId } from '#simulation/simulator/protocol.ts';
import { primaryBackupLabels } from './labels.ts';
import type {
  ReplicaLog,
  LoggedWrite,
  PrimaryBackup,
  PrimaryBackupDurable,
  PrimaryBackupMessage,
  PrimaryBackupVolatile,
} from './messages.ts';

/** Which backups must have a write before it's acknowledged: none, one, all, or enough to make a majority. */
export type ReplicationMode = 'asynchronous' | 'semiSynchronous' | 'synchronous' | 'quorum';

export interface PrimaryBackupOptions {
  /** The number of replicas, including the primary. */
  readonly replicas: number;
  /**
   * In quorum mode, a backup also needs promises from a majority to become primary, and it adopts the newest log among
   * them (Viewstamped Replication).
   */
  readonly mode: ReplicationMode;
  /** Whether a write waits for every replica, regardless of the mode. Defaults to false. */
  readonly waitsForAll?: boolean;
  /** If false, a new primary keeps its own log, as with `newestLogIsNotTaken`. Defaults to true. */
  readonly takesNewestLog?: boolean;
  /**
   * If false, a replica doesn't persist the epoch that it has promised, so it forgets the promise in a crash. Defaults
   * to true.
   */
  readonly savesPromise?: boolean;
  readonly broken?: PrimaryBackupBrokenRule | undefined;
}
export type PrimaryBackupBrokenRule = 'promotesWithoutMajority' | 'newestLogIsNotTaken' | 'oldPrimaryIsHeeded';

type Reaction = ReturnType<PrimaryBackup['step']>;
type MessageOf<Kind extends PrimaryBackupMessage['kind']> = Extract<PrimaryBackupMessage, { readonly kind: Kind }>;

/** The ID and state of a replica or client before a step. */
interface NodeSnapshot {
  readonly durable: PrimaryBackupDurable;
  readonly volatile: PrimaryBackupVolatile;
  readonly self: NodeId;
}

/**
 * The replicas are the first nodes, and node 0 starts as the primary. The remaining nodes are clients, and each of
 * their requests is a value to write.
 */
export function primaryBackup(options: PrimaryBackupOptions): PrimaryBackup {
  const protocol = createBaseProtocol(options);
  return options.savesPromise === false ? { ...protocol, step: withPromiseInMemory(protocol.step) } : protocol;
}

/** Wraps `step` to keep the promised epoch in memory only. After a crash, the replica only knows its log's epoch. */
const withPromiseInMemory =
  (step: PrimaryBackup['step']): PrimaryBackup['step'] =>
  (durable, { promised = durable.epoch, ...volatile }, event, context) => {
    const reaction = step({ ...durable, epoch: promised }, volatile, event, context);
    const { epoch, logEpoch } = reaction.durable;
    return {
      durable: { ...reaction.durable, epoch: logEpoch },
      volatile: { ...reaction.volatile, ...(epoch > logEpoch && { promised: epoch }) },
      effects: reaction.effects,
    };
  };

/** Creates the protocol with promises persisted to disk, ignoring the `savesPromise` option. */
function createBaseProtocol({
  replicas,
  mode,
  waitsForAll,
  takesNewestLog = true,
  broken,
}: PrimaryBackupOptions): PrimaryBackup {
  const majority = Math.floor(replicas / 2) + 1;
  // These counts include the primary's own copy.
  const requiredCopies = { asynchronous: 1, semiSynchronous: 2, synchronous: replicas, quorum: majority }[
    waitsForAll ? 'synchronous' : mode
  ];
  const canPromoteAlone = mode !== 'quorum' || broken === 'promotesWithoutMajority';

  const emptyVolatile: PrimaryBackupVolatile = { copied: [], unanswered: [], shown: null, open: null };
  // A backup waits for at least three missed rounds of replication. The jitter makes it unlikely that two backups
  // promote themselves at once.
  const replicateTimer = setTimer('replicate', 20);
  const promoteTimer = setTimer('promote', 60, 160);
  const broadcast = (self: NodeId, message: PrimaryBackupMessage) =>
    otherNodes(self, replicas).map((to) => send(to, message));
  /** Returns the effects that send the whole log to every other replica and schedule the next round. */
  const replicate = ({ epoch, log }: PrimaryBackupDurable, self: NodeId) => [
    ...broadcast(self, { kind: 'replicate', epoch, log }),
    replicateTimer,
  ];

  /** Acknowledges the writes that have as many copies as the mode requires. */
  const acknowledge = (durable: PrimaryBackupDurable, volatile: PrimaryBackupVolatile): Reaction => {
    const hasEnoughCopies = (operation: OperationId): boolean => {
      const index = durable.log.findIndex((entry) => entry.operation === operation);
      // The + 1 is the primary's own copy.
      return volatile.copied.filter((length) => length > index).length + 1 >= requiredCopies;
    };
    const replicatedWrites = volatile.unanswered.filter(({ operation }) => hasEnoughCopies(operation));
    return {
      durable,
      volatile: { ...volatile, unanswered: volatile.unanswered.filter((write) => !replicatedWrites.includes(write)) },
      effects: replicatedWrites.map(({ client, operation }) => send(client, { kind: 'written', operation })),
    };
  };
  const becomePrimary = (epoch: number, log: readonly LoggedWrite[], self: NodeId): Reaction => {
    const durable = { logEpoch: epoch, log, epoch, isPrimary: true };
    return {
      durable,
      volatile: { ...emptyVolatile, copied: Array.from({ length: replicas }, () => 0) },
      effects: [clearTimer('promote'), ...replicate(durable, self)],
    };
  };
  /** A backup tries to take over: immediately if it can do so alone, and otherwise by asking for promises. */
  const promote = (durable: PrimaryBackupDurable, self: NodeId): Reaction => {
    // Find the next epoch that belongs to this replica.
    let epoch = durable.epoch + 1;
    while (epoch % replicas !== self) epoch++;
    if (canPromoteAlone) return becomePrimary(epoch, durable.log, self);
    const { logEpoch, log } = durable;
    return {
      durable: { ...durable, epoch },
      volatile: { ...emptyVolatile, shown: [{ from: self, logEpoch, log }] },
      effects: [...broadcast(self, { kind: 'propose', epoch }), promoteTimer],
    };
  };
  const sendWrite = (
    { durable, volatile }: NodeSnapshot,
    pendingWrite: LoggedWrite & { readonly to: NodeId },
  ): Reaction => ({
    durable,
    volatile: { ...volatile, open: pendingWrite },
    effects: [
      send(pendingWrite.to, { kind: 'write', operation: pendingWrite.operation, value: pendingWrite.value }),
      setTimer('retry', 50, 70),
    ],
  });

  const onTimer = (node: NodeSnapshot, timer: string): Reaction => {
    const { durable, volatile, self } = node;
    if (timer === 'promote') return promote(durable, self);
    if (timer === 'replicate') return { durable, volatile, effects: durable.isPrimary ? replicate(durable, self) : [] };
    // A client's retry timer has fired, so it tries the next replica.
    if (volatile.open === null) return ignoreEvent(node);
    return sendWrite(node, { ...volatile.open, to: (volatile.open.to + 1) % replicas });
  };

  const onWrite = (node: NodeSnapshot, { operation, value }: MessageOf<'write'>, client: NodeId): Reaction => {
    const { durable, volatile, self } = node;
    if (!durable.isPrimary) return ignoreEvent(node);
    // A retried write isn't appended again, but it still needs an acknowledgement.
    const isDuplicate = durable.log.some((entry) => entry.operation === operation);
    const nextDurable = isDuplicate ? durable : { ...durable, log: [...durable.log, { operation, value }] };
    const unanswered = [...volatile.unanswered.filter((write) => write.operation !== operation), { client, operation }];
    const reaction = acknowledge(nextDurable, { ...volatile, unanswered });
    return { ...reaction, effects: [...reaction.effects, ...replicate(nextDurable, self)] };
  };

  const onReplicate = (node: NodeSnapshot, { epoch, log }: MessageOf<'replicate'>, from: NodeId): Reaction => {
    const { durable } = node;
    // Ignore a primary from an older epoch. With `oldPrimaryIsHeeded`, a backup accepts its log anyway.
    if (epoch < durable.epoch && (durable.isPrimary || broken !== 'oldPrimaryIsHeeded')) return ignoreEvent(node);
    // A delayed message from the same epoch mustn't shorten the log.
    const shouldReplaceLog = epoch !== durable.logEpoch || log.length >= durable.log.length;
    return {
      durable: {
        logEpoch: epoch,
        log: shouldReplaceLog ? log : durable.log,
        epoch: Math.max(epoch, durable.epoch),
        isPrimary: false,
      },
      volatile: emptyVolatile,
      effects: [send(from, { kind: 'replicated', epoch, length: log.length }), clearTimer('replicate'), promoteTimer],
    };
  };

  const onReplicated = (node: NodeSnapshot, { epoch, length }: MessageOf<'replicated'>, from: NodeId): Reaction => {
    const { durable, volatile } = node;
    if (!durable.isPrimary || epoch !== durable.epoch) return ignoreEvent(node);
    const copied = volatile.copied.with(from, Math.max(length, volatile.copied[from] ?? 0));
    return acknowledge(durable, { ...volatile, copied });
  };

  const onPropose = (node: NodeSnapshot, { epoch }: MessageOf<'propose'>, from: NodeId): Reaction => {
    const { durable } = node;
    if (epoch <= durable.epoch) return ignoreEvent(node);
    const { logEpoch, log } = durable;
    return {
      durable: { ...durable, epoch, isPrimary: false },
      volatile: emptyVolatile,
      effects: [send(from, { kind: 'promise', epoch, logEpoch, log }), clearTimer('replicate'), promoteTimer],
    };
  };

  const onPromise = (node: NodeSnapshot, { epoch, logEpoch, log }: MessageOf<'promise'>, from: NodeId): Reaction => {
    const { durable, volatile, self } = node;
    if (volatile.shown === null || epoch !== durable.epoch) return ignoreEvent(node);
    const promises = [...volatile.shown.filter((promise) => promise.from !== from), { from, logEpoch, log }].sort(
      (a, b) => a.from - b.from,
    );
    if (promises.length < majority) return { durable, volatile: { ...volatile, shown: promises }, effects: [] };
    const shouldKeepOwnLog = broken === 'newestLogIsNotTaken' || !takesNewestLog;
    return becomePrimary(epoch, shouldKeepOwnLog ? durable.log : findNewestLog(promises), self);
  };

  return {
    name: 'Primary and backups',
    newDisk: (self) => ({ logEpoch: 0, log: [], epoch: 0, isPrimary: self === 0 }),
    boot: ({ isPrimary }, { self }) => {
      if (self >= replicas) return { volatile: emptyVolatile, effects: [] };
      return isPrimary
        ? {
            volatile: { ...emptyVolatile, copied: Array.from({ length: replicas }, () => 0) },
            effects: [replicateTimer],
          }
        : { volatile: emptyVolatile, effects: [promoteTimer] };
    },
    step: (durable, volatile, event, { self }) => {
      const node = { durable, volatile, self };
      if (event.kind === 'request') return sendWrite(node, { operation: event.operation, value: event.request, to: 0 });
      if (event.kind === 'timer') return onTimer(node, event.timer);
      const { message, from } = event;
      switch (message.kind) {
        case 'write':
          return onWrite(node, message, from);
        case 'written':
          return onWritten(node, message);
        case 'replicate':
          return onReplicate(node, message, from);
        case 'replicated':
          return onReplicated(node, message, from);
        case 'propose':
          return onPropose(node, message, from);
        case 'promise':
          return onPromise(node, message, from);
        default:
          assert(false, 'an unknown message');
      }
    },
    labels: primaryBackupLabels(replicas),
  };
}

const ignoreEvent = ({ durable, volatile }: NodeSnapshot): Reaction => ({ durable, volatile, effects: [] });

function onWritten(node: NodeSnapshot, { operation }: MessageOf<'written'>): Reaction {
  const { durable, volatile } = node;
  if (volatile.open?.operation !== operation) return ignoreEvent(node);
  return {
    durable,
    volatile: { ...volatile, open: null },
    effects: [clearTimer('retry'), respond(operation, 'written')],
  };
}

/** Returns the log with the latest epoch. If several share that epoch, the longest one wins. */
const findNewestLog = (candidates: readonly ReplicaLog[]): readonly LoggedWrite[] =>
  candidates.reduce((newest, candidate) =>
    candidate.logEpoch > newest.logEpoch ||
    (candidate.logEpoch === newest.logEpoch && candidate.log.length > newest.log.length)
      ? candidate
      : newest,
  ).log;
