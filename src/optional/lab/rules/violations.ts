/** Checks a world against the protocol's invariants, and builds the text and diagram data that explain a violation. */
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

/** Describes which invariant was violated, when and why. */
export interface LabViolation {
  readonly at: number;
  /** How many moves had been made by then, not counting clock ticks. */
  readonly step: number;
  readonly invariant: string;
  readonly why: string;
  /** Only set for a violation of linearizability. */
  readonly history: HistoryViolation | null;
}

/**
 * The data for drawing a register's non-linearizable history: the longest prefix of operations that can be linearized,
 * and the operation that doesn't fit.
 */
export interface HistoryViolation {
  /** In order of invocation. */
  readonly operations: readonly RecordedOperation<RegisterOp>[];
  /** Each operation's position in the longest linearizable prefix, counting from 1. */
  readonly order: ReadonlyMap<RecordedOperation<RegisterOp>, number>;
  /** The operation that doesn't fit after that prefix. */
  readonly cannotPlace: RecordedOperation<RegisterOp>;
  readonly explanation: string;
}

/** The invariant that a non-linearizable history violates. */
const LINEARIZABILITY_INVARIANT = 'Linearizability';

export function findLabViolation(
  invariants: readonly Invariant<AnyWorld>[],
  world: AnyWorld,
  at: number,
  step: number,
): LabViolation | null {
  const violation = brokenInvariant(invariants, world);
  if (violation === null) return null;
  const history = violation.invariant === LINEARIZABILITY_INVARIANT ? findHistoryViolation(world) : null;
  return { ...violation, at, step, history };
}

function findHistoryViolation(world: AnyWorld): HistoryViolation | null {
  const result = linearizable(register, toRegisterEvents(world as World<RegisterProtocol>));
  if (result.kind !== 'violation') return null;
  const { operations, prefix, cannotPlace, state } = result;
  return {
    operations,
    order: new Map(prefix.map((operation, index) => [operation, index + 1])),
    cannotPlace,
    explanation: `${describePrefix(prefix)} It would then hold ${state ?? 'nothing'}, and no other order explains ${describeRegisterOperation(cannotPlace)} either.`,
  };
}

const describePrefix = (prefix: readonly RecordedOperation<RegisterOp>[]): string =>
  prefix.length === 0
    ? 'A single copy wouldn’t have done anything yet.'
    : `A single copy could have served these in order: ${prefix.map(describeRegisterOperation).join(', then ')}.`;
