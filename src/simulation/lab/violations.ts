/** Whether a run keeps what its protocol promises, asked world by world; and the words and the picture of what broke. */
import {
  describeRegisterOperation,
  toRegisterEvents,
  type RegisterProtocol,
} from '#simulation/protocols/kit/families/register-history.ts';
import { brokenInvariant, type Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { linearizable } from '#simulation/simulator/checkers/linearizable.ts';
import type { RecordedOperation } from '#simulation/simulator/checkers/history.ts';
import { register, type RegisterOp } from '#simulation/simulator/checkers/specs.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';

type AnyWorld = World<AnyProtocol>;

/** What was broken: when, by what name, and why. */
export interface LabViolation {
  readonly at: number;
  /** How many moves had been made. */
  readonly step: number;
  readonly invariant: string;
  readonly why: string;
  readonly history: HistoryViolation | null;
}

/** The histories that registers' clients see are drawn: the longest part that has an order, and what has no place in it. */
export interface HistoryViolation {
  /** In the order of their invocations. */
  readonly operations: readonly RecordedOperation<RegisterOp>[];
  /** The position of each operation in an order of the longest part that has one, from 1. */
  readonly order: ReadonlyMap<RecordedOperation<RegisterOp>, number>;
  readonly cannotPlace: RecordedOperation<RegisterOp>;
  readonly explanation: string;
}

/** The invariant that is broken by a history that has no order. */
const OF_HISTORY = 'Linearizability';

export function findLabViolation(
  invariants: readonly Invariant<AnyWorld>[],
  world: AnyWorld,
  at: number,
  step: number,
): LabViolation | null {
  const broken = brokenInvariant(invariants, world);
  if (broken === null) return null;
  const history = broken.invariant === OF_HISTORY ? historyViolation(world) : null;
  return { ...broken, at, step, history };
}

function historyViolation(world: AnyWorld): HistoryViolation | null {
  const result = linearizable(register, toRegisterEvents(world as World<RegisterProtocol>));
  if (result.kind !== 'violation') return null;
  const { operations, prefix, cannotPlace, state } = result;
  return {
    operations,
    order: new Map(prefix.map((operation, index) => [operation, index + 1])),
    cannotPlace,
    explanation: `${sequence(prefix)} It would then hold ${state ?? 'nothing'}, and no other order explains ${describeRegisterOperation(cannotPlace)} either.`,
  };
}

const sequence = (prefix: readonly RecordedOperation<RegisterOp>[]): string =>
  prefix.length === 0
    ? 'A single copy wouldn’t have done anything yet.'
    : `A single copy could have served these in order: ${prefix.map(describeRegisterOperation).join(', then ')}.`;
