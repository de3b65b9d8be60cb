import type { VNode } from 'preact';
import { counted } from '#base/plural.ts';
import type { Writing } from '#view/features/writing/use-writing.ts';
import { ACCEPTED, acceptedField } from '#device/services/design-review/review-fields.ts';
import type { ReviewSummary, Risk } from '#device/services/design-review/review-summary.ts';
import {
  countCaveat,
  riskCount,
  riskLabel,
  searchNotes,
  uncountedRisks,
} from '#device/services/design-review/review-text.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { WithCode } from '#view/ui/text/text-with-code.tsx';
import { Bullets, unfold } from './review-components.tsx';
import styles from './review-risks.module.css';

/** Lists each risk once. Caveats and the risks outside the model are never collapsed. */
export function ReviewRisks({ summary, review }: { readonly summary: ReviewSummary; readonly review: Writing }): VNode {
  return (
    <section class="stack roomy" aria-label="Risks">
      <div>
        <h3>{riskCount(summary)}</h3>
        <p class={styles.text}>{countCaveat(summary)}</p>
      </div>
      {summary.risks.length > 0 && (
        <ol class="box lines">
          {summary.risks.map((risk) => (
            <RiskRow key={risk.finding?.path ?? risk.text} risk={risk} review={review} />
          ))}
        </ol>
      )}
      {summary.setUps.length > 0 && (
        <p class="quiet">
          <WithCode text={searchNotes(summary).join(' ')} />
        </p>
      )}
      {uncountedRisks(summary).map(({ heading, lines }) => (
        <div key={heading} class={`stack ${styles.text}`}>
          <h3>{heading}</h3>
          <Bullets texts={lines} />
        </div>
      ))}
    </section>
  );
}

function RiskRow({ risk, review }: { readonly risk: Risk; readonly review: Writing }): VNode {
  const { number, kind, text, caveat, finding, isAccepted } = risk;
  const id = `risk-${number}`;
  const toggle = (path: string): void => {
    review.type(acceptedField(path), isAccepted ? '' : ACCEPTED);
    void review.save();
  };
  return (
    <li id={id} tabIndex={-1} class={styles.risk} data-kind={kind}>
      <div id={`${id}-title`}>
        <p class="kicker">
          {number}. {riskLabel(risk)}
        </p>
        <h4>
          <WithCode text={finding?.title || text} />
        </h4>
      </div>
      <p id={`${id}-caveat`} class={styles.text}>
        <WithCode text={finding?.title ? finding.headline : caveat} />
      </p>
      {finding && (
        <label class={`quiet ${styles.accept}`}>
          <input
            type="checkbox"
            checked={isAccepted}
            aria-describedby={`${id}-title ${id}-caveat`}
            onChange={() => toggle(finding.path)}
          />
          Accept
        </label>
      )}
      <RiskDetails risk={risk} />
    </li>
  );
}

function RiskDetails({ risk: { number, finding, options } }: { readonly risk: Risk }): VNode | null {
  if (!finding) return null;
  return (
    <div class={`${styles.details} ${styles.text}`}>
      <Disclosure
        summary={
          <span>
            Details{options.length > 0 && ` and ${counted(options.length, 'option')}`}
            <span class="hidden-text"> for risk {number}</span>
          </span>
        }
      >
        {finding.details.map((detail) => (
          <p key={detail}>
            <WithCode text={detail} />
          </p>
        ))}
        <a class={styles.link} href={href(finding.path)} aria-describedby={`risk-${number}-title`} data-print="no">
          Watch it happen
        </a>
        {options.map(({ letter, title }) => (
          <a key={letter} class={styles.link} href={`#option-${letter}`} onClick={() => unfold(`option-${letter}`)}>
            Option {letter}: <WithCode text={title} />
          </a>
        ))}
      </Disclosure>
    </div>
  );
}
