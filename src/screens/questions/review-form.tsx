import { useId } from 'preact/hooks';
import { plainText } from '#content/markup.ts';
import type { Question } from '#content/track.ts';
import type { WritingRow } from '#progress/writing.ts';
import { StorageNotice } from '#features/saving/storage-notice.tsx';
import { TextChoice } from '#features/writing/text-choice.tsx';
import { useWriting } from '#features/writing/use-writing.ts';
import { Prose } from '#figures/prose.tsx';
import { retiredQuestionsOf } from '#services/backup/exports.ts';
import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import { Foot } from '#ui/layout/foot.tsx';
import { showWholeField } from '#ui/controls/show-whole-field.ts';
import { classNames } from '#ui/styles/class-names.ts';
import type { DesignReviewModel } from './design-review-model.ts';
import styles from './design-review-screen.module.css';
import { TakeAlong } from './take-along.tsx';

/** The longest answer. Six answers of this length easily fit into one event of the log. */
const MOST_CHARACTERS = 8000;

interface ReviewFormProps {
  readonly opened: WritingRow;
  readonly model: DesignReviewModel;
  readonly questions: readonly Question[];
}

export function ReviewForm({ opened, model, questions }: ReviewFormProps) {
  const review = useWriting('designReview', opened.key, opened);
  const hasOthers = (model.state.value.kept ?? []).some(({ key }) => key !== opened.key);
  const answered = questions.filter(({ id }) => review.text(id).trim()).length;
  const labels = Object.fromEntries(questions.map(({ id }, index) => [id, `Answer ${index + 1}`]));
  const leaveField = () => void review.save();
  const close = async () => {
    if (await review.save()) model.close();
  };
  return (
    <form
      class={classNames('page', styles.form)}
      onSubmit={(event) => {
        event.preventDefault();
        leaveField();
      }}
    >
      <h2 tabIndex={-1}>{review.text('system').trim() || 'A new review'}</h2>
      <StorageNotice fault={review.fault} onRetry={() => void review.retry().then(model.retry)} />
      <TextChoice kind="designReview" row={review.row} labels={{ ...labels, system: 'The name' }} />
      <label class={`field ${styles.field}`}>
        <span class={styles.ask}>Which system?</span>
        <input
          type="text"
          maxLength={200}
          autocomplete="off"
          value={review.text('system')}
          onInput={(event) => review.type('system', event.currentTarget.value)}
          onFocus={showWholeField}
          onBlur={leaveField}
        />
        <span class="quiet">One that you run, or one that you are asked to approve.</span>
      </label>
      {questions.map((question, index) => (
        <Answer
          key={question.id}
          question={question}
          number={index + 1}
          value={review.text(question.id)}
          onInput={(text) => review.type(question.id, text)}
          onBlur={leaveField}
        />
      ))}
      {retiredQuestionsOf(opened, questions).map((id) => (
        <p key={id} class="quiet">
          To a question that the course no longer asks, you answered: <q>{review.text(id)}</q>
        </p>
      ))}
      <TakeAlong review={review} questions={questions} isOff={answered === 0} />
      <Foot
        hint={`${answered} of ${questions.length} answered · ${review.isSaved ? 'saved on this device' : 'saved when you leave a field'}`}
      >
        <Button
          isOff={!hasOthers && answered === 0 && review.text('system').trim() === ''}
          onClick={() => void close()}
        >
          All reviews
        </Button>
      </Foot>
    </form>
  );
}

interface AnswerProps {
  readonly question: Question;
  readonly number: number;
  readonly value: string;
  readonly onInput: (text: string) => void;
  readonly onBlur: () => void;
}

function Answer({ question: { id, text, why, traps }, number, value, onInput, onBlur }: AnswerProps) {
  const field = useId();
  const [trap] = traps;
  return (
    <div class={`field ${styles.field}`}>
      <label class={styles.ask} for={field}>
        {number}. {text}
      </label>
      <p class="quiet">
        <span id={`${field}-help`}>
          <Prose as="strong" text={why} /> {trap !== undefined && `Trap: ${plainText(trap)}`}
        </span>{' '}
        <a href={href(`/questions/#${id}`)}>
          Examples<span class="hidden-text"> for {text}</span>
        </a>
      </p>
      <textarea
        id={field}
        rows={4}
        maxLength={MOST_CHARACTERS}
        aria-describedby={`${field}-help`}
        value={value}
        onInput={(event) => onInput(event.currentTarget.value)}
        onFocus={showWholeField}
        onBlur={onBlur}
      />
    </div>
  );
}
