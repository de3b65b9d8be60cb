import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { Deck, Drawings, ModuleSummary, PuzzleSummary } from '#content/compiled.ts';
import { findOpenGoal, computePuzzleProgress, type PuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { ProgressDots } from '#view/ui/drawing/progress-dots.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import gridStyles from '#view/features/page/tile-grid.module.css';
import styles from './puzzles-screen.module.css';

export interface PuzzleListProps {
  readonly puzzles: readonly PuzzleSummary[];
  readonly modules: readonly ModuleSummary[];
  readonly concepts: Deck['concepts'];
  readonly drawings: Drawings;
  /** The learner's stored progress in each puzzle. */
  readonly rows: readonly PuzzleRow[];
}

interface PuzzleTilesProps extends PuzzleListProps {
  /**
   * Where the picture goes relative to the text. With `beside`, a tile also shows the key concept and the first
   * required round's goal.
   */
  readonly layout: 'beside' | 'above';
  /** A puzzle to highlight with a label, such as "Up next". */
  readonly mark?: { readonly puzzle: PuzzleSummary; readonly label: string } | undefined;
}

export function PuzzleTiles({ puzzles, modules, concepts, drawings, rows, layout, mark }: PuzzleTilesProps): VNode {
  const findConceptById = (id: string | undefined) => concepts.find((concept) => concept.id === id);
  const isWide = layout === 'beside';
  return (
    <ul class={gridStyles[layout]}>
      {puzzles.map((puzzle) => {
        // A concept's `below` is the ID of the key concept that it belongs to.
        const concept = findConceptById(puzzle.concept);
        return (
          <li key={puzzle.id}>
            <Tile
              href={href(`/puzzles/${puzzle.id}/`)}
              hue={modules.find(({ id }) => id === puzzle.module)?.hue}
              layout={layout}
              picture={<DrawingView drawing={drawings[`puzzle:${puzzle.id}`]} isDecorative />}
              kicker={isWide && (findConceptById(concept?.below) ?? concept)?.name}
              title={puzzle.title}
              note={
                <>
                  {isWide ? findOpenGoal(puzzle, []) : concept?.name}{' '}
                  <RoundProgress puzzle={puzzle} {...computePuzzleProgress(puzzle, rows)} />
                  {mark?.puzzle === puzzle && <strong class={styles.mark}> {mark.label}</strong>}
                </>
              }
            />
          </li>
        );
      })}
    </ul>
  );
}

function RoundProgress({
  puzzle,
  rounds,
  roundCount,
  isTried,
  isSolved,
}: PuzzleProgress & { readonly puzzle: PuzzleSummary }): VNode {
  const solvedFlags = rounds.slice(0, roundCount);
  const needsFix = roundCount > puzzle.rounds.length;
  const untriedText = needsFix
    ? `${formatCount(puzzle.rounds.length, 'round')} and a fix`
    : formatCount(roundCount, 'round');
  const solvedCount = solvedFlags.filter(Boolean).length;
  const triedText = solvedCount === 0 ? 'tried' : `${solvedCount} of ${solvedFlags.length} solved`;
  const unsolvedText = isTried ? triedText : untriedText;
  return (
    <span class={styles.rounds}>
      <ProgressDots dots={solvedFlags.map((isLit) => ({ isLit }))} />
      <span>{isSolved ? 'solved' : unsolvedText}</span>
    </span>
  );
}
