/**
 * Ranks a configuration's answers. It never says which risks are acceptable, because only the user knows their target.
 */
import type { DesignAnswer, Finding, FindingId } from './answers.ts';
import { MAX_SEARCH_FAULTS } from './faults.ts';
import { severities, type DesignQuestion } from './model.ts';

/**
 * Returns the finding with the fewest faults, counting a lost zone as one. A tie goes to the one without a lost zone.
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
 * Sorts by severity: permanent loss, then outages, then temporary effects. Within each severity, answers that need the
 * fewest faults come first, and ties keep the model's order.
 */
export const rankAnswers = (answers: readonly DesignAnswer[]): readonly DesignAnswer[] =>
  answers.toSorted(
    (a, b) =>
      severities.indexOf(a.question.severity) - severities.indexOf(b.question.severity) ||
      countFindingFaults(getEasiestFinding(a)) - countFindingFaults(getEasiestFinding(b)) ||
      countFindingFaults(a.servers) - countFindingFaults(b.servers),
  );

/** Lists all of the search's findings, worst first. */
export const listFindingIds = (answers: readonly DesignAnswer[]): readonly FindingId[] =>
  rankAnswers(answers).flatMap((answer) =>
    (['servers', 'zone'] as const)
      .filter((scope) => answer[scope] !== null)
      .map((scope) => ({ question: answer.question.id, scope })),
  );
