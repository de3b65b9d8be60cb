/** One row for each question, the worst first. A row opens the run that shows its harm. */
import type { JSX } from 'preact';
import type { DesignAnswer } from '#simulation/design/answers.ts';
import type { SetUp } from '#simulation/design/model.ts';
import { findingPath, type FindingName } from '#simulation/design/paths.ts';
import { easiestFinding, ranked } from '#simulation/design/risks.ts';
import { unseenLossesOf, unseenQuestionOf } from '#simulation/design/unseen-losses.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { WithCode } from '#view/ui/text/text-with-code.tsx';
import {
  assumptionOf,
  causeWords,
  countLabel,
  modelCountWords,
  practiceWords,
  SEARCH_SCOPE,
  sentences,
  sufficientFaults,
} from './finding-text.ts';
import type { Design } from './load-design.ts';
import { wasComparedWithServers } from './model-notes.tsx';
import { isReassuring, outsideRiskOf } from './assumptions.ts';
import { easiestFindingId } from './risk-alternatives.ts';
import { rowId } from './jump-to-section.ts';
import { takesAtMostOneFault, UNSEEN } from './verdict-text.ts';
import styles from './design-verdict.module.css';
import { withCodeOnly } from './strip-markup.ts';

export interface AnswersProps {
  readonly design: Design;
  readonly setUp: SetUp;
  readonly answers: readonly DesignAnswer[];
}

export function HarmRows({ design, setUp, answers }: AnswersProps): JSX.Element {
  return (
    <div class="stack">
      <ul class={`box lines ${styles.rows}`} aria-label="Results in the model">
        {ranked(answers).map((answer) => (
          <HarmRow key={answer.question.id} {...{ design, setUp, answer }} />
        ))}
      </ul>
      <p class="quiet">
        {!wasComparedWithServers(design.page) && <strong>This model wasn’t compared with real servers. </strong>}
        {sentences(SEARCH_SCOPE, answers.some(easiestFinding) ? 'Select a row with an arrow to watch it happen.' : '')}
      </p>
    </div>
  );
}

type RowProps = Omit<AnswersProps, 'answers'> & { readonly answer: DesignAnswer };

function HarmRow({ design, setUp, answer }: RowProps): JSX.Element {
  const { id, text } = answer.question;
  const lesson = design.page.lessons[id];
  const hasRun = easiestFinding(answer) !== null;
  const outside = isReassuring(answer) ? outsideRiskOf(design.page, setUp.settings, answer) : null;
  const exception = isReassuring(answer) && assumptionOf(design.page, setUp.settings, answer);
  const hasUnseen = id === unseenQuestionOf(setUp.model) && unseenLossesOf(setUp.model, setUp.settings).length > 0;
  // Someone who only scans the badges must not see a count that's lower in practice.
  const isUnderstated = !takesAtMostOneFault(answer) && (outside !== null || hasUnseen);
  const head = (
    <>
      <span>{text}</span>{' '}
      <b data-found={takesAtMostOneFault(answer)} data-understated={isUnderstated}>
        {isUnderstated ? 'At risk' : countLabel(answer)}
      </b>
    </>
  );
  return (
    <li id={rowId(answer)} class={hasRun ? 'entry' : undefined}>
      {hasRun ? (
        <a
          class={styles.head}
          href={href(findingPath(design.model, setUp, ordinaryRun(answer)))}
          aria-describedby={`${rowId(answer)}-details`}
        >
          {head}
          <Icon name="chevron" />
        </a>
      ) : (
        <p class={styles.head}>{head}</p>
      )}
      <div id={`${rowId(answer)}-details`} class="stack tight">
        {(outside || isUnderstated) && (
          <p class={styles.exception}>
            <strong>{outside ? practiceWords(outside) : UNSEEN}</strong>
          </p>
        )}
        <p class="quiet">
          <WithCode text={isUnderstated ? modelCountWords(answer) : causeWords(answer)} />{' '}
          {!hasRun && lesson && (
            <a href={href(lesson.path)}>
              See the lesson<span class="hidden-text">: {lesson.title}</span>
            </a>
          )}
        </p>
        {exception && (
          <p class={styles.exception}>
            <WithCode text={withCodeOnly(exception)} />
          </p>
        )}
      </div>
    </li>
  );
}

/** The run with the fault that the row and the headline name first. */
function ordinaryRun(answer: DesignAnswer): FindingName {
  const [fault] = sufficientFaults(answer);
  const isOther = answer.others.some(({ faults }) => faults[0] === fault);
  return { ...easiestFindingId(answer), ...(isOther && fault && { fault }) };
}
