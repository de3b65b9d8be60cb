/** Says why a set-up or one of its risks is compared with nothing. */
import type { DesignPage } from '#content/compiled.ts';
import type { UnlistedChange } from '#design/combinations.ts';
import type { SetUp } from '#design/model.ts';
import { worstRisk } from '#design/risks.ts';
import { allAlternatives, isPartOf, type Risk } from './risk-alternatives.ts';
import { SEARCH_FAILED, type DesignReport } from './use-design-report.ts';

const TRADE_OFF =
  'Only a configuration that risks its confirmed writes can keep writing through every cut in the network, so our list has none to compare.';

const NONE_LISTED =
  'No setting or placement on our list does better here and keeps the data as safe, but the list is not complete.';

const hasChanges = ({ advice = [] }: DesignPage): boolean => advice.length > 0;

/** Whether the worst risk is a trade-off and no alternative does better. It is false until the search knows. */
export function isBestOnList(page: DesignPage, { ruledOut }: SetUp, report: DesignReport): boolean {
  const { answers, combinations } = report;
  if (!answers || !combinations || !hasChanges(page) || ruledOut.length > 0) return false;
  return worstRisk(answers.answers)?.question.isTradeOff === true && allAlternatives(report).length === 0;
}

export function noAlternativeWords(page: DesignPage, report: DesignReport, risk: Risk): string {
  const { answers, combinations, hasFailed } = report;
  if (!hasChanges(page)) return 'This course has no other configurations to compare for this model.';
  if (!answers || !combinations) return hasFailed ? SEARCH_FAILED : 'Comparing other configurations…';
  const isTradeOff = answers.answers.some(({ question }) => question.id === risk.question && question.isTradeOff);
  return `${isTradeOff ? TRADE_OFF : NONE_LISTED} ${unlistedWords(combinations.unlisted, risk)}`.trim();
}

/** Empty if no field helps. */
function unlistedWords(unlisted: readonly UnlistedChange[], risk: Risk): string {
  const fitting = unlisted.filter(({ against }) => isPartOf(against, risk));
  const labels = [...new Set(fitting.map(({ label }) => `“${label}”`))];
  if (labels.length === 0) return '';
  return `In the model, the count also depends on ${labels.join(' and ')}. You can try that in the form, but we have not checked what a change does to a system that holds data.`;
}
