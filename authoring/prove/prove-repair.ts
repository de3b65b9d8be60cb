/**
 * A repair is a fix that must make a bad outcome (`harm`) impossible, while keeping a `good` one possible. This
 * searches for both outcomes, and checks the stored results.
 */
import type { Condition } from '#content/puzzles/puzzle-system.ts';
import type { Repair, RepairChoice } from '#content/puzzles/puzzle.ts';
import { applyRepairChoice, listRepairChoices } from '#content/puzzles/repair.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { findConditionErrors } from '#simulation/puzzles/game-condition.ts';
import { MAX_PROOF_STATES, pathReachesGoal } from '#simulation/puzzles/prove.ts';
import { markAsFlaw, type ContentIssue, issueAt, issueIf, type Located, locateChild } from '../issue.ts';
import { createGameSync } from '../loaded-protocols.ts';
import { proveRound, type ProvingOptions } from './prove-round.ts';

/** The search results for the harm (`truth`) and for the good outcome (`goodTruth`). */
export type RepairTruths = Pick<RepairChoice, 'truth' | 'goodTruth'>;

/** Searches for the harm and, if that's impossible, for the good outcome. A result is absent if its search gave up. */
export function proveRepairChoice(game: Game, { harm, good }: Repair, options: ProvingOptions): RepairTruths {
  const proveGoal = (goal: Condition) => proveRound(game, { goal, traps: [] }, options).truth;
  const truth = proveGoal(harm.when);
  const goodTruth = truth?.kind === 'impossible' ? proveGoal(good.when) : undefined;
  return { ...(truth && { truth }), ...(goodTruth && { goodTruth }) };
}

/** Reports unknown names, stored runs that no longer reach their outcome, and oversized proofs. It doesn't search. */
export const checkRepairProofs = (located: Located<Repair>): readonly ContentIssue[] =>
  listRepairChoices(located.value).flatMap((choice, index) =>
    checkChoiceProofs(
      locateChild(located, located.value.kit ? `kit.proofs.${choice.id}` : `choices[${index}]`, choice),
      located.value,
    ),
  );

function checkChoiceProofs(located: Located<RepairChoice>, repair: Repair): readonly ContentIssue[] {
  const gameResult = createGameSync(applyRepairChoice(repair, located.value));
  if (!gameResult.ok) return [issueAt(located, `system.${gameResult.error.path}`, gameResult.error.reason)];
  const game = gameResult.value;
  const searches = [
    ['truth', repair.harm.when],
    ['goodTruth', repair.good.when],
  ] as const;
  return searches.flatMap(([key, goal]) => {
    const errors = findConditionErrors(goal, game, game.system.init());
    if (errors.length > 0) return errors.map((reason) => issueAt(located, 'system', reason));
    const truth = located.value[key];
    const isStale = truth?.kind === 'possible' && !pathReachesGoal(game, goal, truth.path);
    const tooLargeReason = `a search of more than ${MAX_PROOF_STATES} states is too long for a phone; allow fewer moves`;
    return [
      ...issueIf(isStale, located, key, 'its path does not lead to the outcome; run npm run prove'),
      ...markAsFlaw(issueIf((truth?.states ?? 0) > MAX_PROOF_STATES, located, key, tooLargeReason)),
    ];
  });
}
