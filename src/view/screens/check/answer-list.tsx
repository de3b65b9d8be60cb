import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import { getQuestionLabel } from '#content/questions/question-text.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';
import type { CheckModel } from './check-model.ts';
import { describeMissingQuestion } from './missing-question.ts';

interface AnswerListProps {
  readonly model: CheckModel;
  readonly attempt: CheckRow;
}

const TO_REMEMBER = 'What to remember';

/** Every question of an attempt, named by the idea that it tests. The right answers are folded away. */
export function AnswerList(props: AnswerListProps): VNode {
  const { answers } = props.attempt;
  const right = answers.filter(({ isRight }) => isRight).length;
  return (
    <>
      {right < answers.length && (
        <div>
          <h2>{TO_REMEMBER}</h2>
          <Answers {...props} areRight={false} />
        </div>
      )}
      {right > 0 && (
        <Disclosure summary={formatCount(right, 'correct answer')}>
          <Answers {...props} areRight />
        </Disclosure>
      )}
    </>
  );
}

/** An idea is a true sentence, so a miss has no cross and no label such as "wrong", which would seem to deny it. */
function Answers({ model, attempt, areRight }: AnswerListProps & { readonly areRight: boolean }): VNode {
  const { bank } = model.state.value;
  return (
    <ul class="lines" aria-label={areRight ? 'What you got right' : TO_REMEMBER}>
      {attempt.answers.map(({ item: id, isRight }, index) => {
        if (isRight !== areRight) return null;
        const item = model.itemWithId(id);
        return (
          <li key={id}>
            <a href={`#${attempt.attempt}/${index + 1}`} data-miss={isRight ? undefined : index + 1}>
              <span>
                <b>
                  {item && bank.keyConceptNames[item.card]}
                  {WORD_SEPARATOR}
                </b>
                {item ? getQuestionLabel(item) : `${describeMissingQuestion(id, bank)}.`}
              </span>
              <Icon name="chevron" />
            </a>
          </li>
        );
      })}
    </ul>
  );
}
