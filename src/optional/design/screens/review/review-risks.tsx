import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { WritingEditor } from '#view/features/writing/use-writing.ts';
import { RISK_ACCEPTED, acceptedField } from '#study/progress/writing/design-review-fields.ts';
import type { DesignReviewSummary, ReviewRisk } from '#optional/design/services/review-summary.ts';
import {
  describeRiskCountCaveat,
  DISPUTED_RISK_NOTE,
  formatRiskCount,
  formatRiskLabel,
  listSearchNotes,
  listUncountedRisks,
} from '#optional/design/services/review-text.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { TextWithCode } from '#view/ui/text/text-with-code.tsx';
import { Bullets, openDisclosureById } from './review-components.tsx';
import styles from './review-risks.module.css';

/**
 * Lists the review's risks, worst first. A risk is either a finding (a harm that the design tool's search found) or a
 * trap that the learner marked as applying. Caveats and the risks outside the model are never collapsed.
 */
export function ReviewRisks({
  summary,
  editor,
}: {
  readonly summary: DesignReviewSummary;
  readonly editor: WritingEditor;
}): VNode {
  return (
    <section class="stack roomy" aria-label="Risks">
      <div>
        <h3>{formatRiskCount(summary)}</h3>
        <p class={styles.text}>{describeRiskCountCaveat(summary)}</p>
      </div>
      {summary.risks.length > 0 && (
        <ol class="box lines">
          {summary.risks.map((risk) => (
            <RiskRow key={risk.finding?.path ?? risk.text} risk={risk} editor={editor} />
          ))}
        </ol>
      )}
      {summary.setUps.length > 0 && (
        <p class="quiet">
          <TextWithCode text={listSearchNotes(summary).join(' ')} />
        </p>
      )}
      {listUncountedRisks(summary).map(({ heading, lines }) => (
        <div key={heading} class={`stack ${styles.text}`}>
          <h3>{heading}</h3>
          <Bullets texts={lines} />
        </div>
      ))}
    </section>
  );
}

/**
 * If the risk is a finding with a title, shows that title above the whole headline. Otherwise, shows the risk's `text`
 * above its `caveat`. Only findings can be accepted.
 */
function RiskRow({ risk, editor }: { readonly risk: ReviewRisk; readonly editor: WritingEditor }): VNode {
  const { number, kind, text, caveat, finding, isAccepted, isDisputed } = risk;
  const id = `risk-${number}`;
  const toggleAccepted = (runPath: string): void => {
    editor.type(acceptedField(runPath), isAccepted ? '' : RISK_ACCEPTED);
    void editor.save();
  };
  return (
    <li id={id} tabIndex={-1} class={styles.risk} data-kind={kind}>
      <div id={`${id}-title`}>
        <p class="kicker">
          {number}. {formatRiskLabel(risk)}
        </p>
        <h4>
          <TextWithCode text={finding?.title || text} />
        </h4>
      </div>
      <p id={`${id}-caveat`} class={styles.text}>
        <TextWithCode text={finding?.title ? finding.headline : caveat} />
      </p>
      {isDisputed && <p class={`quiet ${styles.text}`}>{DISPUTED_RISK_NOTE} Choose a version above.</p>}
      {finding && !isDisputed && (
        <label class={`quiet ${styles.accept}`}>
          <input
            type="checkbox"
            checked={isAccepted}
            aria-describedby={`${id}-title ${id}-caveat`}
            onChange={() => toggleAccepted(finding.path)}
          />
          Accept
        </label>
      )}
      <RiskDetails risk={risk} />
    </li>
  );
}

function RiskDetails({ risk: { number, finding, options } }: { readonly risk: ReviewRisk }): VNode | null {
  if (!finding) return null;
  return (
    <div class={`${styles.details} ${styles.text}`}>
      <Disclosure
        summary={
          <span>
            Details{options.length > 0 && ` and ${formatCount(options.length, 'option')}`}
            <span class="hidden-text"> for risk {number}</span>
          </span>
        }
      >
        {finding.details.map((detail) => (
          <p key={detail}>
            <TextWithCode text={detail} />
          </p>
        ))}
        <a class={styles.link} href={href(finding.path)} aria-describedby={`risk-${number}-title`} data-print="no">
          Watch it happen
        </a>
        {options.map(({ letter, title }) => (
          <a
            key={letter}
            class={styles.link}
            href={`#option-${letter}`}
            onClick={() => openDisclosureById(`option-${letter}`)}
          >
            Option {letter}: <TextWithCode text={title} />
          </a>
        ))}
      </Disclosure>
    </div>
  );
}
