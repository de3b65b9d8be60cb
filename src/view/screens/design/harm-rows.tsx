/** One row for each question, the worst first. A row opens the run that shows its harm. */
import type { JSX } from 'preact';
import type { DesignAnswer } from '#simulation/design/answers.ts';
import type { DesignConfig } from '#simulation/design/model.ts';
import { findingPath, type FindingRef } from '#simulation/design/paths.ts';
import { getEasiestFinding, rankAnswers } from '#simulation/design/risks.ts';
import { listUnseenLosses, getUnseenLossQuestionId } from '#simulation/design/unseen-losses.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { TextWithCode } from '#view/ui/text/text-with-code.tsx';
import {
  getAssumptionText,
  describeAnswerCauses,
  formatAnswerBadge,
  describeModelFaultCount,
  describeRiskInPractice,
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

export function HarmRows({ design, setUp, answers }: DesignAnswersProps): JSX.Element {
  return (
    <div class="stack">
      <ul class={`box lines ${styles.rows}`} aria-label="Results in the model">
        {rankAnswers(answers).map((answer) => (
          <HarmRow key={answer.question.id} {...{ design, setUp, answer }} />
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

type RowProps = Omit<DesignAnswersProps, 'answers'> & { readonly answer: DesignAnswer };

function HarmRow({ design, setUp, answer }: RowProps): JSX.Element {
  const { id, text } = answer.question;
  const lesson = design.page.lessons[id];
  const hasRun = getEasiestFinding(answer) !== null;
  const outside = survivesOneServerFault(answer) ? findOutsideRisk(design.page, setUp.settings, answer) : null;
  const exception = survivesOneServerFault(answer) && getAssumptionText(design.page, setUp.settings, answer);
  const hasUnseen =
    id === getUnseenLossQuestionId(setUp.model) && listUnseenLosses(setUp.model, setUp.settings).length > 0;
  // Someone who only scans the badges must not see a count that's lower in practice.
  const isUnderstated = !takesAtMostOneFault(answer) && (outside !== null || hasUnseen);
  const head = (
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
          href={href(findingPath(design.model, setUp, ordinaryRun(answer)))}
          aria-describedby={`${harmRowId(answer)}-details`}
        >
          {head}
          <Icon name="chevron" />
        </a>
      ) : (
        <p class={styles.head}>{head}</p>
      )}
      <div id={`${harmRowId(answer)}-details`} class="stack tight">
        {(outside || isUnderstated) && (
          <p class={styles.exception}>
            <strong>{outside ? describeRiskInPractice(outside) : UNSEEN_LOSSES_WARNING}</strong>
          </p>
        )}
        <p class="quiet">
          <TextWithCode text={isUnderstated ? describeModelFaultCount(answer) : describeAnswerCauses(answer)} />{' '}
          {!hasRun && lesson && (
            <a href={href(lesson.path)}>
              See the lesson<span class="hidden-text">: {lesson.title}</span>
            </a>
          )}
        </p>
        {exception && (
          <p class={styles.exception}>
            <TextWithCode text={stripMarkupExceptCode(exception)} />
          </p>
        )}
      </div>
    </li>
  );
}

/** The run with the fault that the row and the headline name first. */
function ordinaryRun(answer: DesignAnswer): FindingRef {
  const [fault] = listSufficientFaults(answer);
  const isOther = answer.others.some(({ faults }) => faults[0] === fault);
  return { ...getEasiestFindingId(answer), ...(isOther && fault && { fault }) };
}
