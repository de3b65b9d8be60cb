/** Says why a set-up or one of its risks is compared with nothing. */
import { formatList } from '#base/format-list.ts';
import type { DesignPage } from '#content/compiled.ts';
import type { UnlistedChange } from '#simulation/design/combinations.ts';
import type { DesignModel, SettingValues } from '#simulation/design/model.ts';
import { belongsToRisk, type RiskRef } from './risk-alternatives.ts';
import { SEARCH_FAILED_MESSAGE, type DesignReport } from './use-design-report.ts';

const TRADE_OFF =
  'A configuration can only keep accepting writes through every network partition by risking acknowledged writes, so we don’t list an alternative.';

const NONE_LISTED =
  'No setting or placement on our list reduces this risk without making data easier to lose, but the list isn’t complete.';

export function explainNoAlternative(page: DesignPage, report: DesignReport, risk: RiskRef): string {
  const { answers, combinations, hasFailed } = report;
  if (!page.advice?.length) return 'This course has no other configurations to compare for this model.';
  if (!answers || !combinations) return hasFailed ? SEARCH_FAILED_MESSAGE : 'Comparing other configurations…';
  const answer = answers.answers.find(({ question }) => question.id === risk.question);
  if (!answer?.servers && !answer?.zone) {
    return 'The search didn’t find this harm, so it has no fault count to compare.';
  }
  const { isTradeOff } = answer.question;
  return `${isTradeOff ? TRADE_OFF : NONE_LISTED} ${unlistedWords(combinations.unlisted, risk)}`.trim();
}

/** Names the learner's answers that no comparison changes, so that nobody concludes that they don't matter. */
export function describeOperationsCaveat(model: DesignModel, settings: SettingValues): string {
  const fields = model.settings.filter(({ operating }) => operating);
  if (fields.length === 0) return '';
  const labels = fields.filter(({ id }) => id in settings).map(({ label }) => `“${label}”`);
  const depends = labels.length > 0 ? ` Your result can still depend on your answer to ${formatList(labels)}.` : '';
  return `We don’t compare ways to restart, promote or fence a server, because the model can’t see everything they can lose.${depends}`;
}

/** Empty if no field helps. */
function unlistedWords(unlisted: readonly UnlistedChange[], risk: RiskRef): string {
  const fitting = unlisted.filter(({ against }) => belongsToRisk(against, risk));
  const labels = [...new Set(fitting.map(({ label }) => `“${label}”`))];
  if (labels.length === 0) return '';
  return `In the model, the fault count also depends on ${labels.join(' and ')}. You can test other values in Quorum, but we haven’t checked what changing them does to a system that already has data.`;
}
