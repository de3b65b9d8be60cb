import type { ComponentChildren, VNode } from 'preact';
import { useId, useLayoutEffect } from 'preact/hooks';
import { createRandom, hashText, shuffle } from '#base/random.ts';
import type { CaseFlaw, CaseItem } from '#content/questions/case.ts';
import { Prose } from '#view/figures/prose.tsx';
import { AnswerButtons } from '#view/ui/answers/answer-buttons.tsx';
import { AnsweredRow } from '#view/ui/answers/answered-options.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { Choice, DesignDisclosure, Requirements, ReviewComment, StepHeading, StepLayout } from './case-parts.tsx';
import styles from './case.module.css';

interface FixStepProps {
  readonly item: CaseItem;
  readonly flaw: CaseFlaw;
  /** It's `undefined` until the learner has chosen, and `null` if they skipped the choice. */
  readonly chosenId: string | null | undefined;
  readonly onChoose: (id: string) => void;
  readonly onBack: () => void;
  /** The footer. */
  readonly children: ComponentChildren;
}

/** Offers three fixes, and then shows what they cost and the review comment. The choice is neither marked nor logged. */
export function FixStep({ item, flaw, chosenId, onChoose, onBack, children }: FixStepProps): VNode {
  const id = useId();
  const fixes = shuffle(flaw.fixes, createRandom(hashText(item.id)));
  return (
    <>
      <StepLayout step="fix" picture={item.story.picture} brief={<Requirements item={item} />}>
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
          <FixFeedback {...{ item, flaw, chosenId }} />
        )}
        <div class={styles.folds}>
          <DesignDisclosure item={item} />
          <div class={styles.links}>
            <Button variant="quiet" onClick={onBack}>
              Back to the failure
            </Button>
          </div>
        </div>
      </StepLayout>
      {children}
    </>
  );
}

/** Shows the chosen fix and the best one before the review comment, which proposes the best one. */
function FixFeedback({ item, flaw: { fixes }, chosenId }: Pick<FixStepProps, 'item' | 'flaw' | 'chosenId'>): VNode {
  const id = useId();
  const firstRef = useFocus<HTMLDivElement>();
  useLayoutEffect(() => {
    firstRef.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const rows = fixes.map(({ id: fixId, text, why, isRight = false }, index) => (
    <AnsweredRow
      key={fixId}
      text={<Prose text={text} />}
      // Only the learner's own choice gets a tick or a cross, because two of the fixes work.
      isRight={fixId === chosenId ? isRight : undefined}
      note={describeFix(isRight, index)}
      why={<Prose text={why} />}
    />
  ));
  const firstIndex = Math.max(
    0,
    fixes.findIndex((fix) => fix.id === chosenId),
  );
  const otherRows = rows.filter((_, index) => index !== 0 && index !== firstIndex);
  return (
    <>
      <div class={styles.chosenFix} ref={firstRef} aria-describedby={id}>
        <ul class="stack">
          {rows[firstIndex]}
          {firstIndex !== 0 && rows[0]}
        </ul>
      </div>
      <ReviewComment item={item} id={id} />
      <h2 class="kicker">{otherRows.length === 1 ? 'The other fix' : 'The other fixes'}</h2>
      <ul class="stack">{otherRows}</ul>
    </>
  );
}

/** Authors list the best fix first. */
function describeFix(isRight: boolean, index: number): string {
  if (!isRight) return 'Doesn’t work.';
  return index === 0 ? 'The best fit here.' : 'Works too.';
}
