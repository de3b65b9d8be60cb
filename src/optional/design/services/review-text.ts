/** The wording that a design review's screen and its export share. `review-summary.ts` explains the terms. */
import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import { UNSEEN_LOSSES_HEADING } from '#optional/design/rules/unseen-losses.ts';
import type { ReviewOption, ReviewConfig } from './review-options.ts';
import type { DesignReviewSummary, ReviewRisk, RiskKind } from './review-summary.ts';
import { WITHDRAWN_ADVICE_WARNING } from './withdrawn-advice.ts';

export const OPTIONS_NOTE =
  'These are comparisons, not recommendations. An option can reduce a risk without removing it, and a combination may also affect risks that it doesn’t list.';

const SEARCH_NOTE =
  'Fault counts only hold in a small model, and the search doesn’t try every kind of fault for every risk.';

const OUT_OF_DATE_WARNING =
  'These findings are out of date, because the model or its warnings have since been corrected. Risks may be missing, or take fewer faults, so open the configuration and add it to the design review again.';

const riskKindLabels: Readonly<Record<RiskKind, string>> = {
  outOfDate: 'Out of date',
  loss: 'Loss or damage',
  outage: 'Outage',
  trap: 'Trap that applies',
  passing: 'Temporary effect',
};

export const DISPUTED_RISK_NOTE = 'Two devices disagree about this risk.';

/** For example, "PostgreSQL · Outage". */
export const formatRiskLabel = ({ kind, finding }: ReviewRisk): string =>
  finding ? `${finding.setUp.name} · ${riskKindLabels[kind]}` : riskKindLabels[kind];

/** For example, "4 open risks, 1 accepted". */
export function formatRiskCount({ risks }: DesignReviewSummary): string {
  if (risks.length === 0) return 'No risks recorded';
  const acceptedCount = risks.filter(({ isAccepted }) => isAccepted).length;
  return (
    formatCount(risks.length - acceptedCount, 'open risk') + (acceptedCount > 0 ? `, ${acceptedCount} accepted` : '')
  );
}

/** Shown after the risk count, so that a low count is never mistaken for the whole story. */
export function describeRiskCountCaveat({ setUps: configs, risks }: DesignReviewSummary): string {
  if (configs.some((config) => listHarmsNotFound(config, true).length > 0)) {
    return 'That doesn’t count the known risks outside the model, which are listed below.';
  }
  if (configs.some(({ unseenLosses }) => unseenLosses.length > 0)) {
    return 'That doesn’t count data loss outside the model.';
  }
  return risks.length === 0
    ? 'That only means nobody has found one yet.'
    : 'There may be others that aren’t counted here.';
}

/**
 * Returns notes on how far the fault counts can be trusted, including whether each model was compared with real
 * servers.
 */
export const listSearchNotes = (summary: DesignReviewSummary): readonly string[] =>
  summary.setUps.length > 0 ? [SEARCH_NOTE, ...collectLines(summary, ({ limits }) => limits.slice(0, 1))] : [];

/** Returns the risks that have no simulated run, and so aren't in the numbered list, grouped under headings. */
export const listUncountedRisks = (
  summary: DesignReviewSummary,
): readonly { readonly heading: string; readonly lines: readonly string[] }[] =>
  [
    { heading: UNSEEN_LOSSES_HEADING, lines: collectLines(summary, ({ unseenLosses }) => unseenLosses) },
    {
      heading: 'Other risks outside the model',
      lines: collectLines(summary, (config) => listHarmsNotFound(config, true)),
    },
    {
      heading: 'Not found, but not ruled out',
      lines: collectLines(summary, (config) => listHarmsNotFound(config, false)),
    },
  ].filter(({ lines }) => lines.length > 0);

/** For example, "PostgreSQL: does better on risks 1 and 2 in the model, but it gets easier to stop writes." */
export function describeOptionScope(
  option: ReviewOption,
  { name }: ReviewConfig,
  { risks }: DesignReviewSummary,
): string {
  const riskNumbers = risks.filter(({ options }) => options.includes(option)).map(({ number }) => number);
  if (riskNumbers.length === 0) return name;
  const riskList = `${riskNumbers.length > 1 ? 'risks' : 'risk'} ${formatList(riskNumbers)}`;
  return `${name}: does better on ${riskList} in the model${option.downside && `, ${option.downside}`}.`;
}

/** Returns warnings that a reader needs before trusting a configuration's findings, or after following its advice. */
export const listConfigWarnings = ({ isOutOfDate, hasWithdrawnAdvice }: ReviewConfig): readonly string[] => [
  ...(isOutOfDate ? [OUT_OF_DATE_WARNING] : []),
  ...(hasWithdrawnAdvice ? [WITHDRAWN_ADVICE_WARNING] : []),
];

/**
 * Returns the headlines of the harms that the search didn't find. `isKnownOutsideModel` selects either those that are
 * known to happen in practice, or the rest.
 */
const listHarmsNotFound = ({ findings, isOutOfDate }: ReviewConfig, isKnownOutsideModel: boolean): readonly string[] =>
  findings
    // An empty `path` means that no run was found. `faults` is then only set if the harm is known outside the model.
    .filter(({ path, faults }) => path === '' && (faults !== undefined) === isKnownOutsideModel)
    .map(({ headline }) => (isOutOfDate ? `(Out of date) ${headline}` : headline));

/** Collects lines from every configuration. If there are several, each line starts with its configuration's name. */
const collectLines = (
  { setUps: configs }: DesignReviewSummary,
  getTexts: (config: ReviewConfig) => readonly string[],
): readonly string[] =>
  configs.flatMap((config) => getTexts(config).map((text) => (configs.length > 1 ? `${config.name}: ${text}` : text)));
