import { useMemo } from 'preact/hooks';
import { hasMarkdownSyntax } from '#content/own-cards/markdown-escapes.ts';
import { diffCardSides, type SideVersion } from '#content/own-cards/own-card-diff.ts';
import styles from './card-side-diff.module.css';
import { OwnCardSide } from './own-card-side.tsx';

/** With more marks than this, listening to both versions is quicker than listening to a list. */
const MOST_SPOKEN_MARKS = 5;

/** One version of a side as it looks on its card, with the words marked that the other version does not have. */
export function CardSideDiffView({ side, other }: { readonly side: SideVersion; readonly other: SideVersion }) {
  const { shown, typed } = useMemo(
    () => diffCardSides(side, other),
    [side.text, side.markup, other.text, other.markup],
  );
  const kind = hasMarkdownSyntax(shown.map(({ text }) => text).join('')) ? 'markdown' : 'text';
  const marks = shown.filter(({ isCloze }) => isCloze).map(({ text }) => text);
  const isListed = marks.length > 0 && marks.length <= MOST_SPOKEN_MARKS && shown.length > 1;
  return (
    <div class={styles.side} translate={false}>
      <OwnCardSide segments={[{ kind, runs: shown }]} isShown isDiff />
      {/* Screen readers do not say which words are marked. */}
      {isListed && <span class="hidden-text"> Only here: {marks.join(', ')}</span>}
      {typed && (
        <div class={`quiet ${styles.typed}`}>
          The text is the same. This version is typed as:
          <OwnCardSide segments={[{ kind: 'text', runs: typed }]} isShown isDiff />
        </div>
      )}
    </div>
  );
}
