import type { VNode } from 'preact';
import type { Question } from '#content/track.ts';
import { hasWritingContent, type WritingRow } from '#study/progress/writing/writing.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { LengthNotice } from '#view/features/writing/length-notice.tsx';
import { ConflictResolver } from '#view/features/writing/conflict-resolver.tsx';
import { useWriting, type WritingEditor } from '#view/features/writing/use-writing.ts';
import { buildReviewFieldLabels, findRetiredQuestionIds } from '#study/progress/writing/design-review-fields.ts';
import { summariseDesignReview } from '#optional/design/services/review-summary.ts';
import { ProgressRing } from '#view/ui/drawing/progress-ring.tsx';
import { Footer } from '#view/ui/layout/footer.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { focusNextTextarea, enterKeyProps } from '#view/ui/controls/enter-key.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import type { DesignReviewModel } from './design-review-model.ts';
import styles from './design-review-screen.module.css';
import { ReviewQuestionSection } from './question-section.tsx';
import { ReviewOptions } from './review-options.tsx';
import { ReviewRisks } from './review-risks.tsx';
import { ReviewConfigs, ReviewConfigWarning } from './review-configs.tsx';
import { ExportButtons } from './export-buttons.tsx';

interface ReviewFormProps {
  /** The review as it was when it was opened. */
  readonly initialRow: WritingRow;
  readonly model: DesignReviewModel;
  readonly questions: readonly Question[];
}

/** The form for one review: its name, the risks and options of its configurations, and the questions. */
export function ReviewForm({ initialRow, model, questions }: ReviewFormProps) {
  const editor = useWriting('designReview', initialRow.key, initialRow);
  const summary = summariseDesignReview(editor.row ?? initialRow, questions, editor.text);
  const { setUps, risks } = summary;
  const hasConfigsOrRisks = setUps.length + risks.length > 0;
  const isBlank = !hasConfigsOrRisks && !summary.questions.some(({ isAnswered }) => isAnswered);
  const answerLabels = Object.fromEntries(questions.map(({ id }, index) => [id, `Answer ${index + 1}`]));
  return (
    <form
      class={classNames('page', styles.form)}
      onSubmit={(event) => {
        event.preventDefault();
        void editor.save();
      }}
    >
      <h2 tabIndex={-1}>{editor.text('system').trim() || 'New design review'}</h2>
      <StorageNotice error={editor.error} onRetry={() => void editor.retry().then(model.retry)} />
      <ConflictResolver
        kind="designReview"
        row={editor.row}
        labels={{ ...buildReviewFieldLabels(questions), ...answerLabels, system: 'The name' }}
      />
      <div class={styles.cover} data-print="no">
        <ProgressRing nodes={summary.questions.map(({ isAnswered }) => ({ isLit: isAnswered }))} />
        <NameField editor={editor} />
      </div>
      {!import.meta.env.WITHOUT_LAB &&
        setUps.map((config) => <ReviewConfigWarning key={config.field} setUp={config} />)}
      {hasConfigsOrRisks && <ReviewRisks summary={summary} editor={editor} />}
      <ReviewOptions summary={summary} />
      {!import.meta.env.WITHOUT_LAB && <ReviewConfigs setUps={setUps} editor={editor} />}
      <section class="stack">
        <h3>Questions</h3>
        <Sheet tone="list">
          {summary.questions.map((questionSummary, index) => (
            <ReviewQuestionSection
              key={questionSummary.question.id}
              question={questions[index] as Question}
              number={index + 1}
              summary={questionSummary}
              risks={risks}
              editor={editor}
              startsOpen={isBlank && index === 0}
            />
          ))}
        </Sheet>
        {findRetiredQuestionIds(initialRow, questions).map((id) => (
          <p key={id} class="quiet">
            Your answer to a question that the course no longer asks: <q>{editor.text(id)}</q>
          </p>
        ))}
      </section>
      <Footer isOneRow>
        <div class={styles.exports}>
          <p class="quiet">{formatSaveStatus(editor)}</p>
          <ExportButtons editor={editor} questions={questions} isDisabled={isBlank} />
        </div>
      </Footer>
    </form>
  );
}

const NameField = ({ editor }: { readonly editor: WritingEditor }): VNode => (
  <div class="stack">
    <label class={`field ${styles.name}`}>
      <span class="kicker">Which system?</span>
      <input
        type="text"
        autocomplete="off"
        placeholder="One you run or approve"
        value={editor.text('system')}
        onInput={(event) => editor.type('system', event.currentTarget.value)}
        {...enterKeyProps('next', focusFirstAnswer)}
        onBlur={() => void editor.save()}
      />
    </label>
    <LengthNotice text={editor.text('system')} />
  </div>
);

/** Expands the first question, because a collapsed field can't be focused, and then focuses its answer. */
function focusFirstAnswer(nameInput: HTMLElement): void {
  nameInput.closest('form')?.querySelector('textarea')?.closest('details')?.toggleAttribute('open', true);
  focusNextTextarea(nameInput);
}

function formatSaveStatus({ isTooLong, isSaved, row }: WritingEditor): string {
  if (isTooLong) return 'Some text is too long to save';
  // A review that's still blank, or that another device has deleted, isn't stored.
  return isSaved && hasWritingContent(row) ? 'Saved on this device' : 'Saves as you type';
}
