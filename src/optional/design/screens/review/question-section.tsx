/**
 * One question of a design review: the learner's answer, links to the related risks, and the question's traps. A trap
 * is an answer that sounds good but isn't, and the learner marks it as applying to their system or as ruled out.
 */
import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Question, QuestionTrap } from '#content/track.ts';
import { LengthNotice } from '#view/features/writing/length-notice.tsx';
import { checkTextLength } from '#view/features/writing/text-length.ts';
import type { WritingEditor } from '#view/features/writing/use-writing.ts';
import { Prose } from '#view/figures/prose.tsx';
import { TRAP_APPLIES, TRAP_RULED_OUT, trapField } from '#study/progress/writing/design-review-fields.ts';
import type { QuestionSummary, ReviewRisk } from '#optional/design/services/review-summary.ts';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import type { AnswerOption } from '#view/ui/answers/option-row.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { useScrollAnchor } from '#view/ui/layout/use-scroll-anchor.ts';
import styles from './design-review-screen.module.css';
import { Bullets, DisclosureTitle, RelatedRisks } from './review-components.tsx';

interface ReviewQuestionSectionProps {
  readonly question: Question;
  /** The question's position in the review, counting from 1. */
  readonly number: number;
  readonly summary: QuestionSummary;
  /** All of the review's risks, not just this question's. */
  readonly risks: readonly ReviewRisk[];
  readonly editor: WritingEditor;
  readonly startsOpen: boolean;
}

const answerFieldId = (questionId: string): string => `answer-${questionId}`;

export function ReviewQuestionSection({
  question,
  number,
  summary,
  risks,
  editor,
  startsOpen,
}: ReviewQuestionSectionProps): VNode {
  const { id, text, traps, examples } = question;
  // `startsOpen` can turn false once the learner types an answer, so keep its first value.
  const [isInitiallyOpen] = useState(startsOpen);
  // A risk without a `finding` is a trap, and this section lists its traps anyway.
  const relatedRisks = risks.filter((risk) => risk.finding && risk.question === id);
  const status = formatQuestionStatus(summary, editor.text(id));
  return (
    <Disclosure
      isOpen={isInitiallyOpen}
      summary={<DisclosureTitle id={`${answerFieldId(id)}-label`} title={`${number}. ${text}`} note={status} />}
    >
      <AnswerField question={question} editor={editor} />
      <RelatedRisks numbers={relatedRisks.map((risk) => risk.number)} />
      {traps.length > 0 && <h4 class="kicker">Traps</h4>}
      {traps.map((trap) => (
        <TrapChoice key={trap.id} trap={trap} editor={editor} />
      ))}
      {examples.length > 0 && (
        <div class={styles.small} data-print="no">
          <Disclosure summary="Examples">
            <Bullets texts={examples.map((example) => markupToPlainText(example))} />
          </Disclosure>
        </div>
      )}
    </Disclosure>
  );
}

/** Returns text such as "Answered · 1 trap applies · 2 traps to check". */
function formatQuestionStatus({ isAnswered, traps: { applying, unchecked } }: QuestionSummary, answer: string): string {
  if (checkTextLength(answer) !== null) return 'Too long to save';
  const parts = [isAnswered ? 'Answered' : 'Not answered'];
  if (applying.length > 0) parts.push(applying.length > 1 ? `${applying.length} traps apply` : '1 trap applies');
  if (unchecked.length > 0) parts.push(`${formatCount(unchecked.length, 'trap')} to check`);
  return parts.join(' · ');
}

function AnswerField({
  question: { id, why },
  editor,
}: Pick<ReviewQuestionSectionProps, 'question' | 'editor'>): VNode {
  const fieldId = answerFieldId(id);
  return (
    <div class={`field ${styles.answer}`} data-printed-answer={editor.text(id)}>
      <p class="quiet" id={`${fieldId}-help`}>
        <Prose text={why} />
      </p>
      <textarea
        id={fieldId}
        rows={4}
        data-print="no"
        aria-labelledby={`${fieldId}-label`}
        aria-describedby={`${fieldId}-help`}
        value={editor.text(id)}
        onInput={(event) => editor.type(id, event.currentTarget.value)}
        onBlur={() => void editor.save()}
      />
      <LengthNotice text={editor.text(id)} />
    </div>
  );
}

const trapOptions: readonly AnswerOption[] = [TRAP_APPLIES, TRAP_RULED_OUT].map((text) => ({ id: text, text }));

function TrapChoice({ trap, editor }: { readonly trap: QuestionTrap; readonly editor: WritingEditor }): VNode {
  const field = trapField(trap);
  const element = useRef<HTMLDivElement>(null);
  const holdInPlace = useScrollAnchor();
  const markTrap = (mark: string): void => {
    // A trap that applies is added to the risks further up the page, which would push this one down.
    holdInPlace(element.current);
    editor.type(field, mark);
    void editor.save();
  };
  return (
    <div class={styles.trap} ref={element}>
      <OptionList
        legend={markupToPlainText(trap.text)}
        options={trapOptions}
        chosen={editor.text(field)}
        onChoose={markTrap}
      />
    </div>
  );
}
