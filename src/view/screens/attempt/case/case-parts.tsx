/** The parts that a case's steps share. */
import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { StructuredPicture } from '#content/figures/picture.ts';
import type { CaseItem } from '#content/questions/case.ts';
import { APPROVAL } from '#study/assessment/cases/case-answer.ts';
import { PictureView } from '#view/figures/pictures/picture-view.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import styles from './case.module.css';

interface StepLayoutProps {
  readonly step: 'read' | 'pick' | 'explain' | 'verdict' | 'fix';
  readonly picture: StructuredPicture;
  /** Goes above the picture, which it explains. On a laptop, both stay in view while the sentences scroll. */
  readonly brief?: ComponentChildren;
  readonly children: ComponentChildren;
}

export function StepLayout({ step, picture, brief, children }: StepLayoutProps): VNode {
  useLayoutEffect(() => {
    window.scrollTo(0, 0);
  }, []);
  return (
    <article class={styles.case} data-case={step}>
      <div class={styles.picture} data-diagram="picture">
        {brief && <div class={`stack ${styles.briefs}`}>{brief}</div>}
        <div class={styles.scene}>
          <PictureView picture={picture} />
        </div>
      </div>
      <div class="stack roomy">{children}</div>
    </article>
  );
}

interface StepHeadingProps {
  /** The IDs of the elements that a screen reader reads after the heading. */
  readonly describedBy: string;
  readonly children: ComponentChildren;
}

export const StepHeading = ({ describedBy, children }: StepHeadingProps): VNode => (
  <h1 class={styles.heading} tabIndex={-1} ref={useFocus<HTMLHeadingElement>()} aria-describedby={describedBy}>
    {children}
  </h1>
);

export const Requirements = ({ item }: { readonly item: CaseItem }): VNode => (
  <p class={styles.brief}>
    <b>Required:</b> <Prose text={item.requirements} />
  </p>
);

export const Brief = ({ item }: { readonly item: CaseItem }): VNode => (
  <>
    <Requirements item={item} />
    <p class={styles.brief}>
      <b>Facts:</b> <Prose text={item.facts} />
    </p>
  </>
);

/** One of the sentences with its number, or the choice to approve them all. */
export function Choice({ item, id }: { readonly item: CaseItem; readonly id: string }): VNode {
  const index = item.sentences.findIndex((sentence) => sentence.id === id);
  return (
    <span class={styles.choice}>
      <span class={styles.number}>{id === APPROVAL ? <span aria-hidden>–</span> : index + 1}</span>{' '}
      <Prose as="span" text={item.sentences[index]?.text ?? 'None. I’d approve this design.'} />
    </span>
  );
}

/** The whole design, collapsed, for the steps that only show a part of it. */
export const DesignDisclosure = ({
  item,
  hasBrief = true,
}: {
  readonly item: CaseItem;
  readonly hasBrief?: boolean;
}): VNode => (
  <Disclosure summary="See the design again">
    {hasBrief && <Brief item={item} />}
    {item.sentences.map(({ id }) => (
      <p key={id}>
        <Choice item={item} id={id} />
      </p>
    ))}
  </Disclosure>
);

export const Assumptions = ({ lines }: { readonly lines: readonly string[] }): VNode => (
  <ul class="bullets">
    {lines.map((line) => (
      <Prose as="li" key={line} text={line} />
    ))}
  </ul>
);

export const ReviewComment = ({ item, id }: { readonly item: CaseItem; readonly id: string }): VNode => (
  <section class={`stack tight ${styles.quote}`} id={id}>
    <h2 class="kicker">What you could write in a design review</h2>
    <Prose as="p" text={item.comment} />
  </section>
);
