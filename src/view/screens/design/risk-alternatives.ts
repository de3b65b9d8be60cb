import type { Alternative } from '#simulation/design/alternatives.ts';
import type { DesignAnswer, FindingId } from '#simulation/design/answers.ts';
import { countFindingFaults } from '#simulation/design/risks.ts';
import type { DesignReport } from './use-design-report.ts';

/** A question's risk, or with a scope, one of its findings. */
export type RiskRef = Pick<FindingId, 'question'> & Partial<FindingId>;

export const belongsToRisk = (finding: FindingId, { question, scope = finding.scope }: RiskRef): boolean =>
  finding.question === question && finding.scope === scope;

/** The same changes can be found twice, for different findings, and are then one alternative with all their gains. */
export function listAllAlternatives({ singles, combinations }: DesignReport): readonly Alternative[] {
  const byChanges = new Map<string, Alternative>();
  for (const found of [...(singles ?? []), ...(combinations?.alternatives ?? [])]) {
    const key = found.changes.join();
    byChanges.set(key, { ...found, gains: [...(byChanges.get(key)?.gains ?? []), ...found.gains] });
  }
  return [...byChanges.values()];
}

/** Those that do better against the risk, each with that gain first. */
export const listAlternativesForRisk = (report: DesignReport, risk: RiskRef): readonly Alternative[] =>
  listAllAlternatives(report).flatMap((alternative) => {
    const own = alternative.gains.filter((gain) => belongsToRisk(gain, risk));
    const others = alternative.gains.filter((gain) => !own.includes(gain));
    return own.length > 0 ? { ...alternative, gains: [...own, ...others] } : [];
  });

export const getEasiestFindingId = ({ question, servers, zone }: DesignAnswer): FindingId => ({
  question: question.id,
  scope: countFindingFaults(zone) < countFindingFaults(servers) ? 'zone' : 'servers',
});

export const isComparing = ({ combinations, hasFailed }: DesignReport): boolean => !combinations && !hasFailed;

/** The first alternative that raises the fault count of the answer's easiest run. */
export const findDecisiveAlternative = (report: DesignReport, answer: DesignAnswer): Alternative | undefined =>
  listAlternativesForRisk(report, getEasiestFindingId(answer)).find(
    ({ gains: [gain] }) =>
      gain && countFindingFaults(gain.after[gain.scope]) > countFindingFaults(gain.before[gain.scope]),
  );

/** Prefers a decisive alternative, and so waits for all results before it settles for another one against `risk`. */
export const findPreferredAlternative = (
  report: DesignReport,
  answer: DesignAnswer,
  risk: RiskRef,
): Alternative | undefined =>
  findDecisiveAlternative(report, answer) ??
  (isComparing(report) ? undefined : listAlternativesForRisk(report, risk)[0]);

/**
 * The first alternative against a harm, or a combination that includes it and also helps against a lost zone. It's
 * `undefined` for as long as a later result could replace it.
 */
export function findAlternativeToExpand(report: DesignReport, answer: DesignAnswer): Alternative | undefined {
  const first =
    findPreferredAlternative(report, answer, getEasiestFindingId(answer)) ??
    findPreferredAlternative(report, answer, { question: answer.question.id });
  if (!first || !answer.zone) return first;
  const withZone = listAlternativesForRisk(report, { question: answer.question.id, scope: 'zone' }).find(
    ({ changes }) => first.changes.every((id) => changes.includes(id)),
  );
  return withZone ?? (isComparing(report) ? undefined : first);
}
