import { useMemo } from 'preact/hooks';
import { hasMarkdownSyntax } from '#content/own-cards/markdown-syntax.ts';
import { diffCardSides, type DiffRun, type SideVersion } from '#content/own-cards/own-card-diff.ts';
import type { TextRun } from '#content/own-cards/own-card-sides.ts';
import styles from './card-side-diff.module.css';
import { OwnCardSide } from './own-card-side.tsx';

/** With more highlights than this, listening to both versions is quicker than listening to a list of differences. */
const MAX_SPOKEN_HIGHLIGHTS = 5;

/** Renders one version of a card's side, highlighting the words that aren't in the other version. */
export function CardSideDiffView({ side, other }: { readonly side: SideVersion; readonly other: SideVersion }) {
  const { markdownRuns: renderedRuns, sourceRuns } = useMemo(
    () => diffCardSides(side, other),
    [side.text, side.markup, other.text, other.markup],
  );
  const kind = hasMarkdownSyntax(renderedRuns.map(({ text }) => text).join('')) ? 'markdown' : 'text';
  const highlights = renderedRuns.filter(({ isChanged }) => isChanged).map(({ text }) => text);
  // A single run means that the whole side differs, so listing it would only repeat it.
  const shouldListHighlights =
    highlights.length > 0 && highlights.length <= MAX_SPOKEN_HIGHLIGHTS && renderedRuns.length > 1;
  return (
    <div class={styles.side} translate={false}>
      <OwnCardSide segments={[{ kind, runs: renderedRuns.map(toTextRun) }]} isShown isDiff />
      {/* Screen readers don't say which words are highlighted. */}
      {shouldListHighlights && <span class="hidden-text"> Only here: {highlights.join(', ')}</span>}
      {sourceRuns && (
        <div class={`quiet ${styles.typed}`}>
          The text is the same. This version is typed as:
          <OwnCardSide segments={[{ kind: 'text', runs: sourceRuns.map(toTextRun) }]} isShown isDiff />
        </div>
      )}
    </div>
  );
}

/** A highlight has to get through the Markdown parser just as a cloze does, so the renderer receives it as one. */
const toTextRun = ({ text, isChanged }: DiffRun): TextRun => ({ text, isCloze: isChanged });
