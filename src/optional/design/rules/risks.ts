/**
 * Ranks a configuration's answers. An answer says how a harm, such as a lost write, can happen. It holds findings,
 * which are runs that end in that harm: `servers` has no lost zone, and `zone` has one.
 *
 * The ranking never says which risks are acceptable, because only the user knows their target.
 */
import type { DesignAnswer, Finding, FindingId } from './answers.ts';
import { MAX_SEARCH_FAULTS } from './faults.ts';
import { severities, type DesignQuestion } from './model.ts';

/**
 * Returns whichever of `servers` and `zone` needs fewer faults, counting a lost zone as one, or `null` if the answer
 * has neither. A tie goes to `servers`.
 */
export const getEasiestFinding = ({ servers, zone }: DesignAnswer): Finding | null =>
  countFindingFaults(zone) < countFindingFaults(servers) ? zone : servers;

/** A `null` finding means that the search found no harmful run, so it counts as one more than the search limit. */
export const countFindingFaults = (finding: Finding | null): number => finding?.faults.length ?? MAX_SEARCH_FAULTS + 1;

/**
 * Whether a risk is unlikely: data loss that needs at least three faults, or any other harm that needs at least two.
 */
export const isRemoteRisk = ({ severity }: DesignQuestion, finding: Finding | null): boolean =>
  countFindingFaults(finding) > (severity === 'loss' ? 2 : 1);

/**
 * Sorts by severity: permanent loss, then outages, then temporary effects. Within a severity, answers that need fewer
 * faults come first, then those that need fewer without a lost zone. Remaining ties keep their order.
 */
export const rankAnswers = (answers: readonly DesignAnswer[]): readonly DesignAnswer[] =>
  answers.toSorted(
    (a, b) =>
      severities.indexOf(a.question.severity) - severities.indexOf(b.question.severity) ||
      countFindingFaults(getEasiestFinding(a)) - countFindingFaults(getEasiestFinding(b)) ||
      countFindingFaults(a.servers) - countFindingFaults(b.servers),
  );

/** Lists the IDs of the answers' `servers` and `zone` findings, in the order of `rankAnswers`. */
export const listFindingIds = (answers: readonly DesignAnswer[]): readonly FindingId[] =>
  rankAnswers(answers).flatMap((answer) =>
    (['servers', 'zone'] as const)
      .filter((scope) => answer[scope] !== null)
      .map((scope) => ({ question: answer.question.id, scope })),
  );
