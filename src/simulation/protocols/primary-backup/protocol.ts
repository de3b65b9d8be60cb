/**
 * A primary that accepts writes and copies its log to backups. The mode decides how many copies it waits for before it
 * acknowledges a write. The model leaves out reads and sending the log in parts, and a semi-synchronous primary never
 * falls back to asynchronous replication when a backup is slow.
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

/** How many copies an acknowledgement waits for: none, one backup's, every backup's, or enough for a majority. */
export type ReplicationMode = 'asynchronous' | 'semiSynchronous' | 'synchronous' | 'quorum';

export interface PrimaryBackupOptions {
  readonly replicas: number;
  /**
   * In quorum mode, a backup also needs a majority to become primary, and it starts from the newest log of that
   * majority (Viewstamped Replication).
   */
  readonly mode: ReplicationMode;
  /** Whether a write waits for every replica, whatever the mode. */
  readonly waitsForAll?: boolean;
  /** If false, a new primary keeps its own log, as with `newestLogIsNotTaken`. */
  readonly takesNewestLog?: boolean;
  /** If false, a replica keeps the epoch that it has promised only in memory. */
  readonly savesPromise?: boolean;
  readonly broken?: PrimaryBackupBrokenRule | undefined;
}
export type PrimaryBackupBrokenRule = 'promotesWithoutMajority' | 'newestLogIsNotTaken' | 'oldPrimaryIsHeeded';

type Reaction = ReturnType<PrimaryBackup['step']>;
type MessageOf<Kind extends PrimaryBackupMessage['kind']> = Extract<PrimaryBackupMessage, { readonly kind: Kind }>;

/** A replica or a client, before a step. */
interface Node {
  readonly durable: PrimaryBackupDurable;
  readonly volatile: PrimaryBackupVolatile;
  readonly self: NodeId;
}

/**
 * The replicas come first, starting with node 0 as the primary. The clients follow, and each of their requests is a
 * value to write.
 */
export function primaryBackup(options: PrimaryBackupOptions): PrimaryBackup {
  const protocol = withPromiseOnDisk(options);
  return options.savesPromise === false ? { ...protocol, step: withPromiseInMemory(protocol.step) } : protocol;
}

/** After a crash, such a replica only knows the epoch of its log. */
const withPromiseInMemory =
  (step: PrimaryBackup['step']): PrimaryBackup['step'] =>
  (durable, { promised = durable.epoch, ...volatile }, event, context) => {
    const after = step({ ...durable, epoch: promised }, volatile, event, context);
    const { epoch, logEpoch } = after.durable;
    return {
      durable: { ...after.durable, epoch: logEpoch },
      volatile: { ...after.volatile, ...(epoch > logEpoch && { promised: epoch }) },
      effects: after.effects,
    };
  };

