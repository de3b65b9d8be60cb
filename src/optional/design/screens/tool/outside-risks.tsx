import type { JSX } from 'preact';
import { rankAnswers } from '#optional/design/rules/risks.ts';
import { listUnseenLosses, getUnseenLossQuestionId } from '#optional/design/rules/unseen-losses.ts';
import { Prose } from '#view/figures/prose.tsx';
import { TextWithCode } from '#view/ui/text/text-with-code.tsx';
import { getAssumptionText } from './finding-text.ts';
import type { DesignAnswersProps } from './harm-rows.tsx';
import { survivesOneServerFault, findOutsideRisk } from './assumptions.ts';
import { OUTSIDE_RISKS_ID } from './jump-to-section.ts';
import styles from './design-verdict.module.css';

/**
 * Shows the risks outside the model, grouped by harm: the caveats that aren't already in a harm's row, and the unseen
 * losses (ways to lose data that the model can't simulate). They're never collapsed.
 */
export function OutsideRisks({
  design: { page },
  setUp: { model, settings },
  answers,
}: DesignAnswersProps): JSX.Element | null {
  // The unseen losses are all listed under one question, or under the first if that one doesn't apply.
  const unseenLossAnswer = answers.find(({ question }) => question.id === getUnseenLossQuestionId(model)) ?? answers[0];
  const risks = rankAnswers(answers)
    .map((answer) => ({
      question: answer.question,
      assumption: survivesOneServerFault(answer) ? '' : getAssumptionText(page, settings, answer),
      needsNoFault: findOutsideRisk(page, settings, answer)?.faults === 0,
      unseen: answer === unseenLossAnswer ? listUnseenLosses(model, settings) : [],
    }))
    .filter(({ assumption, unseen }) => assumption || unseen.length > 0);
  if (risks.length === 0) return null;
  const hasCaveatsInRows = answers.some(
    (answer) => survivesOneServerFault(answer) && getAssumptionText(page, settings, answer),
  );
  return (
    <section class="stack">
      <h3 id={OUTSIDE_RISKS_ID}>{hasCaveatsInRows ? 'More risks' : 'Risks'} outside the model</h3>
      <div class={`box lines ${styles.outside}`}>
        {risks.map(({ question, assumption, needsNoFault, unseen }) => (
          <div key={question.id} class="stack">
            <h4>
              {question.title}
              {assumption && needsNoFault && ', even without a fault'}
            </h4>
            {assumption && <Prose as="p" text={assumption} />}
            {unseen.map((loss) => (
              <p key={loss}>
                <TextWithCode text={loss} />
              </p>
            ))}
          </div>
        ))}
      </div>
    </section>
  );
}
