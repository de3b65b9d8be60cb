/** Small components that several sections of a review use. */
import type { VNode } from 'preact';
import { WithCode } from '#view/ui/text/text-with-code.tsx';
import { WORD_GAP } from '#view/ui/text/word-separator.ts';
import styles from './design-review-screen.module.css';

export const Bullets = ({ texts }: { readonly texts: readonly string[] }): VNode => (
  <ul class="bullets">
    {texts.map((text) => (
      <li key={text}>
        <WithCode text={text} />
      </li>
    ))}
  </ul>
);

interface FoldTitleProps {
  readonly id?: string;
  readonly title: string;
  readonly note: string;
}

export const FoldTitle = ({ id, title, note }: FoldTitleProps): VNode => (
  <span class={styles.foldTitle}>
    <span id={id}>
      <WithCode text={title} />
      {WORD_GAP}
    </span>
    <span class="quiet">{note}</span>
  </span>
);

export function RelatedRisks({ numbers }: { readonly numbers: readonly number[] }): VNode | null {
  if (numbers.length === 0) return null;
  return (
    <p class={`quiet ${styles.crossLinks}`}>
      Related risks
      {WORD_GAP}
      {numbers.map((number) => (
        <a key={number} href={`#risk-${number}`} aria-label={`risk ${number}`} onClick={() => unfold(`risk-${number}`)}>
          <span>{number}</span>
        </a>
      ))}
    </p>
  );
}

export function unfold(id: string): void {
  document.getElementById(id)?.querySelector('details')?.toggleAttribute('open', true);
}