function withPromiseOnDisk({
  replicas,
  mode,
  waitsForAll,
  takesNewestLog = true,
  broken,
}: PrimaryBackupOptions): PrimaryBackup {
  const majority = Math.floor(replicas / 2) + 1;
  const copiesWanted = { asynchronous: 1, semiSynchronous: 2, synchronous: replicas, quorum: majority }[
    waitsForAll ? 'synchronous' : mode
  ];
  const promotesAlone = mode !== 'quorum' || broken === 'promotesWithoutMajority';

  const idle: PrimaryBackupVolatile = { copied: [], unanswered: [], shown: null, open: null };
  // A backup waits for three missed rounds of replication, and the spread keeps two from promoting themselves at once.
  const replicateTimer = setTimer('replicate', 20);
  const promoteTimer = setTimer('promote', 60, 160);
  const toOthers = (self: NodeId, message: PrimaryBackupMessage) =>
    otherNodes(self, replicas).map((to) => send(to, message));
  const replicate = ({ epoch, log }: PrimaryBackupDurable, self: NodeId) => [
    ...toOthers(self, { kind: 'replicate', epoch, log }),
    replicateTimer,
  ];

  /** Acknowledges the writes that have as many copies as the mode requires. */
  const acknowledge = (durable: PrimaryBackupDurable, volatile: PrimaryBackupVolatile): Reaction => {
    const isCopied = (operation: OperationId): boolean => {
      const index = durable.log.findIndex((entry) => entry.operation === operation);
      return volatile.copied.filter((length) => length > index).length + 1 >= copiesWanted;
    };
    const done = volatile.unanswered.filter(({ operation }) => isCopied(operation));
    return {
      durable,
      volatile: { ...volatile, unanswered: volatile.unanswered.filter((write) => !done.includes(write)) },
      effects: done.map(({ client, operation }) => send(client, { kind: 'written', operation })),
    };
  };
  const lead = (epoch: number, log: readonly LoggedWrite[], self: NodeId): Reaction => {
    const durable = { logEpoch: epoch, log, epoch, isPrimary: true };
    return {
      durable,
      volatile: { ...idle, copied: Array.from({ length: replicas }, () => 0) },
      effects: [clearTimer('promote'), ...replicate(durable, self)],
    };
  };
  const promote = (durable: PrimaryBackupDurable, self: NodeId): Reaction => {
    let epoch = durable.epoch + 1;
    while (epoch % replicas !== self) epoch++;
    if (promotesAlone) return lead(epoch, durable.log, self);
    const { logEpoch, log } = durable;
    return {
      durable: { ...durable, epoch },
      volatile: { ...idle, shown: [{ from: self, logEpoch, log }] },
      effects: [...toOthers(self, { kind: 'propose', epoch }), promoteTimer],
    };
  };
  const askAt = ({ durable, volatile }: Node, open: LoggedWrite & { readonly to: NodeId }): Reaction => ({
    durable,
    volatile: { ...volatile, open },
    effects: [
      send(open.to, { kind: 'write', operation: open.operation, value: open.value }),
      setTimer('retry', 50, 70),
    ],
  });

  const onTimer = (node: Node, timer: string): Reaction => {
    const { durable, volatile, self } = node;
    if (timer === 'promote') return promote(durable, self);
    if (timer === 'replicate') return { durable, volatile, effects: durable.isPrimary ? replicate(durable, self) : [] };
    if (volatile.open === null) return unchanged(node);
    return askAt(node, { ...volatile.open, to: (volatile.open.to + 1) % replicas });
  };

  const onWrite = (node: Node, { operation, value }: MessageOf<'write'>, client: NodeId): Reaction => {
    const { durable, volatile, self } = node;
    if (!durable.isPrimary) return unchanged(node);
    const isKnown = durable.log.some((entry) => entry.operation === operation);
    const longer = isKnown ? durable : { ...durable, log: [...durable.log, { operation, value }] };
    const unanswered = [...volatile.unanswered.filter((write) => write.operation !== operation), { client, operation }];
    const reaction = acknowledge(longer, { ...volatile, unanswered });
    return { ...reaction, effects: [...reaction.effects, ...replicate(longer, self)] };
  };

  const onReplicate = (node: Node, { epoch, log }: MessageOf<'replicate'>, from: NodeId): Reaction => {
    const { durable } = node;
    if (epoch < durable.epoch && (durable.isPrimary || broken !== 'oldPrimaryIsHeeded')) return unchanged(node);
    const isNewer = epoch !== durable.logEpoch || log.length >= durable.log.length;
    return {
      durable: {
        logEpoch: epoch,
        log: isNewer ? log : durable.log,
        epoch: Math.max(epoch, durable.epoch),
        isPrimary: false,
      },
      volatile: idle,
      effects: [send(from, { kind: 'replicated', epoch, length: log.length }), clearTimer('replicate'), promoteTimer],
    };
  };

  const onReplicated = (node: Node, { epoch, length }: MessageOf<'replicated'>, from: NodeId): Reaction => {
    const { durable, volatile } = node;
    if (!durable.isPrimary || epoch !== durable.epoch) return unchanged(node);
    const copied = volatile.copied.with(from, Math.max(length, volatile.copied[from] ?? 0));
    return acknowledge(durable, { ...volatile, copied });
  };

  const onPropose = (node: Node, { epoch }: MessageOf<'propose'>, from: NodeId): Reaction => {
    const { durable } = node;
    if (epoch <= durable.epoch) return unchanged(node);
    const { logEpoch, log } = durable;
    return {
      durable: { ...durable, epoch, isPrimary: false },
      volatile: idle,
      effects: [send(from, { kind: 'promise', epoch, logEpoch, log }), clearTimer('replicate'), promoteTimer],
    };
  };

  const onPromise = (node: Node, { epoch, logEpoch, log }: MessageOf<'promise'>, from: NodeId): Reaction => {
    const { durable, volatile, self } = node;
    if (volatile.shown === null || epoch !== durable.epoch) return unchanged(node);
    const shown = [...volatile.shown.filter((copy) => copy.from !== from), { from, logEpoch, log }].sort(
      (one, other) => one.from - other.from,
    );
    if (shown.length < majority) return { durable, volatile: { ...volatile, shown }, effects: [] };
    const keepsItsLog = broken === 'newestLogIsNotTaken' || !takesNewestLog;
    return lead(epoch, keepsItsLog ? durable.log : newestLog(shown), self);
  };

  return {
    name: 'Primary and backups',
    newDisk: (self) => ({ logEpoch: 0, log: [], epoch: 0, isPrimary: self === 0 }),
    boot: ({ isPrimary }, { self }) => {
      if (self >= replicas) return { volatile: idle, effects: [] };
      return isPrimary
        ? { volatile: { ...idle, copied: Array.from({ length: replicas }, () => 0) }, effects: [replicateTimer] }
        : { volatile: idle, effects: [promoteTimer] };
    },
    step: (durable, volatile, event, { self }) => {
      const node = { durable, volatile, self };
      if (event.kind === 'request') return askAt(node, { operation: event.operation, value: event.request, to: 0 });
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

const unchanged = ({ durable, volatile }: Node): Reaction => ({ durable, volatile, effects: [] });

function onWritten(node: Node, { operation }: MessageOf<'written'>): Reaction {
  const { durable, volatile } = node;
  if (volatile.open?.operation !== operation) return unchanged(node);
  return {
    durable,
    volatile: { ...volatile, open: null },
    effects: [clearTimer('retry'), respond(operation, 'written')],
  };
}

/** The log with the latest epoch, and of those the longest. */
const newestLog = (copies: readonly ReplicaLog[]): readonly LoggedWrite[] =>
  copies.reduce((best, copy) =>
    copy.logEpoch > best.logEpoch || (copy.logEpoch === best.logEpoch && copy.log.length > best.log.length)
      ? copy
      : best,
  ).log;
