/**
 * Decides whether a consistency model allows a history by trying every order, so histories must be small. In models
 * weaker than sequential consistency, each client has its own order of all writes and its own reads (Steinke & Nutt
 * 2004), and the model's guarantees constrain those orders.
 */
import { linearizable } from '#simulation/simulator/checkers/linearizable.ts';
import type { RecordedEvent } from '#simulation/simulator/checkers/history.ts';
import type { SequentialSpec } from '#simulation/simulator/checkers/specs.ts';
import type { HistoryOperation } from '#content/reference/models.ts';

/** A single read or write of one register. One operation in a transaction may contain several accesses. */
export interface RegisterAccess {
  /** The index of the history operation that contains this access. */
  readonly operation: number;
  readonly client: string;
  readonly transaction: string;
  readonly kind: 'read' | 'write';
  readonly register: string;
  readonly value: number;
  /** The operation's start time. `until` is its end time. */
  readonly from: number;
  readonly until: number;
}

/** An ordering constraint, which returns true if `a` must come before `b`. */
type Precedence = (a: RegisterAccess, b: RegisterAccess) => boolean;

/** Parses operations such as `write x = 1` and `read x: 0`. A standalone operation counts as its own transaction. */
export function parseRegisterAccesses(operations: readonly HistoryOperation[]): readonly RegisterAccess[] {
  return operations.flatMap(({ client, transaction, op, from, until }, operation) =>
    op.split(', ').map((accessText) => {
      const [, kind, register, value] = /^(read|write) ([a-z])(?: =|:) (\d+)$/.exec(accessText) ?? [];
      if ((kind !== 'read' && kind !== 'write') || register === undefined) throw new Error(`What is “${accessText}”?`);
      const transactionName = transaction ?? `operation ${operation}`;
      return {
        operation,
        client,
        transaction: transactionName,
        kind,
        register,
        value: Number(value),
        from,
        until,
      } as const;
    }),
  );
}

/** For each consistency model, a function that returns true if the model allows the history. */
const checkersByModel: Readonly<Record<string, (accesses: readonly RegisterAccess[]) => boolean>> = {
  'strict-serializable': (accesses) => isSerializable(accesses, true),
  serializable: (accesses) => isSerializable(accesses, false),
  linearizable: isLinearizable,
  sequential: (accesses) => hasValidOrder(accesses, buildProgramOrder(accesses)),
  causal: (accesses) => hasOrderForEveryClient(accesses, buildCausalOrder(accesses)),
  pram: (accesses) => hasOrderForEveryClient(accesses, buildProgramOrder(accesses)),
  'writes-follow-reads': (accesses) => {
    const isProgramOrder = buildProgramOrder(accesses);
    const precedes: Precedence = (a, b) =>
      b.kind === 'write' && accesses.some((read) => isReadFrom(a, read) && isProgramOrder(read, b));
    return hasOrderForEveryClient(accesses, precedes);
  },
  'monotonic-reads': (accesses) => hasOrderForEveryClient(accesses, buildProgramOrderBetween(accesses, 'read', 'read')),
  'monotonic-writes': (accesses) =>
    hasOrderForEveryClient(accesses, buildProgramOrderBetween(accesses, 'write', 'write')),
  'read-your-writes': (accesses) =>
    hasOrderForEveryClient(accesses, buildProgramOrderBetween(accesses, 'write', 'read')),
  // Eventual consistency only guarantees the state that a system converges to, so no finite history violates it.
  eventual: () => true,
};

export const checkedModels: ReadonlySet<string> = new Set(Object.keys(checkersByModel));
/** Returns false for a model that has no checker, so compare with `checkedModels` first. */
export const isForbiddenByModel = (model: string, accesses: readonly RegisterAccess[]): boolean =>
  checkersByModel[model]?.(accesses) === false;

/** Program order is the order in which each client issued its own accesses. */
const buildProgramOrder =
  (accesses: readonly RegisterAccess[]): Precedence =>
  (a, b) =>
    a.client === b.client && accesses.indexOf(a) < accesses.indexOf(b);

/** Program order, restricted to pairs of accesses of the given kinds. */
const buildProgramOrderBetween = (
  accesses: readonly RegisterAccess[],
  firstKind: RegisterAccess['kind'],
  secondKind: RegisterAccess['kind'],
): Precedence => {
  const isProgramOrder = buildProgramOrder(accesses);
  return (a, b) => a.kind === firstKind && b.kind === secondKind && isProgramOrder(a, b);
};

/** Comparing values is enough, because these histories never write the same value to a register twice. */
const isReadFrom: Precedence = (write, read) =>
  write.kind === 'write' && read.kind === 'read' && write.register === read.register && write.value === read.value;

