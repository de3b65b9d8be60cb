import type { VNode } from 'preact';
import { useId, useRef, useState } from 'preact/hooks';
import type { CaseBank } from '#content/compiled.ts';
import type { CaseItem } from '#content/questions/case.ts';
import { APPROVAL } from '#study/assessment/cases/case-answer.ts';
import { findCaseRecord } from '#study/assessment/cases/case-record.ts';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { createDigitShortcuts, useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { bringIntoView } from '#view/ui/layout/bring-into-view.ts';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { useScrollAnchor } from '#view/ui/layout/use-scroll-anchor.ts';
import { Assumptions, Brief, Choice, StepHeading, StepLayout } from './case-parts.tsx';
import type { CaseProps } from './case-props.ts';
import styles from './case.module.css';

/** Shows the design. The learner picks a sentence and the question that they'd ask about it, or approves. */
export function PickStep({
  model,
  attempt,
  openCase,
  onContinue,
}: CaseProps & { readonly onContinue: () => void }): VNode {
  const { item, draft } = openCase;
  const { kind, caseBank } = model.state.value.assessment;
  const { sentence, question } = draft.pairs;
  const id = useId();
  const listRef = useRef<HTMLDivElement>(null);
  const holdInPlace = useScrollAnchor();
  const findInput = (value: string) => listRef.current?.querySelector<HTMLElement>(`input[value="${value}"]`);
  const pickSentence = (choice: string): void => {
    // The questions move from the last sentence to this one, which mustn't slip from under the finger.
    holdInPlace(findInput(choice));
    model.updateDraft({ pairs: { ...draft.pairs, sentence: choice } });
  };
  const sentenceIds = item.sentences.map((entry) => entry.id);
  // The sentences' numbers are their keys, so the list doesn't show any others.
  useShortcuts(
    createDigitShortcuts([...sentenceIds, APPROVAL], (choice) => {
      findInput(choice)?.focus();
      pickSentence(choice);
    }),
  );
  const questionList = (
    <QuestionList
      questions={caseBank?.questions ?? []}
      chosen={question}
      onChoose={(choice) => model.updateDraft({ pairs: { ...draft.pairs, question: choice } })}
    />
  );
  // Approval comes first, because five sentences can fill a phone, and would hide that it's possible.
  const options = [APPROVAL, ...sentenceIds].map((choice) => ({
    id: choice,
    text: <Choice item={item} id={choice} />,
    followUp: choice === sentence && choice !== APPROVAL && questionList,
  }));
  // The questions never scroll into view by themselves, because they'd move under a finger that's about to tap one.
  const focusQuestions = (): void => {
    const group = listRef.current?.querySelector('fieldset fieldset') ?? null;
    group?.querySelector('input')?.focus({ preventScroll: true });
    bringIntoView(group, 'nearest');
  };
  return (
    <>
      <StepLayout
        step={sentence ? 'pick' : 'read'}
        picture={item.picture}
        brief={<Introduction {...{ model, item, id }} />}
      >
        <StepHeading describedBy={`${id}-picture ${id}`}>Does a sentence break a requirement?</StepHeading>
        <span hidden id={`${id}-picture`}>
          {kind === 'exam' ? `Question ${attempt.answers.length + 1} of ${attempt.items.length}. ` : `${item.title}. `}
          {item.picture.meaning}
        </span>
        <div ref={listRef}>
          <OptionList label="Your answer" options={options} chosen={sentence ?? null} onChoose={pickSentence} />
        </div>
      </StepLayout>
      <StudyFooter canScroll secondary={<WhatCanFail lines={caseBank?.whatCanFail ?? []} />}>
        <Button variant="go" isDisabled={!sentence} onClick={model.response.value ? onContinue : focusQuestions}>
          {sentence && !model.response.value ? 'Pick a question' : 'Continue'}
        </Button>
      </StudyFooter>
    </>
  );
}

interface IntroductionProps extends Pick<CaseProps, 'model'> {
  readonly item: CaseItem;
  readonly id: string;
}

/** The exam's header doesn't name the case, so its title goes here. */
function Introduction({ model, item, id }: IntroductionProps): VNode {
  const { assessment, questionHistory } = model.state.value;
  const isInExam = assessment.kind === 'exam';
  const hasSeenTwin = findCaseRecord(questionHistory.caseRecords, item.twin.id) !== undefined;
  return (
    <div class="stack" id={id}>
      {isInExam && <p class="kicker">Case: {item.title}</p>}
      {hasSeenTwin && <p class="quiet">You’ve seen this design, but one requirement or fact has changed.</p>}
      <Brief item={item} />
    </div>
  );
}

interface QuestionListProps {
  readonly questions: CaseBank['questions'];
  readonly chosen: string | undefined;
  readonly onChoose: (id: string) => void;
}

function QuestionList({ questions, chosen, onChoose }: QuestionListProps): VNode {
  const name = useId();
  return (
    <fieldset class={styles.questions}>
      <legend>Which question would you ask?</legend>
      {questions.map(({ id, text }) => (
        <label key={id}>
          <input type="radio" name={name} checked={id === chosen} onChange={() => onChoose(id)} />
          {text}
        </label>
      ))}
    </fieldset>
  );
}

function WhatCanFail({ lines }: { readonly lines: readonly string[] }): VNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <FooterAction onClick={() => setOpen(true)}>What can fail?</FooterAction>
      {isOpen && (
        <Dialog title="What can fail?" isOpen onClose={() => setOpen(false)} closesOnBackdropClick>
          <Assumptions lines={lines} />
        </Dialog>
      )}
    </>
  );
}
