/** The wording that a design review's screen and its export share. */
import { counted } from '#base/plural.ts';
import { listed } from '#base/format-list.ts';
import { UNSEEN_LOSSES } from '#simulation/design/unseen-losses.ts';
import type { ReviewOption, ReviewSetUp } from './review-options.ts';
import type { ReviewSummary, Risk, RiskKind } from './review-summary.ts';
import { WITHDRAWN_ADVICE } from './withdrawn-advice.ts';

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
export const riskLabel = ({ kind, finding }: Risk): string =>
  finding ? `${finding.setUp.name} · ${kindNames[kind]}` : kindNames[kind];

/** "4 open risks, 1 accepted" */
export function riskCount({ risks }: ReviewSummary): string {
  if (risks.length === 0) return 'No risks recorded';
  const accepted = risks.filter(({ isAccepted }) => isAccepted).length;
  return counted(risks.length - accepted, 'open risk') + (accepted > 0 ? `, ${accepted} accepted` : '');
}

/** Follows the count, so that a low count is never taken for the whole story. */
export function countCaveat({ setUps, risks }: ReviewSummary): string {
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
export const searchNotes = (summary: ReviewSummary): readonly string[] =>
  summary.setUps.length > 0 ? [SEARCH_NOTE, ...linesOf(summary, ({ limits }) => limits.slice(0, 1))] : [];

/** What has no run, and so no place among the numbered risks. */
export const uncountedRisks = (
  summary: ReviewSummary,
): readonly { readonly heading: string; readonly lines: readonly string[] }[] =>
  [
    { heading: UNSEEN_LOSSES, lines: linesOf(summary, ({ unseenLosses }) => unseenLosses) },
    { heading: 'Other risks outside the model', lines: linesOf(summary, (setUp) => notFoundIn(setUp, true)) },
    { heading: 'Not found, but not ruled out', lines: linesOf(summary, (setUp) => notFoundIn(setUp, false)) },
  ].filter(({ lines }) => lines.length > 0);

/** "PostgreSQL: does better on risks 1 and 2 in the model, but it gets easier to stop writes." */
export function optionScope(option: ReviewOption, { name }: ReviewSetUp, { risks }: ReviewSummary): string {
  const numbers = risks.filter(({ options }) => options.includes(option)).map(({ number }) => number);
  if (numbers.length === 0) return name;
  const against = `${numbers.length > 1 ? 'risks' : 'risk'} ${listed(numbers)}`;
  return `${name}: does better on ${against} in the model${option.setback && `, ${option.setback}`}.`;
}

/** What a reader has to know about a configuration before trusting its findings, or after following its advice. */
export const warningsAbout = ({ isOutOfDate, hasWithdrawnAdvice }: ReviewSetUp): readonly string[] => [
  ...(isOutOfDate ? [OUT_OF_DATE] : []),
  ...(hasWithdrawnAdvice ? [WITHDRAWN_ADVICE] : []),
];

const notFoundIn = ({ findings, isOutOfDate }: ReviewSetUp, isKnownOutside: boolean): readonly string[] =>
  findings
    .filter(({ path, faults }) => path === '' && (faults !== undefined) === isKnownOutside)
    .map(({ headline }) => (isOutOfDate ? `(Out of date) ${headline}` : headline));

/** Each line names its configuration if there are several. */
const linesOf = ({ setUps }: ReviewSummary, textsOf: (setUp: ReviewSetUp) => readonly string[]): readonly string[] =>
  setUps.flatMap((setUp) => textsOf(setUp).map((text) => (setUps.length > 1 ? `${setUp.name}: ${text}` : text)));
