import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { Deck, Drawings, ModuleSummary, PuzzleSummary } from '#content/compiled.ts';
import { findOpenGoal, computePuzzleProgress, type PuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { ProgressDots } from '#view/ui/drawing/progress-dots.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import grid from '#view/features/page/tile-grid.module.css';
import styles from './puzzles-screen.module.css';

export interface PuzzleListProps {
  readonly puzzles: readonly PuzzleSummary[];
  readonly modules: readonly ModuleSummary[];
  readonly concepts: Deck['concepts'];
  readonly drawings: Drawings;
  readonly rows: readonly PuzzleRow[];
}

interface PuzzleTilesProps extends PuzzleListProps {
  /** A tile whose picture is beside its words has room for the key concept and the first goal. */
  readonly layout: 'beside' | 'above';
  readonly mark?: { readonly puzzle: PuzzleSummary; readonly label: string } | undefined;
}

export function PuzzleTiles({ puzzles, modules, concepts, drawings, rows, layout, mark }: PuzzleTilesProps): VNode {
  const findConcept = (id: string | undefined) => concepts.find((concept) => concept.id === id);
  const isWide = layout === 'beside';
  return (
    <ul class={grid[layout]}>
      {puzzles.map((puzzle) => {
        const concept = findConcept(puzzle.concept);
        return (
          <li key={puzzle.id}>
            <Tile
              href={href(`/puzzles/${puzzle.id}/`)}
              hue={modules.find(({ id }) => id === puzzle.module)?.hue}
              layout={layout}
              picture={<DrawingView drawing={drawings[`puzzle:${puzzle.id}`]} isDecorative />}
              kicker={isWide && (findConcept(concept?.below) ?? concept)?.name}
              title={puzzle.title}
              note={
                <>
                  {isWide ? findOpenGoal(puzzle, []) : concept?.name}{' '}
                  <Rounds puzzle={puzzle} {...computePuzzleProgress(puzzle, rows)} />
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

function Rounds({ puzzle, rounds, isTried, isSolved }: PuzzleProgress & { readonly puzzle: PuzzleSummary }): VNode {
  const untried = `${formatCount(puzzle.rounds.length, 'round')}${puzzle.hasRepair ? ' and a fix' : ''}`;
  const solved = rounds.filter(Boolean).length;
  const begun = solved === 0 ? 'tried' : `${solved} of ${rounds.length} solved`;
  const unsolved = isTried ? begun : untried;
  return (
    <span class={styles.rounds}>
      <ProgressDots dots={rounds.map((isLit) => ({ isLit }))} />
      <span>{isSolved ? 'solved' : unsolved}</span>
    </span>
  );
}
