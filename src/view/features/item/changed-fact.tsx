import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Twin } from '#content/questions/item.ts';
import { PictureView } from '#view/figures/pictures/picture-view.tsx';
import type { TargetView } from '#view/figures/pictures/targets.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { AnswerDisclosure } from '#view/ui/answers/other-options.tsx';
import { stripFinalPunctuation } from './answer-feedback.ts';
import styles from './item.module.css';

/**
 * Shown after a wrong answer: the fact that the answer depends on, and the answer if that fact were different. Both
 * come from the item's twin, which is the same question with one fact changed.
 */
export function ChangedFact({ twin }: { readonly twin: Twin }): VNode {
  const { picture, difference, answer } = twin;
  // The diagram is only rendered when open, because it measures itself, which would force a layout of the closed panel.
  const [isOpen, setOpen] = useState(false);
  // Text written by an author is markup, but text that the build extracted from the diagram is plain.
  const renderFact = (side: 'fact' | 'instead'): VNode | string | undefined =>
    twin[side] === undefined ? difference?.[side] : <Prose text={stripFinalPunctuation(twin[side])} />;
  return (
    <div class={styles.twin}>
      <AnswerDisclosure summary="With one fact changed" isOpen={isOpen} onToggle={setOpen}>
        <dl>
          <dt class="quiet">Instead of</dt>
          <dd>{renderFact('fact')}</dd>
          <dt class="quiet">Suppose</dt>
          <dd>{renderFact('instead')}</dd>
        </dl>
        {isOpen && picture && <PictureView picture={picture} targets={difference?.parts.map(toChangedTarget) ?? []} />}
        <p>
          The answer would then be: <Prose as="strong" text={answer} />
        </p>
      </AnswerDisclosure>
    </div>
  );
}

/** Highlights a part of the diagram that the twin changes. It can't be tapped. */
const toChangedTarget = (id: string): TargetView => ({
  id,
  name: '',
  look: 'changed',
  isPressed: undefined,
  onTap: undefined,
});
