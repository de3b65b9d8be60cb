import { Fragment } from 'preact';
import { UNSEEN_LOSSES } from '#design/unseen-losses.ts';
import { WithCode } from '#ui/text/with-code.tsx';
import {
  noRisksWords,
  riskGroups,
  unseenLossLines,
  type OpenRisk,
  type ReviewSummary,
} from '#services/design-review/review-summary.ts';
import styles from './design-review-screen.module.css';
import { answerFieldId } from './question-part.tsx';

/** The end of a design review. */
export function OpenRisks({ summary }: { readonly summary: ReviewSummary }) {
  const { risks, gaps } = summary;
  const unseen = unseenLossLines(summary);
  return (
    <section class="stack" aria-labelledby="open-risks">
      <h3 id="open-risks" class={styles.ask}>
        Open risks
      </h3>
      {risks.length === 0 && <p>{noRisksWords(summary)}</p>}
      {unseen.length > 0 && (
        <>
          <h4>{UNSEEN_LOSSES}</h4>
          <ul class="bullets">
            {unseen.map((text) => (
              <li key={text}>
                <WithCode text={text} />
              </li>
            ))}
          </ul>
        </>
      )}
      {riskGroups(summary).map(([name, group]) => (
        <Fragment key={name}>
          <h4>{name}</h4>
          <Risks risks={group} />
        </Fragment>
      ))}
      {gaps.length > 0 && (
        <>
          <h4>Not looked at yet</h4>
          <Risks risks={gaps} />
        </>
      )}
    </section>
  );
}

/** Each leads to its question. */
const Risks = ({ risks }: { readonly risks: readonly OpenRisk[] }) => (
  <ul class={`box lines ${styles.risks}`}>
    {risks.map(({ question, text }) => (
      <li key={text}>
        <button
          type="button"
          data-print="yes"
          onClick={() => document.getElementById(answerFieldId(question))?.focus()}
        >
          <WithCode text={text} />
        </button>
      </li>
    ))}
  </ul>
);
