/** Compares the deciding facts of one machine before and after a move. */
import type { BoardNode } from '#simulation/simulator/board.ts';
import { isEmptyFact, isRoleFact, type DecidingFact } from './deciding-facts.ts';

export interface NodeFactsSnapshot {
  readonly machine: BoardNode;
  readonly facts: readonly DecidingFact[];
}

export const UNCHANGED_SUFFIX = ', as before';

/** Returns the facts that have become true, followed by the unchanged facts that the move should repeat. */
export function findNewFacts(before: NodeFactsSnapshot, after: NodeFactsSnapshot): readonly DecidingFact[] {
  const changedFacts = subtractFacts(after.facts, before.facts);
  const repeatedFacts = subtractFacts(after.facts, changedFacts).filter(({ shouldRepeat }) => shouldRepeat);
  return [
    ...new Map(changedFacts.map((fact) => [fact.label, fact])).values(),
    ...repeatedFacts.map((fact) => ({ ...fact, label: fact.label + UNCHANGED_SUFFIX })),
  ];
}

/**
 * Returns labels for the facts that a crash erased. The role is left out, because the crash already shows it has ended.
 */
export const describeErasedFacts = (before: NodeFactsSnapshot, after: NodeFactsSnapshot): readonly string[] =>
  findEndedFacts(before, after).flatMap((fact) => (isRoleFact(fact) ? [] : `forgets “${fact.label}”`));

/**
 * Returns labels for the facts that stopped being true without a crash. Readers assume that the last facts on a lane
 * are still current, so ended facts need labels unless the move also adds a new fact. Losing leadership or a lock
 * always gets a label.
 */
export function describeLapsedFacts(before: NodeFactsSnapshot, after: NodeFactsSnapshot): readonly string[] {
  const { isClient, summary } = after.machine;
  if (before.machine.summary.isInCharge && !summary.isInCharge) {
    return [isClient ? 'stops using its lock' : 'steps down'];
  }
  if (subtractFacts(after.facts, before.facts).length > 0) return [];
  return findEndedFacts(before, after).flatMap((fact) =>
    isPastEvent(fact, after.machine) ? [] : `no longer true: “${fact.label}”`,
  );
}

/** A clock reaching a deadline or a client getting a result is an event, not a state, so it stays true. */
const isPastEvent = (fact: DecidingFact, { isClient = false }: BoardNode): boolean =>
  fact.tags.some(({ kind }) => kind === 'clock') || (isClient && isRoleFact(fact));

const findEndedFacts = (before: NodeFactsSnapshot, after: NodeFactsSnapshot): readonly DecidingFact[] =>
  subtractFacts(before.facts, after.facts).filter((fact) => !isEmptyFact(fact));

const subtractFacts = (
  facts: readonly DecidingFact[],
  factsToRemove: readonly DecidingFact[],
): readonly DecidingFact[] => facts.filter(({ label }) => factsToRemove.every((removed) => removed.label !== label));
