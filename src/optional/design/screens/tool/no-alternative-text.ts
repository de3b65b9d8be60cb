/** Explains why there's no alternative to show for a configuration or for one of its risks. */
import { formatList } from '#base/format-list.ts';
import type { DesignPage } from '#content/compiled.ts';
import type { UnlistedChange } from '#optional/design/rules/combinations.ts';
import type { DesignModel, SettingValues } from '#optional/design/rules/model.ts';
import { belongsToRisk, type RiskRef } from './risk-alternatives.ts';
import { SEARCH_FAILED_MESSAGE, type DesignReport } from './use-design-report.ts';

const TRADE_OFF_MESSAGE =
  'A configuration can only keep accepting writes through every network partition by risking acknowledged writes, so we don’t list an alternative.';

const NONE_LISTED_MESSAGE =
  'No setting or placement on our list reduces this risk without making data easier to lose, but the list isn’t complete.';

/** Returns the message to show in place of the alternatives for `risk`, including while the search is still running. */
export function explainNoAlternative(page: DesignPage, report: DesignReport, risk: RiskRef): string {
  const { answers: searchResult, combinations, hasFailed } = report;
  if (!page.advice?.length) return 'This course has no other configurations to compare for this model.';
  if (!searchResult || !combinations) return hasFailed ? SEARCH_FAILED_MESSAGE : 'Comparing other configurations…';
  const answer = searchResult.answers.find(({ question }) => question.id === risk.question);
  // `servers` and `zone` are the harmful runs that the search found, without and with a lost zone.
  if (!answer?.servers && !answer?.zone) {
    return 'The search didn’t find this harm, so it has no fault count to compare.';
  }
  const { isTradeOff } = answer.question;
  return `${isTradeOff ? TRADE_OFF_MESSAGE : NONE_LISTED_MESSAGE} ${describeUnlistedChanges(combinations.unlisted, risk)}`.trim();
}

/**
 * Returns a note that comparisons leave operating procedures (restarting, promoting and fencing) alone, although they
 * can affect the result. It names the ones that apply, and is '' if the model has no such settings.
 */
export function describeOperationsCaveat(model: DesignModel, settings: SettingValues): string {
  const operatingSettings = model.settings.filter(({ operating }) => operating);
  if (operatingSettings.length === 0) return '';
  const labels = operatingSettings.filter(({ id }) => id in settings).map(({ label }) => `“${label}”`);
  const dependencyNote =
    labels.length > 0 ? ` Your result can still depend on your answer to ${formatList(labels)}.` : '';
  return `We don’t compare ways to restart, promote or fence a server, because the model can’t see everything they can lose.${dependencyNote}`;
}

/**
 * Names the settings that affect this risk but that none of our suggested changes touches. Returns '' if there are
 * none.
 */
function describeUnlistedChanges(unlistedChanges: readonly UnlistedChange[], risk: RiskRef): string {
  const relevantChanges = unlistedChanges.filter(({ against: affectedRisk }) => belongsToRisk(affectedRisk, risk));
  const labels = [...new Set(relevantChanges.map(({ label }) => `“${label}”`))];
  if (labels.length === 0) return '';
  return `In the model, the fault count also depends on ${labels.join(' and ')}. You can test other values in Quorum, but we haven’t checked what changing them does to a system that already has data.`;
}
