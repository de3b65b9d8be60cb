/**
 * Selects alternatives from the search's report.
 *
 * Each question asks whether a harm, such as a lost write, can happen. The search's answer has up to two main findings,
 * which are runs that cause the harm: one without a lost zone (scope `servers`) and one with (scope `zone`). An
 * alternative is a changed configuration, and its gains are the findings that it makes harder to reach.
 */
import type { Alternative } from '#optional/design/rules/alternatives.ts';
import type { DesignAnswer, FindingId } from '#optional/design/rules/answers.ts';
import { countFindingFaults } from '#optional/design/rules/risks.ts';
import type { DesignReport } from './use-design-report.ts';

/** Selects all of a question's findings, or just one if `scope` is set. */
export type RiskRef = Pick<FindingId, 'question'> & Partial<FindingId>;

export const belongsToRisk = (findingId: FindingId, { question, scope = findingId.scope }: RiskRef): boolean =>
  findingId.question === question && findingId.scope === scope;

/** Lists the alternatives found so far. Those with the same changes are merged, and their gains are combined. */
export function listAllAlternatives({ singles, combinations }: DesignReport): readonly Alternative[] {
  const byChanges = new Map<string, Alternative>();
  for (const alternative of [...(singles ?? []), ...(combinations?.alternatives ?? [])]) {
    const key = alternative.changes.join();
    byChanges.set(key, { ...alternative, gains: [...(byChanges.get(key)?.gains ?? []), ...alternative.gains] });
  }
  return [...byChanges.values()];
}

/** Lists the alternatives that do better against the risk, each with its gains for that risk first. */
export const listAlternativesForRisk = (report: DesignReport, risk: RiskRef): readonly Alternative[] =>
  listAllAlternatives(report).flatMap((alternative) => {
    const riskGains = alternative.gains.filter((gain) => belongsToRisk(gain, risk));
    const otherGains = alternative.gains.filter((gain) => !riskGains.includes(gain));
    return riskGains.length > 0 ? { ...alternative, gains: [...riskGains, ...otherGains] } : [];
  });

/** Identifies the finding that takes the fewest faults. A tie goes to the one without a lost zone. */
export const getEasiestFindingId = ({ question, servers, zone }: DesignAnswer): FindingId => ({
  question: question.id,
  scope: countFindingFaults(zone) < countFindingFaults(servers) ? 'zone' : 'servers',
});

/** Whether the search is still running, so that more alternatives may arrive. */
export const isComparing = ({ combinations, hasFailed }: DesignReport): boolean => !combinations && !hasFailed;

/**
 * Finds the first decisive alternative: one under which the easiest finding takes more faults. An alternative that only
 * removes some of its causes isn't decisive.
 */
export const findDecisiveAlternative = (report: DesignReport, answer: DesignAnswer): Alternative | undefined =>
  listAlternativesForRisk(report, getEasiestFindingId(answer)).find(
    ({ gains: [gain] }) =>
      gain && countFindingFaults(gain.after[gain.scope]) > countFindingFaults(gain.before[gain.scope]),
  );

/**
 * Returns a decisive alternative. If there's none, returns the first one for `risk`, or `undefined` while the search is
 * still running.
 */
export const findPreferredAlternative = (
  report: DesignReport,
  answer: DesignAnswer,
  risk: RiskRef,
): Alternative | undefined =>
  findDecisiveAlternative(report, answer) ??
  (isComparing(report) ? undefined : listAlternativesForRisk(report, risk)[0]);

/**
 * Picks the alternative to show expanded. If the harm has a finding with a lost zone, the first choice is an
 * alternative that includes the preferred one's changes and helps with that finding too. Otherwise, it's the preferred
 * alternative.
 *
 * Returns `undefined` if no alternative helps, or while a later result could still change the choice.
 */
export function findAlternativeToExpand(report: DesignReport, answer: DesignAnswer): Alternative | undefined {
  const preferred =
    findPreferredAlternative(report, answer, getEasiestFindingId(answer)) ??
    findPreferredAlternative(report, answer, { question: answer.question.id });
  if (!preferred || !answer.zone) return preferred;
  const zoneAlternative = listAlternativesForRisk(report, { question: answer.question.id, scope: 'zone' }).find(
    ({ changes }) => preferred.changes.every((id) => changes.includes(id)),
  );
  return zoneAlternative ?? (isComparing(report) ? undefined : preferred);
}
