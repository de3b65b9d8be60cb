/**
 * A saved configuration can hold advice on operating servers, some of which could lose data, and risks that were judged
 * without knowing the reader's target. That text stays in the log, but isn't shown or exported. The learner didn't type
 * any of it.
 */
import { WITHDRAWN_TITLES } from '#optional/design/rules/revisions.ts';

export const WITHDRAWN_ADVICE_WARNING =
  'Advice that was saved with this configuration is no longer shown, because following it could lose data.';

/** The parts of a saved configuration that can contain withdrawn text. */
interface SavedConfigText<Finding, Advice> {
  readonly revision?: number;
  readonly limits: readonly string[];
  readonly findings: readonly Finding[];
  readonly advice?: readonly Advice[];
}

interface FindingText {
  readonly headline: string;
  readonly details: readonly string[];
}

/** Before this revision, advice either came with steps, or was just whichever settings change the search had found. */
const FIRST_REVISION_WITHOUT_STEPS = 4;

/** Matches a finding's detail that gives advice. */
const ADVICE_PATTERN = /^(What helps: |The smallest change that helps)/;
/** Matches a finding's detail that judges the risk for the reader. These are always hidden, without a warning. */
const JUDGEMENT_PATTERN = /too remote to be worth the price of a change\.$|^We do not recommend |another choice for “/;

/**
 * Returns the configuration's limits, findings and advice without the withdrawn text, and whether any advice was
 * removed.
 */
export function removeWithdrawnAdvice<Finding extends FindingText, Advice extends { readonly title: string }>(
  config: SavedConfigText<Finding, Advice>,
): SavedConfigText<Finding, Advice> & { readonly hasWithdrawnAdvice: boolean } {
  const { revision = 1, limits, findings, advice = [] } = config;
  const isAllWithdrawn = revision < FIRST_REVISION_WITHOUT_STEPS;
  const withdrawnTitles = import.meta.env.WITHOUT_LAB ? [] : WITHDRAWN_TITLES;
  const remainingAdvice = advice.filter(({ title }) => !isAllWithdrawn && !withdrawnTitles.includes(title));
  const isWithdrawn = (detail: string): boolean =>
    ADVICE_PATTERN.test(detail) && (isAllWithdrawn || withdrawnTitles.some((title) => detail.includes(`“${title}”`)));
  return {
    limits: limits.map(rewordExclusion),
    findings: findings.map((finding) => ({
      ...finding,
      headline: rewordExclusion(finding.headline),
      details: finding.details.filter((detail) => !isWithdrawn(detail) && !JUDGEMENT_PATTERN.test(detail)),
    })),
    advice: remainingAdvice,
    hasWithdrawnAdvice:
      remainingAdvice.length < advice.length || findings.some(({ details }) => details.some(isWithdrawn)),
  };
}

/** Corrects an old sentence that said the search had ruled out some faults, when the learner had excluded them. */
const rewordExclusion = (text: string): string =>
  text.replace(/The search has ruled out ([^.]+)\./, 'You excluded $1 from the search.');
