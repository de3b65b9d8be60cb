/** Small components that several sections of a review use. */
import type { VNode } from 'preact';
import { TextWithCode } from '#view/ui/text/text-with-code.tsx';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';
import styles from './design-review-screen.module.css';

export const Bullets = ({ texts }: { readonly texts: readonly string[] }): VNode => (
  <ul class="bullets">
    {texts.map((text) => (
      <li key={text}>
        <TextWithCode text={text} />
      </li>
    ))}
  </ul>
);

interface DisclosureTitleProps {
  readonly id?: string;
  readonly title: string;
  readonly note: string;
}

export const DisclosureTitle = ({ id, title, note }: DisclosureTitleProps): VNode => (
  <span class={styles.foldTitle}>
    <span id={id}>
      <TextWithCode text={title} />
      {WORD_SEPARATOR}
    </span>
    <span class="quiet">{note}</span>
  </span>
);

/** Links to the risks with these numbers. Following a link also opens that risk's details. */
export function RelatedRisks({ numbers }: { readonly numbers: readonly number[] }): VNode | null {
  if (numbers.length === 0) return null;
  return (
    <p class={`quiet ${styles.crossLinks}`}>
      Related risks
      {WORD_SEPARATOR}
      {numbers.map((number) => (
        <a
          key={number}
          href={`#risk-${number}`}
          aria-label={`risk ${number}`}
          onClick={() => openDisclosureById(`risk-${number}`)}
        >
          <span>{number}</span>
        </a>
      ))}
    </p>
  );
}

/** Opens the first disclosure inside the element with this ID. */
export function openDisclosureById(id: string): void {
  document.getElementById(id)?.querySelector('details')?.toggleAttribute('open', true);
}
