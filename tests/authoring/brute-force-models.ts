/**
 * Decides whether a consistency model allows a history, by trying every order, so histories must be small. In the
 * models that are weaker than sequential consistency, each client has its own order of all writes and its own reads
 * (Steinke & Nutt 2004), and what the model promises restricts these orders.
 */
import { linearizable } from '#simulation/simulator/checkers/linearizable.ts';
import type { RecordedEvent } from '#simulation/simulator/checkers/history.ts';
import type { SequentialSpec } from '#simulation/simulator/checkers/specs.ts';
import type { HistoryOperation } from '#content/reference/models.ts';

/** One read or write of one register. An operation of a transaction may have several of them. */
export interface RegisterAccess {
  readonly operation: number;
  readonly client: string;
  readonly transaction: string;
  readonly kind: 'read' | 'write';
  readonly register: string;
  readonly value: number;
  readonly from: number;
  readonly until: number;
}

type Before = (one: RegisterAccess, other: RegisterAccess) => boolean;

export function parseRegisterAccesses(operations: readonly HistoryOperation[]): readonly RegisterAccess[] {
  return operations.flatMap(({ client, transaction, op, from, until }, operation) =>
    op.split(', ').map((words) => {
      const [, kind, register, value] = /^(read|write) ([a-z])(?: =|:) (\d+)$/.exec(words) ?? [];
      if ((kind !== 'read' && kind !== 'write') || register === undefined) throw new Error(`What is “${words}”?`);
      const own = transaction ?? `operation ${operation}`;
      return { operation, client, transaction: own, kind, register, value: Number(value), from, until } as const;
    }),
  );
}

const allowed: Readonly<Record<string, (parts: readonly RegisterAccess[]) => boolean>> = {
  'strict-serializable': (parts) => isSerializable(parts, true),
  serializable: (parts) => isSerializable(parts, false),
  linearizable: isLinearizable,
  sequential: (parts) => hasOrder(parts, ownOrder(parts)),
  causal: (parts) => eachSees(parts, causes(parts)),
  pram: (parts) => eachSees(parts, ownOrder(parts)),
  'writes-follow-reads': (parts) => {
    const own = ownOrder(parts);
    const follows: Before = (one, other) =>
      other.kind === 'write' && parts.some((read) => isReadFrom(one, read) && own(read, other));
    return eachSees(parts, follows);
  },
  'monotonic-reads': (parts) => eachSees(parts, between(parts, 'read', 'read')),
  'monotonic-writes': (parts) => eachSees(parts, between(parts, 'write', 'write')),
  'read-your-writes': (parts) => eachSees(parts, between(parts, 'write', 'read')),
  // Eventual consistency promises how a system will end up, and a finite history never gets there.
  eventual: () => true,
};

export const checkedModels: ReadonlySet<string> = new Set(Object.keys(allowed));
export const isForbiddenByModel = (model: string, parts: readonly RegisterAccess[]): boolean =>
  allowed[model]?.(parts) === false;

const ownOrder =
  (parts: readonly RegisterAccess[]): Before =>
  (one, other) =>
    one.client === other.client && parts.indexOf(one) < parts.indexOf(other);

const between = (
  parts: readonly RegisterAccess[],
  first: RegisterAccess['kind'],
  second: RegisterAccess['kind'],
): Before => {
  const own = ownOrder(parts);
  return (one, other) => one.kind === first && other.kind === second && own(one, other);
};

/** In these histories, no register is given the same value twice. */
const isReadFrom: Before = (write, read) =>
  write.kind === 'write' && read.kind === 'read' && write.register === read.register && write.value === read.value;

/** Causal order: the client's own order, the write that each read returned, and whatever follows from the two. */
function causes(parts: readonly RegisterAccess[]): Before {
  const own = ownOrder(parts);
  const after = new Map(parts.map((one) => [one, parts.filter((other) => own(one, other) || isReadFrom(one, other))]));
  const reaches = (one: RegisterAccess, other: RegisterAccess, seen: Set<RegisterAccess>): boolean =>
    (after.get(one) ?? []).some((next) => {
      if (next === other) return true;
      return !seen.has(next) && reaches(next, other, seen.add(next));
    });
  return (one, other) => reaches(one, other, new Set());
}

const eachSees = (parts: readonly RegisterAccess[], before: Before): boolean =>
  [...new Set(parts.map(({ client }) => client))].every((client) =>
    hasOrder(
      parts.filter((part) => part.kind === 'write' || part.client === client),
      before,
    ),
  );

type Registers = Readonly<Record<string, number>>;

/**
 * Whether a single copy could have given these answers, one operation at a time, in some order that respects `before`.
 */
function hasOrder(rest: readonly RegisterAccess[], before: Before, registers: Registers = {}): boolean {
  if (rest.length === 0) return true;
  return rest.some((part) => {
    const after = answered(part, registers);
    if (after === undefined || rest.some((other) => other !== part && before(other, part))) return false;
    return hasOrder(
      rest.filter((other) => other !== part),
      before,
      after,
    );
  });
}

function answered({ kind, register, value }: RegisterAccess, registers: Registers): Registers | undefined {
  if (kind === 'write') return { ...registers, [register]: value };
  return (registers[register] ?? 0) === value ? registers : undefined;
}

function isSerializable(parts: readonly RegisterAccess[], keepsRealTime: boolean): boolean {
  const names = [...new Set(parts.map(({ transaction }) => transaction))];
  const partsOfOne = (name: string) => parts.filter(({ transaction }) => transaction === name);
  const endsBefore = (one: string, other: string) =>
    Math.max(...partsOfOne(one).map(({ until }) => until)) < Math.min(...partsOfOne(other).map(({ from }) => from));
  const go = (rest: readonly string[], registers: Registers): boolean =>
    rest.length === 0 ||
    rest.some((name) => {
      if (keepsRealTime && rest.some((other) => other !== name && endsBefore(other, name))) return false;
      const after = partsOfOne(name).reduce<Registers | undefined>(
        (state, part) => state && answered(part, state),
        registers,
      );
      return (
        after !== undefined &&
        go(
          rest.filter((other) => other !== name),
          after,
        )
      );
    });
  return go(names, {});
}

type RegisterOp = Pick<RegisterAccess, 'kind' | 'register' | 'value'>;

const register: SequentialSpec<number, RegisterOp> = {
  init: 0,
  step: (state, { kind, value }) => (kind === 'write' ? value : state === value ? state : undefined),
};

/**
 * Uses the simulator's own checker for each register, because a history is linearizable if that of each object is
 * (Herlihy and Wing 1990, §3.3). The checker treats the parts of one operation as concurrent.
 */
function isLinearizable(parts: readonly RegisterAccess[]): boolean {
  const names = new Set(parts.map((part) => part.register));
  return [...names].every((name) => {
    const ends = parts
      .filter((part) => part.register === name)
      .flatMap((op, process) => [
        { at: op.from, event: { process, kind: 'invoke', op } as const },
        { at: op.until + 0.5, event: { process, kind: 'ok', op } as const },
      ]);
    const log: readonly RecordedEvent<RegisterOp>[] = ends
      .toSorted((one, other) => one.at - other.at)
      .map(({ event }) => event);
    return linearizable(register, log).kind === 'linearizable';
  });
}
