import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { looksLikeCode } from '#content/own-cards/looks-like-code.ts';
import type { TextRun, SideSegment } from '#content/own-cards/own-card-sides.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import { detectTextDirection } from '#view/ui/text/direction.ts';
import { renderHiddenBlank } from '#view/ui/text/markup.tsx';
import { loadAllStyles } from '#view/ui/styles/stylesheets.ts';
import styles from './card-face.module.css';
import type * as formattedTextModule from './formatted-text.tsx';

interface OwnCardSideProps {
  readonly segments: readonly SideSegment[];
  /** Whether the clozes are revealed. Until then, they show at most a hint. */
  readonly isShown: boolean;
  /** If true, `isCloze` marks the words that differ between two versions, which are highlighted instead of hidden. */
  readonly isDiff?: boolean;
}

/** A side that's longer than this uses the body text size. */
const MAX_SHORT_SIDE_CHARACTERS = 240;

const markdownRenderer = signal<typeof formattedTextModule | 'loading' | 'unavailable'>('loading');

/**
 * Loads the Markdown parser, which only formatted cards need. Call this in advance, so that such a card appears
 * immediately.
 */
export const loadMarkdownRenderer = (): Promise<typeof formattedTextModule | 'unavailable'> =>
  Promise.all([import('./formatted-text.tsx'), loadAllStyles()]).then(
    ([file]) => (markdownRenderer.value = file),
    () => (markdownRenderer.value = 'unavailable'),
  );

/** Renders one side of an own card. The learner's text is only ever inserted as text nodes, never as HTML. */
export function OwnCardSide({ segments, isShown, isDiff }: OwnCardSideProps) {
  const renderRun = ({ text, isCloze }: TextRun) => {
    if (!isCloze) return addBreakPoints(text);
    if (isDiff) return <mark data-differs>{addBreakPoints(text)}</mark>;
    // A hidden cloze's text is its hint, or a single space if it has none.
    return isShown || text !== ' ' ? (
      <b class={styles.gap}>{isShown ? addBreakPoints(text) : `[${text}]`}</b>
    ) : (
      renderHiddenBlank()
    );
  };
  const length = segments.flatMap(({ runs }) => runs).reduce((sum, { text }) => sum + text.length, 0);
  const size = length > MAX_SHORT_SIDE_CHARACTERS ? styles.long : undefined;
  const [firstSegment] = segments;
  // A Markdown side is always a single segment. If the renderer is unavailable, it's shown as plain text below.
  if (firstSegment?.kind === 'markdown') {
    const renderer = markdownRenderer.value;
    if (typeof renderer === 'object') {
      return <renderer.FormattedText runs={firstSegment.runs} {...{ isShown, renderRun, size }} />;
    }
    if (renderer === 'loading') {
      void loadMarkdownRenderer();
      return null;
    }
  }
  const proseTexts = segments.flatMap(({ kind, runs }) => (kind === 'text' ? runs.map(({ text }) => text) : []));
  return (
    <span
      class={classNames(styles.own, looksLikeCode(proseTexts.join('')) ? styles.typed : size)}
      dir={detectTextDirection(proseTexts.join(' '))}
    >
      {segments.map(({ kind, runs }) => {
        const content = runs.map(renderRun);
        if (kind === 'text' || kind === 'markdown') return content;
        return (
          <code dir="ltr" class={kind === 'block' ? styles.block : undefined}>
            {content}
          </code>
        );
      })}
    </span>
  );
}

/**
 * Lets a long path or identifier (over 20 ASCII characters without a space) wrap after `/`, `.`, `_` or `(`, so that it
 * doesn't have to break mid-word. `split` puts those long strings at the odd indices.
 */
const addBreakPoints = (text: string): ComponentChildren =>
  text
    .split(/([!-~]{21,})/)
    .map((segment, index) =>
      index % 2 ? segment.match(/[^/._(]+[/._(]*|[/._(]+/g)?.map((chunk) => [chunk, <wbr />]) : segment,
    );
