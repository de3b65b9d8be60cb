/** Ranks the answers of a set-up. It never says which risk is acceptable, because only the reader knows the target. */
import type { DesignAnswer, Finding, FindingId } from './answers.ts';
import { MAX_SEARCH_FAULTS } from './faults.ts';
import { severities, type DesignQuestion } from './model.ts';

/** The run with the fewest faults, in which a lost zone counts as one. On a tie, the one without a lost zone. */
export const getEasiestFinding = ({ servers, zone }: DesignAnswer): Finding | null =>
  countFindingFaults(zone) < countFindingFaults(servers) ? zone : servers;

/** One more than the limit of the search if there is no such run. */
export const countFindingFaults = (finding: Finding | null): number => finding?.faults.length ?? MAX_SEARCH_FAULTS + 1;

/** Whether a finding is a loss that takes three faults, or any other harm that takes two. */
export const isRemoteRisk = ({ severity }: DesignQuestion, finding: Finding | null): boolean =>
  countFindingFaults(finding) > (severity === 'loss' ? 2 : 1);

/** Permanent loss, then outages, then passing effects. Within each, the fewest faults come first, and then the model's order. */
export const rankAnswers = (answers: readonly DesignAnswer[]): readonly DesignAnswer[] =>
  answers.toSorted(
    (one, other) =>
      severities.indexOf(one.question.severity) - severities.indexOf(other.question.severity) ||
      countFindingFaults(getEasiestFinding(one)) - countFindingFaults(getEasiestFinding(other)) ||
      countFindingFaults(one.servers) - countFindingFaults(other.servers),
  );

/** Everything that the search has found, the worst first. */
export const listFindingIds = (answers: readonly DesignAnswer[]): readonly FindingId[] =>
  rankAnswers(answers).flatMap((answer) =>
    (['servers', 'zone'] as const)
      .filter((scope) => answer[scope] !== null)
      .map((scope) => ({ question: answer.question.id, scope })),
  );
