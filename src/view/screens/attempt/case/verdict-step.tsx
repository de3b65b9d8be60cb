import type { VNode } from 'preact';
import { useId } from 'preact/hooks';
import type { CaseBank } from '#content/compiled.ts';
import type { CaseFlaw, CaseItem } from '#content/questions/case.ts';
import { APPROVAL, getCaseKey } from '#study/assessment/cases/case-answer.ts';
import { willMissReturn } from '#study/assessment/cases/case-record.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Prose } from '#view/figures/prose.tsx';
import { AnsweredRow } from '#view/ui/answers/answered-options.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { useCardDialog } from '#view/features/card-editor/use-card-dialog.tsx';
import { QuotedNote } from '#view/features/notes/quoted-note.tsx';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import type { WritingEditor } from '#view/features/writing/use-writing.ts';
import { Choice, DesignDisclosure, ReviewComment, StepHeading, StepLayout } from './case-parts.tsx';
import type { CaseProps } from './case-props.ts';
import styles from './case.module.css';

interface VerdictStepProps extends CaseProps {
  /** What the learner typed, which may be nothing. */
  readonly note: WritingEditor;
  readonly onContinue: () => void;
}

/** Plays out the failure beside the learner's words. A sound design has no fixes, so this is its last step. */
export function VerdictStep(props: VerdictStepProps): VNode {
  const { model, attempt, openCase, note, end, isFixOptional, onContinue } = props;
  const id = useId();
  const { item, draft } = openCase;
  const { assessment, questionHistory } = model.state.value;
  const { sentence: pick = APPROVAL, question } = draft.pairs;
  const key = getCaseKey(item);
  const isRight = pick === key;
  const comesBack = !isRight && willMissReturn(questionHistory.caseRecords, item.id, attempt.day);
  const whyFine = item.sentences.find((sentence) => sentence.id === pick)?.why;
  const lessonUrl = href(getParagraphPath(item.teaches, item.module));
  const isFixNext = item.flaw && !isFixOptional;
  return (
    <>
      <StepLayout step="verdict" picture={item.story.picture}>
        <div class={styles.verdict} data-right={isRight}>
          <Icon name={isRight ? 'check' : 'cross'} />
          <StepHeading describedBy={`${id}-answer ${id}-lesson`}>{describeVerdict(item, isRight)}</StepHeading>
        </div>
        {note.text('text').trim() !== '' && (
          <section class={`stack tight ${styles.quote}`}>
            <h2 class="kicker">What you said</h2>
            <QuotedNote editor={note} />
          </section>
        )}
        <ul class="stack" id={`${id}-answer`}>
          {/* An update may have replaced the sentence that was picked. */}
          {!isRight && (pick === APPROVAL || whyFine) && (
            <AnsweredRow
              text={<Choice item={item} id={pick} />}
              isRight={false}
              note={whyFine && 'This breaks no requirement.'}
              why={whyFine && <Prose text={whyFine} />}
            />
          )}
          <AnsweredRow
            text={<Choice item={item} id={key} />}
            isRight
            note={!item.flaw && 'The closest call:'}
            why={<Prose text={item.story.text} />}
          />
        </ul>
        {item.flaw ? (
          <QuestionFeedback
            id={`${id}-lesson`}
            {...{ item, flaw: item.flaw, isRight, askedId: pick === APPROVAL ? undefined : question }}
            questions={assessment.caseBank?.questions ?? []}
          />
        ) : (
          <ReviewComment item={item} id={`${id}-lesson`} />
        )}
        {comesBack && <p class="quiet">This case will come back once, on a later day.</p>}
        {item.flaw && isFixOptional && <Button onClick={onContinue}>Choose a fix</Button>}
        <Folds item={item} shownIds={[pick, key]} lessonUrl={isFixNext ? undefined : lessonUrl} />
      </StepLayout>
      {isFixNext ? (
        <StudyFooter canScroll secondary={<FooterAction href={lessonUrl}>See the section</FooterAction>}>
          <Button variant="go" onClick={onContinue}>
            Choose a fix
          </Button>
        </StudyFooter>
      ) : (
        end
      )}
    </>
  );
}

function describeVerdict({ flaw, sentences }: CaseItem, isRight: boolean): string {
  if (!flaw) return `${isRight ? 'Correct.' : 'Not quite.'} This design is sound.`;
  const number = sentences.findIndex(({ id }) => id === flaw.sentence) + 1;
  return isRight ? 'You found it.' : `Not quite. The flaw is in sentence ${number}.`;
}

interface QuestionFeedbackProps {
  readonly id: string;
  readonly item: CaseItem;
  readonly flaw: CaseFlaw;
  readonly questions: CaseBank['questions'];
  readonly isRight: boolean;
  /** The learner's question, unless they approved the design. */
  readonly askedId: string | undefined;
}

function QuestionFeedback({ id, item, flaw, questions, isRight, askedId }: QuestionFeedbackProps): VNode {
  const findText = (questionId: string | undefined) => questions.find((entry) => entry.id === questionId)?.text;
  const isOtherQuestion = flaw.otherQuestions.includes(askedId ?? '');
  const describeAskedQuestion = (): string => {
    const isAccepted = askedId === item.question || isOtherQuestion;
    if (!isRight && isAccepted) return 'You asked the right question, but about another sentence.';
    if (!isRight) return 'This question exposes it.';
    if (isOtherQuestion) return `Your question exposes it, and so does “${findText(item.question)}”`;
    return isAccepted ? 'Your question exposes it.' : 'Your question doesn’t lead to this failure, but this one does.';
  };
  return (
    <section class={`stack tight ${styles.picked}`} id={id}>
      <h2>{findText(isOtherQuestion ? askedId : item.question)}</h2>
      <p>
        {describeAskedQuestion()} <Prose text={flaw.why} />
      </p>
    </section>
  );
}

interface FoldsProps {
  readonly item: CaseItem;
  /** The sentences that the verdict has already explained. */
  readonly shownIds: readonly string[];
  /** Set if the footer has no room for the link. */
  readonly lessonUrl: string | undefined;
}

function Folds({ item, shownIds, lessonUrl }: FoldsProps): VNode {
  const { open, dialog } = useCardDialog();
  const report = (): void => open({ kind: 'report', what: 'case', reported: { ...item, prompt: item.title } });
  return (
    <div class={styles.folds}>
      <Disclosure
        summary={shownIds.every((id) => id === APPROVAL) ? 'Why is each sentence fine?' : 'Why are the others fine?'}
      >
        <ul class="stack">
          {item.sentences
            .filter(({ id }) => !shownIds.includes(id))
            .map(({ id, why = '' }) => (
              <AnsweredRow key={id} text={<Choice item={item} id={id} />} note={null} why={<Prose text={why} />} />
            ))}
        </ul>
      </Disclosure>
      <DesignDisclosure item={item} />
      <div class={styles.links}>
        {lessonUrl && (
          <Button variant="quiet" href={lessonUrl}>
            See the section
          </Button>
        )}
        <Button variant="quiet" onClick={report}>
          Report a mistake
        </Button>
      </div>
      {dialog}
    </div>
  );
}
