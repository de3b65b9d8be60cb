import type { Alternative } from '#simulation/design/alternatives.ts';
import type { DesignAnswer, FindingId } from '#simulation/design/answers.ts';
import { countOf } from '#simulation/design/risks.ts';
import type { DesignReport } from './use-design-report.ts';

/** A question's risk, or with a scope, one of its findings. */
export type Risk = Pick<FindingId, 'question'> & Partial<FindingId>;

export const isPartOf = (finding: FindingId, { question, scope = finding.scope }: Risk): boolean =>
  finding.question === question && finding.scope === scope;

/** The same changes can be found twice, for different findings, and are then one alternative with all their gains. */
export function allAlternatives({ singles, combinations }: DesignReport): readonly Alternative[] {
  const byChanges = new Map<string, Alternative>();
  for (const found of [...(singles ?? []), ...(combinations?.alternatives ?? [])]) {
    const key = found.changes.join();
    byChanges.set(key, { ...found, gains: [...(byChanges.get(key)?.gains ?? []), ...found.gains] });
  }
  return [...byChanges.values()];
}

/** Those that do better against the risk, each with that gain first. */
export const alternativesUnder = (report: DesignReport, risk: Risk): readonly Alternative[] =>
  allAlternatives(report).flatMap((alternative) => {
    const own = alternative.gains.filter((gain) => isPartOf(gain, risk));
    const others = alternative.gains.filter((gain) => !own.includes(gain));
    return own.length > 0 ? { ...alternative, gains: [...own, ...others] } : [];
  });

export const easiestFindingId = ({ question, servers, zone }: DesignAnswer): FindingId => ({
  question: question.id,
  scope: countOf(zone) < countOf(servers) ? 'zone' : 'servers',
});

export const isComparing = ({ combinations, hasFailed }: DesignReport): boolean => !combinations && !hasFailed;

/** The first alternative that raises the fault count of the answer's easiest run. */
export const decisiveAlternative = (report: DesignReport, answer: DesignAnswer): Alternative | undefined =>
  alternativesUnder(report, easiestFindingId(answer)).find(
    ({ gains: [gain] }) => gain && countOf(gain.after[gain.scope]) > countOf(gain.before[gain.scope]),
  );

/** Prefers a decisive alternative, and so waits for all results before it settles for another one against `risk`. */
export const firstAlternative = (report: DesignReport, answer: DesignAnswer, risk: Risk): Alternative | undefined =>
  decisiveAlternative(report, answer) ?? (isComparing(report) ? undefined : alternativesUnder(report, risk)[0]);

/**
 * The first alternative against a harm, or a combination that includes it and also helps against a lost zone. It's
 * `undefined` for as long as a later result could replace it.
 */
export function openedAlternative(report: DesignReport, answer: DesignAnswer): Alternative | undefined {
  const first =
    firstAlternative(report, answer, easiestFindingId(answer)) ??
    firstAlternative(report, answer, { question: answer.question.id });
  if (!first || !answer.zone) return first;
  const withZone = alternativesUnder(report, { question: answer.question.id, scope: 'zone' }).find(({ changes }) =>
    first.changes.every((id) => changes.includes(id)),
  );
  return withZone ?? (isComparing(report) ? undefined : first);
}
