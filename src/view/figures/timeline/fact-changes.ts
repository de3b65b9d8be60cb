/** Compares the deciding facts of one machine before and after a move. */
import type { BoardNode } from '#simulation/simulator/board.ts';
import { isEmptyFact, isRoleFact, type DecidingFact } from './deciding-facts.ts';

export interface NodeFactsSnapshot {
  readonly machine: BoardNode;
  readonly facts: readonly DecidingFact[];
}

export const UNCHANGED_SUFFIX = ', as before';

/** The facts that have become true, followed by the unchanged ones that the move calls for. */
export function findNewFacts(before: NodeFactsSnapshot, after: NodeFactsSnapshot): readonly DecidingFact[] {
  const changed = without(after.facts, before.facts);
  const repeated = without(after.facts, changed).filter(({ isCalledFor }) => isCalledFor);
  return [
    ...new Map(changed.map((fact) => [fact.label, fact])).values(),
    ...repeated.map((fact) => ({ ...fact, label: fact.label + UNCHANGED_SUFFIX })),
  ];
}

/** The labels for what a crash has erased. They leave out the role, because the crash itself shows that it has ended. */
export const describeErasedFacts = (before: NodeFactsSnapshot, after: NodeFactsSnapshot): readonly string[] =>
  endedFacts(before, after).flatMap((fact) => (isRoleFact(fact) ? [] : `forgets “${fact.label}”`));

/**
 * The labels for what has stopped being true without a crash. A reader takes the last facts on a lane for the current
 * ones, so a fact needs a label unless a new fact replaces it. Losing the crown always needs one.
 */
export function describeLapsedFacts(before: NodeFactsSnapshot, after: NodeFactsSnapshot): readonly string[] {
  const { isClient, summary } = after.machine;
  if (before.machine.summary.isInCharge && !summary.isInCharge) {
    return [isClient ? 'stops using its lock' : 'steps down'];
  }
  if (without(after.facts, before.facts).length > 0) return [];
  return endedFacts(before, after).flatMap((fact) =>
    isOccurrence(fact, after.machine) ? [] : `no longer true: “${fact.label}”`,
  );
}

/** A clock reaching a deadline and the result of a client's request are things that happened, so they stay true. */
const isOccurrence = (fact: DecidingFact, { isClient = false }: BoardNode): boolean =>
  fact.tags.some(({ kind }) => kind === 'clock') || (isClient && isRoleFact(fact));

const endedFacts = (before: NodeFactsSnapshot, after: NodeFactsSnapshot): readonly DecidingFact[] =>
  without(before.facts, after.facts).filter((fact) => !isEmptyFact(fact));

const without = (facts: readonly DecidingFact[], others: readonly DecidingFact[]): readonly DecidingFact[] =>
  facts.filter(({ label }) => others.every((other) => other.label !== label));
