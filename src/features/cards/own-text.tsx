import type { Stretch } from '#content/own-card-sides.ts';
import { hiddenBlank } from '#ui/text/markup.tsx';
import styles from './card-face.module.css';

interface OwnTextProps {
  readonly stretches: readonly Stretch[];
  /** Whether the gaps hold their words. Until then, they hold at most a hint. */
  readonly isShown: boolean;
}

/** One side of an own card, inline. Its words only ever become text nodes. */
export function OwnText({ stretches, isShown }: OwnTextProps) {
  const gap = (text: string) =>
    isShown || text !== ' ' ? <b class={styles.gap}>{isShown ? text : `[${text}]`}</b> : hiddenBlank();
  return (
    <span class={styles.own} dir="auto">
      {stretches.map(({ kind, runs }) => {
        const words = runs.map(({ text, isGap }) => (isGap ? gap(text) : text));
        return kind === 'text' ? words : <code class={kind === 'block' ? styles.block : undefined}>{words}</code>;
      })}
    </span>
  );
}