/** Causal order is the transitive closure of program order and the reads-from relation. */
function buildCausalOrder(accesses: readonly RegisterAccess[]): Precedence {
  const isProgramOrder = buildProgramOrder(accesses);
  const successors = new Map(
    accesses.map((a) => [a, accesses.filter((b) => isProgramOrder(a, b) || isReadFrom(a, b))]),
  );
  const canReach = (start: RegisterAccess, target: RegisterAccess, visited: Set<RegisterAccess>): boolean =>
    (successors.get(start) ?? []).some((next) => {
      if (next === target) return true;
      return !visited.has(next) && canReach(next, target, visited.add(next));
    });
  return (a, b) => canReach(a, b, new Set());
}

/** Whether each client has a valid order of all writes and its own reads that respects `precedes`. */
const hasOrderForEveryClient = (accesses: readonly RegisterAccess[], precedes: Precedence): boolean =>
  [...new Set(accesses.map(({ client }) => client))].every((client) =>
    hasValidOrder(
      accesses.filter((access) => access.kind === 'write' || access.client === client),
      precedes,
    ),
  );

type RegisterValues = Readonly<Record<string, number>>;

/**
 * Whether a single replica could have returned these results by running the accesses one at a time, in some order that
 * respects `precedes`.
 */
function hasValidOrder(
  remaining: readonly RegisterAccess[],
  precedes: Precedence,
  registers: RegisterValues = {},
): boolean {
  if (remaining.length === 0) return true;
  return remaining.some((access) => {
    const nextRegisters = applyAccess(access, registers);
    if (
      nextRegisters === undefined ||
      remaining.some((otherAccess) => otherAccess !== access && precedes(otherAccess, access))
    ) {
      return false;
    }
    return hasValidOrder(
      remaining.filter((otherAccess) => otherAccess !== access),
      precedes,
      nextRegisters,
    );
  });
}

/** Returns the registers after the access, or `undefined` if it's a read of the wrong value. Registers start at 0. */
function applyAccess({ kind, register, value }: RegisterAccess, registers: RegisterValues): RegisterValues | undefined {
  if (kind === 'write') return { ...registers, [register]: value };
  return (registers[register] ?? 0) === value ? registers : undefined;
}

/**
 * Whether a single replica could have returned these results by running whole transactions one at a time. With
 * `mustRespectRealTime` (strict serialisability), a transaction that ends before another starts must also run first.
 */
function isSerializable(accesses: readonly RegisterAccess[], mustRespectRealTime: boolean): boolean {
  const transactionNames = [...new Set(accesses.map(({ transaction }) => transaction))];
  const getTransactionAccesses = (name: string) => accesses.filter(({ transaction }) => transaction === name);
  const endsBefore = (a: string, b: string) =>
    Math.max(...getTransactionAccesses(a).map(({ until }) => until)) <
    Math.min(...getTransactionAccesses(b).map(({ from }) => from));
  const canSerialise = (remaining: readonly string[], registers: RegisterValues): boolean =>
    remaining.length === 0 ||
    remaining.some((name) => {
      if (mustRespectRealTime && remaining.some((otherName) => otherName !== name && endsBefore(otherName, name))) {
        return false;
      }
      const nextRegisters = getTransactionAccesses(name).reduce<RegisterValues | undefined>(
        (state, access) => state && applyAccess(access, state),
        registers,
      );
      return (
        nextRegisters !== undefined &&
        canSerialise(
          remaining.filter((otherName) => otherName !== name),
          nextRegisters,
        )
      );
    });
  return canSerialise(transactionNames, {});
}

type RegisterOp = Pick<RegisterAccess, 'kind' | 'register' | 'value'>;

/** A register's sequential behaviour. `step` returns the next value, or `undefined` for a read of the wrong value. */
const registerSpec: SequentialSpec<number, RegisterOp> = {
  init: 0,
  step: (state, { kind, value }) => (kind === 'write' ? value : state === value ? state : undefined),
};

/**
 * Runs the simulator's checker on each register separately, because a history is linearizable if each object's history
 * is (Herlihy and Wing 1990, §3.3). The checker treats the accesses within one operation as concurrent.
 */
function isLinearizable(accesses: readonly RegisterAccess[]): boolean {
  const registerNames = new Set(accesses.map((access) => access.register));
  return [...registerNames].every((name) => {
    const timedEvents = accesses
      .filter((access) => access.register === name)
      .flatMap((op, process) => [
        { at: op.from, event: { process, kind: 'invoke', op } as const },
        // Adding 0.5 makes an operation concurrent with one that starts at the moment it ends.
        { at: op.until + 0.5, event: { process, kind: 'ok', op } as const },
      ]);
    const log: readonly RecordedEvent<RegisterOp>[] = timedEvents
      .toSorted((a, b) => a.at - b.at)
      .map(({ event }) => event);
    return linearizable(registerSpec, log).kind === 'linearizable';
  });
}
