/** The wording that a design review's screen and its export share. */
import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import { UNSEEN_LOSSES_HEADING } from '#simulation/design/unseen-losses.ts';
import type { ReviewOption, ReviewConfig } from './review-options.ts';
import type { DesignReviewSummary, ReviewRisk, RiskKind } from './review-summary.ts';
import { WITHDRAWN_ADVICE_WARNING } from './withdrawn-advice.ts';

export const OPTIONS_NOTE =
  'These are comparisons, not recommendations. An option can reduce a risk without removing it, and a combination may also affect risks that it doesn’t list.';

const SEARCH_NOTE =
  'Fault counts only hold in a small model, and the search doesn’t try every kind of fault for every risk.';

const OUT_OF_DATE =
  'These findings are out of date, because the model has since been corrected. Fewer faults may be enough, so open the configuration and add it to the review again.';

const kindNames: Readonly<Record<RiskKind, string>> = {
  outOfDate: 'Out of date',
  loss: 'Loss or damage',
  outage: 'Outage',
  trap: 'Trap that applies',
  passing: 'Temporary effect',
};

/** "PostgreSQL · Outage" */
export const formatRiskLabel = ({ kind, finding }: ReviewRisk): string =>
  finding ? `${finding.setUp.name} · ${kindNames[kind]}` : kindNames[kind];

/** "4 open risks, 1 accepted" */
export function formatRiskCount({ risks }: DesignReviewSummary): string {
  if (risks.length === 0) return 'No risks recorded';
  const accepted = risks.filter(({ isAccepted }) => isAccepted).length;
  return formatCount(risks.length - accepted, 'open risk') + (accepted > 0 ? `, ${accepted} accepted` : '');
}

/** Follows the count, so that a low count is never taken for the whole story. */
export function describeRiskCountCaveat({ setUps, risks }: DesignReviewSummary): string {
  if (setUps.some((setUp) => notFoundIn(setUp, true).length > 0)) {
    return 'That doesn’t count the known risks outside the model, which are listed below.';
  }
  if (setUps.some(({ unseenLosses }) => unseenLosses.length > 0)) {
    return 'That doesn’t count data loss outside the model.';
  }
  return risks.length === 0
    ? 'That only means nobody has found one yet.'
    : 'There may be others that aren’t counted here.';
}

/** How far the counts can be trusted, including whether each model was compared with real servers. */
export const listSearchNotes = (summary: DesignReviewSummary): readonly string[] =>
  summary.setUps.length > 0 ? [SEARCH_NOTE, ...linesOf(summary, ({ limits }) => limits.slice(0, 1))] : [];

/** What has no run, and so no place among the numbered risks. */
export const listUncountedRisks = (
  summary: DesignReviewSummary,
): readonly { readonly heading: string; readonly lines: readonly string[] }[] =>
  [
    { heading: UNSEEN_LOSSES_HEADING, lines: linesOf(summary, ({ unseenLosses }) => unseenLosses) },
    { heading: 'Other risks outside the model', lines: linesOf(summary, (setUp) => notFoundIn(setUp, true)) },
    { heading: 'Not found, but not ruled out', lines: linesOf(summary, (setUp) => notFoundIn(setUp, false)) },
  ].filter(({ lines }) => lines.length > 0);

/** "PostgreSQL: does better on risks 1 and 2 in the model, but it gets easier to stop writes." */
export function describeOptionScope(
  option: ReviewOption,
  { name }: ReviewConfig,
  { risks }: DesignReviewSummary,
): string {
  const numbers = risks.filter(({ options }) => options.includes(option)).map(({ number }) => number);
  if (numbers.length === 0) return name;
  const against = `${numbers.length > 1 ? 'risks' : 'risk'} ${formatList(numbers)}`;
  return `${name}: does better on ${against} in the model${option.setback && `, ${option.setback}`}.`;
}

/** What a reader has to know about a configuration before trusting its findings, or after following its advice. */
export const listConfigWarnings = ({ isOutOfDate, hasWithdrawnAdvice }: ReviewConfig): readonly string[] => [
  ...(isOutOfDate ? [OUT_OF_DATE] : []),
  ...(hasWithdrawnAdvice ? [WITHDRAWN_ADVICE_WARNING] : []),
];

const notFoundIn = ({ findings, isOutOfDate }: ReviewConfig, isKnownOutside: boolean): readonly string[] =>
  findings
    .filter(({ path, faults }) => path === '' && (faults !== undefined) === isKnownOutside)
    .map(({ headline }) => (isOutOfDate ? `(Out of date) ${headline}` : headline));

/** Each line names its configuration if there are several. */
const linesOf = (
  { setUps }: DesignReviewSummary,
  textsOf: (setUp: ReviewConfig) => readonly string[],
): readonly string[] =>
  setUps.flatMap((setUp) => textsOf(setUp).map((text) => (setUps.length > 1 ? `${setUp.name}: ${text}` : text)));
