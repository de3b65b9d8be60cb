import type { Alternative } from '#simulation/design/alternatives.ts';
import type { DesignAnswer, FindingId } from '#simulation/design/answers.ts';
import { countFindingFaults } from '#simulation/design/risks.ts';
import type { DesignReport } from './use-design-report.ts';

/** Identifies a question's risk or, if `scope` is set, one of its findings. */
export type RiskRef = Pick<FindingId, 'question'> & Partial<FindingId>;

export const belongsToRisk = (finding: FindingId, { question, scope = finding.scope }: RiskRef): boolean =>
  finding.question === question && finding.scope === scope;

/** The same changes can be found twice, for different findings. They're merged into one alternative with all gains. */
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

export const getEasiestFindingId = ({ question, servers, zone }: DesignAnswer): FindingId => ({
  question: question.id,
  scope: countFindingFaults(zone) < countFindingFaults(servers) ? 'zone' : 'servers',
});

export const isComparing = ({ combinations, hasFailed }: DesignReport): boolean => !combinations && !hasFailed;

/** Finds the first alternative that raises the fault count of the answer's easiest run. */
export const findDecisiveAlternative = (report: DesignReport, answer: DesignAnswer): Alternative | undefined =>
  listAlternativesForRisk(report, getEasiestFindingId(answer)).find(
    ({ gains: [gain] }) =>
      gain && countFindingFaults(gain.after[gain.scope]) > countFindingFaults(gain.before[gain.scope]),
  );

/** Prefers a decisive alternative, so it only falls back to another one for `risk` once the comparison has finished. */
export const findPreferredAlternative = (
  report: DesignReport,
  answer: DesignAnswer,
  risk: RiskRef,
): Alternative | undefined =>
  findDecisiveAlternative(report, answer) ??
  (isComparing(report) ? undefined : listAlternativesForRisk(report, risk)[0]);

/**
 * Finds the first alternative that helps with a harm, or a combination that includes it and also helps with a lost
 * zone. Returns `undefined` while a later result could still change the choice.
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
