import type { ComponentChildren, VNode } from 'preact';
import { useId, useLayoutEffect } from 'preact/hooks';
import { createRandom, hashText, shuffle } from '#base/random.ts';
import type { CaseFlaw, CaseItem } from '#content/questions/case.ts';
import { Prose } from '#view/figures/prose.tsx';
import { AnswerButtons } from '#view/ui/answers/answer-buttons.tsx';
import { AnsweredRow } from '#view/ui/answers/answered-options.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { Choice, DesignDisclosure, ReviewComment, StepHeading, StepLayout } from './case-parts.tsx';
import styles from './case.module.css';

interface FixStepProps {
  readonly item: CaseItem;
  readonly flaw: CaseFlaw;
  /** It's `undefined` until the learner has chosen, and `null` if they skipped the choice. */
  readonly chosenId: string | null | undefined;
  readonly onChoose: (id: string | null) => void;
  readonly onBack: () => void;
  /** The footer for after the choice. */
  readonly children: ComponentChildren;
}

/** Offers three fixes, and then shows what they cost and the review comment. The choice is neither marked nor logged. */
export function FixStep({ item, flaw, chosenId, onChoose, onBack, children }: FixStepProps): VNode {
  const id = useId();
  const fixes = shuffle(flaw.fixes, createRandom(hashText(item.id)));
  return (
    <>
      <StepLayout step="fix" picture={item.story.picture}>
        <p class={styles.picked} id={id}>
          <Choice item={item} id={flaw.sentence} />
        </p>
        <StepHeading describedBy={id}>How would you fix it?</StepHeading>
        {chosenId === undefined ? (
          <AnswerButtons
            options={fixes.map((fix) => ({ id: fix.id, text: <Prose text={fix.text} /> }))}
            onTap={onChoose}
          />
        ) : (
          <FixFeedback {...{ item, fixes, chosenId }} />
        )}
        <div class={styles.folds}>
          <DesignDisclosure item={item} />
        </div>
      </StepLayout>
      {chosenId === undefined ? (
        <StudyFooter canScroll onBack={onBack}>
          <Button onClick={() => onChoose(null)}>Skip</Button>
        </StudyFooter>
      ) : (
        children
      )}
    </>
  );
}

/** The chosen fix comes first, and has the focus. */
function FixFeedback({
  item,
  fixes,
  chosenId,
}: Pick<FixStepProps, 'item' | 'chosenId'> & Pick<CaseFlaw, 'fixes'>): VNode {
  const id = useId();
  const listRef = useFocus<HTMLDivElement>();
  const [first, ...others] = fixes.toSorted((a, b) => Number(b.id === chosenId) - Number(a.id === chosenId));
  useLayoutEffect(() => listRef.current?.scrollIntoView({ block: 'start' }), []);
  return (
    <>
      <div class={styles.chosenFix} ref={listRef} aria-describedby={id}>
        <ul class="stack">{first && <FixRow fix={first} isChosen={first.id === chosenId} />}</ul>
      </div>
      <ul class="stack" aria-label="The other fixes">
        {others.map((fix) => (
          <FixRow key={fix.id} fix={fix} isChosen={false} />
        ))}
      </ul>
      <ReviewComment item={item} id={id} />
    </>
  );
}

/** Only the learner's own choice is marked as right or wrong, because two of the fixes work. */
function FixRow({ fix, isChosen }: { readonly fix: CaseFlaw['fixes'][number]; readonly isChosen: boolean }): VNode {
  const { text, why, isRight = false } = fix;
  return (
    <AnsweredRow
      text={<Prose text={text} />}
      isRight={isChosen ? isRight : undefined}
      note={isRight ? 'Works, at a cost.' : 'Doesn’t work.'}
      why={<Prose text={why} />}
    />
  );
}
