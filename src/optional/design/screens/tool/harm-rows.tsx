/**
 * Shows one row for each question that applies, with the worst harm first. If the search found a run that causes the
 * harm, the row links to it.
 */
import type { JSX } from 'preact';
import type { DesignAnswer, DesignAnswers } from '#optional/design/rules/answers.ts';
import type { FaultKind } from '#optional/design/rules/faults.ts';
import type { DesignConfig } from '#optional/design/rules/model.ts';
import { findingPath, type FindingRef } from '#optional/design/rules/paths.ts';
import { getEasiestFinding, rankAnswers } from '#optional/design/rules/risks.ts';
import { listUnseenLosses, getUnseenLossQuestionId } from '#optional/design/rules/unseen-losses.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { TextWithCode } from '#view/ui/text/text-with-code.tsx';
import {
  getAssumptionText,
  describeAnswerCauses,
  formatAnswerBadge,
  describeModelFaultCount,
  describeRiskInPractice,
  describeTriedFaults,
  SEARCH_SCOPE_NOTE,
  joinSentences,
  listSufficientFaults,
} from './finding-text.ts';
import type { LoadedDesign } from './load-design.ts';
import { wasComparedWithServers } from './model-notes.tsx';
import { survivesOneServerFault, findOutsideRisk } from './assumptions.ts';
import { getEasiestFindingId } from './risk-alternatives.ts';
import { harmRowId } from './jump-to-section.ts';
import { takesAtMostOneFault, UNSEEN_LOSSES_WARNING } from './verdict-text.ts';
import styles from './design-verdict.module.css';
import { stripMarkupExceptCode } from './strip-markup.ts';

export interface DesignAnswersProps {
  readonly design: LoadedDesign;
  readonly setUp: DesignConfig;
  readonly answers: readonly DesignAnswer[];
}

type HarmRowsProps = DesignAnswersProps & Pick<DesignAnswers, 'triedFaults'>;

export function HarmRows({ design, setUp, answers, triedFaults }: HarmRowsProps): JSX.Element {
  return (
    <div class="stack">
      <ul class={`box lines ${styles.rows}`} aria-label="Results in the model">
        {rankAnswers(answers).map((answer) => (
          <HarmRow
            key={answer.question.id}
            {...{ design, setUp, answer }}
            triedFaults={triedFaults[answer.question.id] ?? []}
          />
        ))}
      </ul>
      <p class="quiet">
        {!wasComparedWithServers(design.page) && <strong>This model wasn’t compared with real servers. </strong>}
        {joinSentences(
          SEARCH_SCOPE_NOTE,
          answers.some(getEasiestFinding) ? 'Select a row with an arrow to watch it happen.' : '',
        )}
      </p>
    </div>
  );
}

interface HarmRowProps extends Omit<DesignAnswersProps, 'answers'> {
  readonly answer: DesignAnswer;
  readonly triedFaults: readonly FaultKind[];
}

function HarmRow({ design, setUp, answer, triedFaults }: HarmRowProps): JSX.Element {
  const { id, text } = answer.question;
  const lesson = design.page.lessons[id];
  const hasRun = getEasiestFinding(answer) !== null;
  // If at most one server fault is enough, the caveat goes in `OutsideRisks` rather than in this row.
  const outsideRisk = survivesOneServerFault(answer) ? findOutsideRisk(design.page, setUp.settings, answer) : null;
  const caveat = survivesOneServerFault(answer) && getAssumptionText(design.page, setUp.settings, answer);
  const hasUnseenLosses =
    id === getUnseenLossQuestionId(setUp.model) && listUnseenLosses(setUp.model, setUp.settings).length > 0;
  // Someone who only scans the badges mustn't be shown a fault count that would be lower in practice.
  const isUnderstated = !takesAtMostOneFault(answer) && (outsideRisk !== null || hasUnseenLosses);
  const rowHeading = (
    <>
      <span>{text}</span>{' '}
      <b data-found={takesAtMostOneFault(answer)} data-understated={isUnderstated}>
        {isUnderstated ? 'At risk' : formatAnswerBadge(answer)}
      </b>
    </>
  );
  return (
    <li id={harmRowId(answer)} class={hasRun ? 'entry' : undefined}>
      {hasRun ? (
        <a
          class={styles.head}
          href={href(findingPath(design.model, setUp, getLikeliestRunRef(answer)))}
          aria-describedby={`${harmRowId(answer)}-details`}
        >
          {rowHeading}
          <Icon name="chevron" />
        </a>
      ) : (
        <p class={styles.head}>{rowHeading}</p>
      )}
      <div id={`${harmRowId(answer)}-details`} class="stack tight">
        {(outsideRisk || isUnderstated) && (
          <p class={styles.exception}>
            <strong>{outsideRisk ? describeRiskInPractice(outsideRisk) : UNSEEN_LOSSES_WARNING}</strong>
          </p>
        )}
        <p class="quiet">
          <TextWithCode text={isUnderstated ? describeModelFaultCount(answer) : describeAnswerCauses(answer)} />{' '}
          {!hasRun && lesson && (
            <a href={href(lesson.path)}>
              See the section<span class="hidden-text">: {lesson.title}</span>
            </a>
          )}
        </p>
        {answer.servers?.faults.length !== 0 && <p class="quiet">{describeTriedFaults(triedFaults)}</p>}
        {caveat && (
          <p class={styles.exception}>
            <TextWithCode text={stripMarkupExceptCode(caveat)} />
          </p>
        )}
      </div>
    </li>
  );
}

/**
 * Picks the run that a row links to. That's the one in `others` with the commonest sufficient fault, which the row and
 * the headline name first, or else the run with the fewest faults.
 */
function getLikeliestRunRef(answer: DesignAnswer): FindingRef {
  const [fault] = listSufficientFaults(answer);
  const isInOtherRuns = answer.others.some(({ faults }) => faults[0] === fault);
  return { ...getEasiestFindingId(answer), ...(isInOtherRuns && fault && { fault }) };
}
