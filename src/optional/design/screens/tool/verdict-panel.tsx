import type { JSX, Ref } from 'preact';
import { TextWithCode } from '#view/ui/text/text-with-code.tsx';
import { survivesOneServerFault } from './assumptions.ts';
import { OUTSIDE_RISKS_ID, harmRowId, jumpToVerdictSection } from './jump-to-section.ts';
import { formatVerdictSummary, type VerdictText } from './verdict-text.ts';
import styles from './design-verdict.module.css';

export interface VerdictPanelProps {
  /** The verdict's text, or `null` until the search has answered. */
  readonly verdict: VerdictText | null;
  /** The verdict's headline, or why there isn't one. */
  readonly headline: string;
  /** A line above the headline that names the change that the learner is trying, or '' if there's none. */
  readonly kicker: string;
  /**
   * Names the settings behind bad news, or says why the settings are invalid. `null` while the relevant settings are
   * still being searched for, and '' if there's nothing to show.
   */
  readonly cause: string | null;
  readonly headingRef: Ref<HTMLHeadingElement>;
}

export function VerdictPanel({ verdict, headline, kicker, cause, headingRef }: VerdictPanelProps): JSX.Element {
  return (
    <div class={`stack ${styles.panel}`} data-verdict={verdict?.tone ?? 'none'}>
      <h2 ref={headingRef}>
        {kicker && <span class="kicker">{kicker} </span>}
        {headline}
      </h2>
      {verdict && <Caveats {...verdict} />}
      {cause !== '' && (
        <p class={`${styles.divided} ${styles.cause}`}>
          <TextWithCode text={cause ?? 'Looking for the relevant settings…'} />
        </p>
      )}
      {verdict?.otherHarms && <p class={styles.divided}>{verdict.otherHarms}</p>}
      {verdict?.scope && <p class={`${styles.divided} ${styles.scope}`}>{verdict.scope}</p>}
    </div>
  );
}

/** A one-paragraph version of the verdict, for the form's footer. */
export const VerdictSummary = ({ verdict, headline }: Pick<VerdictPanelProps, 'verdict' | 'headline'>): JSX.Element => (
  <p class={styles.summary} data-verdict={verdict?.tone ?? 'none'}>
    {verdict ? formatVerdictSummary(verdict) : headline}
  </p>
);

function Caveats({ conditions, outsideRisk, outsideWarning, unseenLossWarning }: VerdictText): JSX.Element {
  // The explanation is in the harm's own row if that row shows a caveat, and otherwise in `OutsideRisks`.
  const explanationId =
    outsideRisk && survivesOneServerFault(outsideRisk.answer) ? harmRowId(outsideRisk.answer) : OUTSIDE_RISKS_ID;
  return (
    <>
      {conditions && (
        <p class={styles.conditions}>
          <TextWithCode text={conditions} />
        </p>
      )}
      {(outsideWarning || unseenLossWarning) && (
        <p>
          {outsideWarning && <Warning text={outsideWarning} target={explanationId} link="See how" />}{' '}
          {unseenLossWarning && <Warning text={unseenLossWarning} target={OUTSIDE_RISKS_ID} link="See which" />}
        </p>
      )}
    </>
  );
}

/** A warning, followed by a link to its explanation. `target` is an element's ID, and `link` is the link's text. */
const Warning = ({ text, target, link }: Readonly<Record<'text' | 'target' | 'link', string>>): JSX.Element => (
  <>
    {text}{' '}
    <a class="unbroken" href={`#${target}`} onClick={(event) => jumpToVerdictSection(target, event)}>
      {link}
    </a>
    .
  </>
);
