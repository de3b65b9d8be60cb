import type { VNode } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { markupToPlainText } from '#content/text/markup.ts';
import { APPROVAL } from '#study/assessment/cases/case-answer.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { NoteField, updateNoteFields } from '#view/features/notes/note-field.tsx';
import type { WritingEditor } from '#view/features/writing/use-writing.ts';
import { Brief, Choice, DesignDisclosure, StepHeading, StepLayout } from './case-parts.tsx';
import type { CaseProps } from './case-props.ts';
import styles from './case.module.css';

interface ExplainStepProps extends CaseProps {
  readonly note: WritingEditor;
  readonly onBack: () => void;
}

/** Asks for the failure in the learner's own words, and then submits their picks. */
export function ExplainStep({ model, attempt, openCase: { item, draft }, note, onBack }: ExplainStepProps): VNode {
  const id = useId();
  const { sentence = APPROVAL, question } = draft.pairs;
  const { kind, caseBank } = model.state.value.assessment;
  const askedText = sentence !== APPROVAL && caseBank?.questions.find((entry) => entry.id === question)?.text;
  const quotedText = item.sentences.find((entry) => entry.id === sentence)?.text ?? item.requirements;
  const target = { module: '', title: `Case: ${item.title}`, quote: markupToPlainText(quotedText) };
  const type = (text: string): void => updateNoteFields(note, text === '' ? null : target, text);
  const submit = (): void => {
    // The learner may have gone back and picked another sentence since they typed.
    if (note.isLoaded) type(note.text('text'));
    void note.save();
    model.answer(null);
  };
  const fieldRef = useRef<HTMLTextAreaElement>(null);
  // On a small phone, the requirements can fill the screen and leave the question behind the Submit button.
  useLayoutEffect(() => {
    fieldRef.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const endsExam = kind === 'exam' && attempt.items.at(-1) === item.id;
  return (
    <>
      <StepLayout step="explain" picture={item.picture} brief={<Brief item={item} />}>
        <div class={`stack tight ${styles.picked}`} id={`${id}-pick`}>
          <p>
            <Choice item={item} id={sentence} />
          </p>
          {askedText && <p class="quiet">You’d ask: {askedText}</p>}
        </div>
        <StepHeading describedBy={`${id}-pick ${id}-hint`}>
          {sentence === APPROVAL ? 'What comes closest to going wrong?' : 'How does it fail?'}
        </StepHeading>
        <span hidden id={`${id}-hint`}>
          {HINT}
        </span>
        <NoteField editor={note} label={HINT} onInput={type} fieldRef={fieldRef} takesTyping />
        <div class={styles.folds}>
          <DesignDisclosure item={item} hasBrief={false} />
        </div>
      </StepLayout>
      <StudyFooter canScroll onBack={onBack}>
        <Button variant="go" onClick={submit}>
          {endsExam ? 'Submit and see results' : 'Submit'}
        </Button>
      </StudyFooter>
    </>
  );
}

const HINT = 'Say it aloud, or type it here. You can skip this.';
