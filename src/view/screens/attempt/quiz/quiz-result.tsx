/** The result page that a concept's quiz and the mixed quiz share: the score, each miss, and the correct answers. */
import type { ComponentChildren, VNode } from 'preact';
import type { Item } from '#content/questions/item.ts';
import { getQuestionLabel, getQuestionWithBlanks } from '#content/questions/question-text.ts';
import { findItemBank } from '#study/assessment/assessment.ts';
import type { Attempt, AttemptAnswer } from '#study/assessment/attempt.ts';
import { getItemSectionId } from '#study/assessment/item-section.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Prose } from '#view/figures/prose.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { stripFinalPunctuation } from '#view/features/item/answer-feedback.ts';
import { getItemRenderer } from '#view/features/item/renderers.ts';
import { getLessonPath, restoreAnsweredItem, type OpenAttemptItem } from '../attempt-item.ts';
import type { AttemptModel } from '../attempt-model.ts';
import { describeMissingQuestion } from '../missing-question.ts';
import { ResultHeader, type ResultHeaderProps } from './result-header.tsx';
import styles from './result.module.css';

interface AnswerProps {
  readonly model: AttemptModel;
  readonly attempt: Attempt;
  readonly answer: AttemptAnswer;
}

interface QuizResultProps extends ResultHeaderProps {
  /** Shown between the score and the answers. */
  readonly children?: ComponentChildren;
}

export function QuizResult({ children, ...props }: QuizResultProps): VNode {
  const { model, attempt } = props;
  const misses = attempt.answers.filter(({ isRight }) => !isRight);
  const correctAnswers = attempt.answers.filter(({ isRight }) => isRight);
  return (
    <>
      <ResultHeader {...props} />
      {children}
      {misses.length > 0 && (
        <section class={`box ${styles.misses}`}>
          <h3>{misses.length === 1 ? 'The one you missed' : `The ${misses.length} you missed`}</h3>
          <ul class="lines">
            {misses.map((answer) => (
              <Miss key={answer.item} {...{ model, attempt, answer }} />
            ))}
          </ul>
        </section>
      )}
      {correctAnswers.length > 0 && (
        <section class={`box ${styles.list}`}>
          <h3>{correctAnswers.length === 1 ? 'You got this right' : 'You got these right'}</h3>
          <ul class="lines">
            {correctAnswers.map((answer) => (
              <CorrectAnswer key={answer.item} {...{ model, attempt, answer }} />
            ))}
          </ul>
        </section>
      )}
    </>
  );
}

function Miss({ model, attempt, answer }: AnswerProps): VNode {
  const { assessment, knownSections } = model.state.value;
  const item = model.findItem(answer.item);
  const answeredItem = item && restoreAnsweredItem(attempt, item, answer);
  if (!answeredItem) return <li class={styles.miss}>{describeMissingQuestion(answer.item, assessment)}.</li>;
  const number = attempt.answers.indexOf(answer) + 1;
  const bank = findItemBank(item.id, assessment);
  return (
    <li class={styles.miss} data-hue={assessment.kind === 'mixed' ? bank?.module.hue : undefined}>
      <Prose as="p" text={getQuestionWithBlanks(item)} />
      <CorrectParts item={item} />
      <Mistakes {...answeredItem} />
      <div class={styles.links}>
        <LinkRow href={`#${attempt.attempt}/${number}`}>
          {item.picture || 'run' in item ? `Open question ${number} and its diagram` : `Open question ${number}`}
        </LinkRow>
        <LinkRow href={href(getLessonPath(item, assessment))}>
          {knownSections.has(getItemSectionId(item)) ? 'Reread' : 'Read'} “{bank?.places[item.teaches]}”
        </LinkRow>
      </div>
    </li>
  );
}

const CorrectParts = ({ item }: { readonly item: Item }): VNode => (
  <div class={styles.answer}>
    <span class={styles.label}>The correct answer is: </span>
    {getItemRenderer(item)
      .getCorrectAnswer?.(item)
      .map((part) => (
        <Prose as="p" key={part} text={part} />
      ))}
  </div>
);

/** Says what the learner chose, and why it's wrong. */
function Mistakes({ item, draft, given }: OpenAttemptItem<Item>): VNode {
  if (given?.countsAs) return <p>This question was corrected after you answered it, so it still counts as wrong.</p>;
  const { mistakes = [], corrections = [] } = getItemRenderer(item).reasons?.(item, draft) ?? {};
  const sentences = mistakes.map(({ text, why = '' }) => `You answered “${stripFinalPunctuation(text)}”. ${why}`);
  // A wrong order or an incomplete selection has no wrong choice to quote.
  const texts = sentences.length > 0 ? sentences : corrections.slice(0, 1);
  return (
    <>
      {texts.map((text) => (
        <Prose as="p" key={text} text={text} />
      ))}
    </>
  );
}

function CorrectAnswer({ model, attempt, answer }: AnswerProps): VNode {
  const item = model.findItem(answer.item);
  const number = attempt.answers.indexOf(answer) + 1;
  return (
    <li>
      <a class={styles.row} href={`#${attempt.attempt}/${number}`}>
        <Icon name="check" />
        <span>
          {item ? getQuestionLabel(item) : `${describeMissingQuestion(answer.item, model.state.value.assessment)}.`}
        </span>
        <Icon name="chevron" />
      </a>
    </li>
  );
}
