import type { CheckBank } from '#content/compiled.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { ItemQuestion } from '#view/features/item/item-question.tsx';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { restoreAnsweredItem } from './check-item.ts';
import type { CheckModel } from './check-model.ts';
import { describeMissingQuestion } from './missing-question.ts';

interface PastAnswerProps {
  readonly bank: CheckBank;
  readonly model: CheckModel;
  readonly attempt: CheckRow;
  /** The number of the question, from 1. */
  readonly number: number;
}

/** One question of a finished attempt, with the answer given, the right one and the reasons. */
export function PastAnswer({ bank, model, attempt, number }: PastAnswerProps) {
  const answer = attempt.answers[number - 1];
  const item = answer && model.itemWithId(answer.item);
  const open = item && restoreAnsweredItem(attempt, item, answer);
  const [words, place] = onward(attempt, number, model.missedItems(attempt).length);
  return (
    <>
      {open ? (
        <ItemQuestion
          open={open}
          kicker={`Question ${number} of ${attempt.answers.length}`}
          isPast
          onChange={() => {}}
        />
      ) : (
        <>
          <h1>{describeMissingQuestion(answer?.item ?? '', bank)}</h1>
          <p>Your score is unchanged.</p>
        </>
      )}
      {place !== '' && <Button href={`#${attempt.attempt}`}>Back to results</Button>}
      <StudyFooter
        canScroll
        secondary={
          item && (
            <FooterAction href={href(getParagraphPath(item.teaches, bank.module.id))}>See the lesson</FooterAction>
          )
        }
      >
        <Button variant="go" href={`#${attempt.attempt}${place}`}>
          {words}
        </Button>
      </StudyFooter>
    </>
  );
}

/** A mistake leads to the next mistake, and the last one to trying them all again. */
function onward({ answers }: CheckRow, number: number, retries: number): readonly [words: string, place: string] {
  if (answers[number - 1]?.isRight === false) {
    const next = answers.findIndex(({ isRight }, index) => index >= number && !isRight);
    if (next >= 0) return ['Next mistake', `/${next + 1}`];
  } else if (number < answers.length) return ['Next question', `/${number + 1}`];
  return retries > 0
    ? [retries === 1 ? 'Retry missed question' : 'Retry missed questions', '/retry']
    : ['Back to results', ''];
}
