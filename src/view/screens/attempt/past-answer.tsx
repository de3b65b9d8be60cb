import type { ComponentType } from 'preact';
import { assessmentRules, findCase } from '#study/assessment/assessment.ts';
import type { Attempt, DatedAttempt } from '#study/assessment/attempt.ts';
import { ItemQuestion } from '#view/features/item/item-question.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { getLessonPath, restoreAnsweredItem } from './attempt-item.ts';
import type { AttemptModel } from './attempt-model.ts';
import type { CaseProps } from './case/case-props.ts';
import { describeMissingQuestion } from './missing-question.ts';

interface PastAnswerProps {
  readonly model: AttemptModel;
  readonly attempt: DatedAttempt;
  /** The question's 1-based number. */
  readonly number: number;
  readonly Case: ComponentType<CaseProps> | undefined;
}

/** Shows one question from a finished attempt, with the learner's answer, the correct answer and the explanation. */
export function PastAnswer({ model, attempt, number: questionNumber, Case }: PastAnswerProps) {
  const { assessment } = model.state.value;
  const answer = attempt.answers[questionNumber - 1];
  const item = answer && model.findItem(answer.item);
  const answeredItem = item && restoreAnsweredItem(attempt, item, answer);
  const retryCount = assessmentRules[assessment.kind].offersRetry ? model.listMissedItems(attempt).length : 0;
  const [nextLabel, nextSuffix] = getNextLink(attempt, questionNumber, retryCount);
  const backButton = nextSuffix !== '' && <Button href={`#${attempt.attempt}`}>Back to results</Button>;
  const nextButton = (
    <Button variant="go" href={`#${attempt.attempt}${nextSuffix}`}>
      {nextLabel}
    </Button>
  );
  const caseItem = answer && findCase(answer.item, assessment);
  const openCase = caseItem && restoreAnsweredItem(attempt, caseItem, answer);
  if (openCase && Case) {
    const end = (
      <>
        {backButton}
        <StudyFooter canScroll>{nextButton}</StudyFooter>
      </>
    );
    return <Case {...{ model, attempt, openCase, end }} />;
  }
  return (
    <>
      {answeredItem ? (
        <ItemQuestion
          openItem={answeredItem}
          kicker={`Question ${questionNumber} of ${attempt.answers.length}`}
          wasAnsweredEarlier
          onChange={() => {}}
        />
      ) : (
        <>
          <h1>{describeMissingQuestion(answer?.item ?? '', assessment)}</h1>
          <p>Your score is unchanged.</p>
        </>
      )}
      {backButton}
      <StudyFooter
        canScroll
        secondary={item && <FooterAction href={href(getLessonPath(item, assessment))}>See the section</FooterAction>}
      >
        {nextButton}
      </StudyFooter>
    </>
  );
}

/**
 * Returns the main button's label, and the suffix to add to the attempt's fragment. A mistake leads to the next
 * mistake, and a correct answer to the next question. If there's no next one, the button retries the missed questions,
 * or goes back to the results if there's nothing to retry.
 */
function getNextLink(
  { answers }: Attempt,
  questionNumber: number,
  retryCount: number,
): readonly [label: string, fragmentSuffix: string] {
  if (answers[questionNumber - 1]?.isRight === false) {
    // `questionNumber` is 1-based, so it's also the index of the next question.
    const nextMissedIndex = answers.findIndex(({ isRight }, index) => index >= questionNumber && !isRight);
    if (nextMissedIndex >= 0) return ['Next mistake', `/${nextMissedIndex + 1}`];
  } else if (questionNumber < answers.length) return ['Next question', `/${questionNumber + 1}`];
  return retryCount > 0
    ? [retryCount === 1 ? 'Retry the missed question' : 'Retry the missed questions', '/retry']
    : ['Back to results', ''];
}
