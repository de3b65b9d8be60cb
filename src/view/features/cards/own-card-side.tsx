import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { looksLikeCode } from '#content/own-cards/looks-like-code.ts';
import type { TextRun, SideSegment } from '#content/own-cards/own-card-sides.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import { detectTextDirection } from '#view/ui/text/direction.ts';
import { renderHiddenBlank } from '#view/ui/text/markup.tsx';
import { loadAllStyles } from '#view/ui/styles/stylesheets.ts';
import styles from './card-face.module.css';
import type * as formatted from './formatted-text.tsx';

interface OwnTextProps {
  readonly segments: readonly SideSegment[];
  /** Whether the gaps hold their words. Until then, they hold at most a hint. */
  readonly isShown: boolean;
  /** Whether the gaps stand for the words in which two versions differ. */
  readonly isDiff?: boolean;
}

/** A longer side is set in the size of running text. */
const BRIEF_CHARACTERS = 240;

const formatting = signal<typeof formatted | 'loading' | 'unavailable'>('loading');

/** Only a learner with formatted cards loads the parser. Call this ahead of such a card, so that it appears at once. */
export const loadMarkdownRenderer = (): Promise<typeof formatted | 'unavailable'> =>
  Promise.all([import('./formatted-text.tsx'), loadAllStyles()]).then(
    ([file]) => (formatting.value = file),
    () => (formatting.value = 'unavailable'),
  );

/** One side of an own card. Its words only ever become text nodes. */
export function OwnCardSide({ segments, isShown, isDiff }: OwnTextProps) {
  const wordsOf = ({ text, isCloze }: TextRun) => {
    if (!isCloze) return breakable(text);
    if (isDiff) return <mark data-differs>{breakable(text)}</mark>;
    return isShown || text !== ' ' ? (
      <b class={styles.gap}>{isShown ? breakable(text) : `[${text}]`}</b>
    ) : (
      renderHiddenBlank()
    );
  };
  const length = segments.flatMap(({ runs }) => runs).reduce((sum, { text }) => sum + text.length, 0);
  const size = length > BRIEF_CHARACTERS ? styles.long : undefined;
  const [first] = segments;
  if (first?.kind === 'markdown') {
    const loaded = formatting.value;
    if (typeof loaded === 'object')
      return <loaded.FormattedText runs={first.runs} {...{ isShown, renderRun: wordsOf, size }} />;
    if (loaded === 'loading') {
      void loadMarkdownRenderer();
      return null;
    }
  }
  const prose = segments.flatMap(({ kind, runs }) => (kind === 'text' ? runs.map(({ text }) => text) : []));
  return (
    <span
      class={classNames(styles.own, looksLikeCode(prose.join('')) ? styles.typed : size)}
      dir={detectTextDirection(prose.join(' '))}
    >
      {segments.map(({ kind, runs }) => {
        const words = runs.map(wordsOf);
        if (kind === 'text' || kind === 'markdown') return words;
        return (
          <code dir="ltr" class={kind === 'block' ? styles.block : undefined}>
            {words}
          </code>
        );
      })}
    </span>
  );
}

/** A long path or name may break after its slashes and dots, so that it need not break inside a word. */
const breakable = (text: string): ComponentChildren =>
  text
    .split(/([!-~]{21,})/)
    .map((piece, at) => (at % 2 ? piece.match(/[^/._(]+[/._(]*|[/._(]+/g)?.map((part) => [part, <wbr />]) : piece));
