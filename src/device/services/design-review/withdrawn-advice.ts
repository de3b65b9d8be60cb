/**
 * Earlier releases filed advice on operating servers, some of which lost data, and judged risks without knowing the
 * reader's target. Those words stay in the log, but are no longer shown or exported. None of them was typed by the learner.
 */

export const WITHDRAWN_ADVICE_WARNING =
  'Advice that was saved with this configuration is no longer shown, because following it could lose data.';

/** The texts of a filed set-up that can hold such words. */
interface FiledWords<Finding, Advice> {
  readonly revision?: number;
  readonly limits: readonly string[];
  readonly findings: readonly Finding[];
  readonly advice?: readonly Advice[];
}

interface FindingWords {
  readonly headline: string;
  readonly details: readonly string[];
}

/** Before this revision, advice either came with steps or was whichever change of the form the search had found. */
const FIRST_REVISION_WITHOUT_STEPS = 4;

/** These said how to restart, promote or fence a server, or counted on that for what they promised. */
const WITHDRAWN_TITLES = [
  'Restart a crashed master only after the failover',
  'Never start a master without its data',
  'Add a replica in another zone',
  'Run two standbys, and wait for either',
  'Make every commit wait for any one standby',
  'Make every commit wait for the standby',
  'Never create a database on an empty volume',
  'Promote the standby that is furthest ahead',
  'Switch off the old primary before every promotion',
];

const ADVICE = /^(What helps: |The smallest change that helps)/;
const JUDGEMENT = /too remote to be worth the price of a change\.$|^We do not recommend |another choice for “/;

export function removeWithdrawnAdvice<Finding extends FindingWords, Advice extends { readonly title: string }>(
  setUp: FiledWords<Finding, Advice>,
): FiledWords<Finding, Advice> & { readonly hasWithdrawnAdvice: boolean } {
  const { revision = 1, limits, findings, advice = [] } = setUp;
  const isAllWithdrawn = revision < FIRST_REVISION_WITHOUT_STEPS;
  const titles = import.meta.env.WITHOUT_LAB ? [] : WITHDRAWN_TITLES;
  const kept = advice.filter(({ title }) => !isAllWithdrawn && !titles.includes(title));
  const isWithdrawn = (detail: string): boolean =>
    ADVICE.test(detail) && (isAllWithdrawn || titles.some((title) => detail.includes(`“${title}”`)));
  return {
    limits: limits.map(withExclusion),
    findings: findings.map((finding) => ({
      ...finding,
      headline: withExclusion(finding.headline),
      details: finding.details.filter((detail) => !isWithdrawn(detail) && !JUDGEMENT.test(detail)),
    })),
    advice: kept,
    hasWithdrawnAdvice: kept.length < advice.length || findings.some(({ details }) => details.some(isWithdrawn)),
  };
}

const withExclusion = (text: string): string =>
  text.replace(/The search has ruled out ([^.]+)\./, 'You excluded $1 from the search.');
