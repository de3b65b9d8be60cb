import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Twin } from '#content/questions/item.ts';
import { PictureView } from '#view/figures/pictures/picture-view.tsx';
import type { TargetView } from '#view/figures/pictures/targets.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { AnswerDisclosure } from '#view/ui/answers/other-options.tsx';
import { stripFinalPunctuation } from './answer-feedback.ts';
import styles from './item.module.css';

/** After a miss: the fact on which the answer depends, and what the answer would be with another one. */
export function ChangedFact({ twin }: { readonly twin: Twin }): VNode {
  const { picture, difference, answer } = twin;
  // A picture measures itself, which would force a layout of the closed fold.
  const [isOpen, setOpen] = useState(false);
  // An author's words are markup, while those that the build has taken from the picture are plain text.
  const words = (side: 'fact' | 'instead'): VNode | string | undefined =>
    twin[side] === undefined ? difference?.[side] : <Prose text={stripFinalPunctuation(twin[side])} />;
  return (
    <div class={styles.twin}>
      <AnswerDisclosure summary="With one fact changed" isOpen={isOpen} onToggle={setOpen}>
        <dl>
          <dt class="quiet">Instead of</dt>
          <dd>{words('fact')}</dd>
          <dt class="quiet">Suppose</dt>
          <dd>{words('instead')}</dd>
        </dl>
        {isOpen && picture && <PictureView picture={picture} targets={difference?.parts.map(outlineOf) ?? []} />}
        <p>
          The answer would then be: <Prose as="strong" text={answer} />
        </p>
      </AnswerDisclosure>
    </div>
  );
}

const outlineOf = (id: string): TargetView => ({
  id,
  name: '',
  look: 'changed',
  isPressed: undefined,
  onTap: undefined,
});
