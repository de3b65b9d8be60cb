/**
 * Explains a configuration that's safe from the threats in a question. Learners could take that to mean that it's safe
 * in general, so the explanations also name a threat that the search did find a run for.
 */
import { assert } from '#base/assert.ts';
import { findStoredRun } from './stored-run.ts';
import { isUnambiguousCase, type DrillConfig, type DrillSubject } from './subject.ts';

/** Says why none of the threats can occur with this configuration. */
export const explainSafety = (subject: DrillSubject, config: DrillConfig, threats: readonly string[]): string =>
  threats
    .map((threat) => {
      const explain = subject.threats[threat]?.explainSafety;
      assert(explain !== undefined, `${subject.model} can explain why ${threat} is ruled out`);
      return explain(config);
    })
    .join(' ');

/** Follows the explanation with a warning about another threat, if the configuration is open to one. */
export function appendWarning(
  explanation: string,
  subject: DrillSubject,
  config: DrillConfig,
  askedThreats: readonly string[],
): string {
  const risk = findOtherRisk(subject, askedThreats, config);
  return risk === undefined ? explanation : `${explanation} But with these settings, ${risk}.`;
}

/**
 * Returns the `risk` of a threat that the question doesn't ask about, and that can occur with `riskyConfig` but not
 * with `saferConfig`, if there is one. Threats with the same harm as an asked threat are preferred.
 */
export function findOtherRisk(
  subject: DrillSubject,
  askedThreats: readonly string[],
  riskyConfig: DrillConfig,
  saferConfig?: DrillConfig,
): string | undefined {
  const canOccur = (config: DrillConfig, id: string) => findStoredRun(subject, config, id) !== undefined;
  const isClear = (config: DrillConfig, id: string) => isUnambiguousCase(subject, config, [id]);
  const candidates = Object.entries(subject.threats)
    .filter(([id]) => !askedThreats.includes(id) && isClear(riskyConfig, id) && canOccur(riskyConfig, id))
    .filter(([id]) => !saferConfig || (isClear(saferConfig, id) && !canOccur(saferConfig, id)))
    .map(([, threat]) => threat);
  const askedHarms = new Set(askedThreats.map((id) => subject.threats[id]?.question));
  return (candidates.find(({ question }) => askedHarms.has(question)) ?? candidates[0])?.risk;
}
