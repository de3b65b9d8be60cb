import { counted } from '#base/counted.ts';
import type { Drawings, ModuleSummary, PuzzleSummary } from '#content/compiled.ts';
import { puzzleProgress, type PuzzleProgress } from '#progress/course/puzzle-progress.ts';
import { href } from '#services/device/navigation-service.ts';
import { Beads } from '#ui/drawing/beads.tsx';
import { DrawingView } from '#ui/drawing/drawing-view.tsx';
import { Tile } from '#ui/drawing/tile.tsx';
import { PageHeader } from '#features/page/page-header.tsx';
import { useWatched } from '#features/page/screen-model.ts';
import type { Screen } from '#features/page/screen.ts';
import grid from '#features/page/tile-grid.module.css';
import { StorageNotice } from '#features/saving/storage-notice.tsx';
import { createPuzzlesModel } from './puzzles-model.ts';
import styles from './puzzles-screen.module.css';

interface PuzzlesData {
  readonly puzzles: readonly PuzzleSummary[];
  readonly modules: readonly ModuleSummary[];
  /** By concept. */
  readonly names: Readonly<Record<string, string>>;
  readonly drawings: Drawings;
}

export const puzzlesScreen: Screen<PuzzlesData> = {
  load: async (_params, content) => {
    const [{ puzzles }, { modules }, { concepts }, drawings] = await Promise.all([
      content.puzzles(),
      content.track(),
      content.deck(),
      content.drawings(),
    ]);
    return { puzzles, modules, drawings, names: Object.fromEntries(concepts.map(({ id, name }) => [id, name])) };
  },
  title: () => 'Puzzles',
  View: PuzzlesView,
};

function PuzzlesView({ data: { puzzles, modules, names, drawings } }: { readonly data: PuzzlesData }) {
  const model = useWatched(createPuzzlesModel);
  const progressOf = (puzzle: PuzzleSummary) => puzzleProgress(puzzle, model.rows.value);
  // Once a puzzle is solved, the easy ones stand among the others, and the next one takes their place.
  const hasSolved = puzzles.some((puzzle) => progressOf(puzzle).isSolved);
  const next = model.upNext(puzzles);
  const first = puzzles.filter((puzzle) => (hasSolved ? puzzle === next : puzzle.isEasy));
  const listOf = (shown: readonly PuzzleSummary[], layout: 'beside' | 'above') => (
    <ul class={grid[layout]}>
      {shown.map((puzzle) => (
        <li key={puzzle.id}>
          <Tile
            href={href(`/puzzles/${puzzle.id}/`)}
            hue={modules.find(({ id }) => id === puzzle.module)?.hue}
            layout={layout}
            picture={<DrawingView drawing={drawings[`puzzle:${puzzle.id}`]} isDecorative />}
            title={puzzle.title}
            note={
              <>
                {names[puzzle.concept]} <Rounds puzzle={puzzle} {...progressOf(puzzle)} />
              </>
            }
          />
        </li>
      ))}
    </ul>
  );
  return (
    <div class={`page ${styles.page}`} data-columns>
      <PageHeader title="Puzzles" back={{ path: '/practise/', name: 'Practise' }} />
      <p class="quiet">
        {puzzles.length === 0
          ? 'There are no puzzles yet.'
          : 'You control the network, the clocks and the failures. Reach each round’s goal, or show why it’s impossible.'}
      </p>
      {first.length > 0 && (
        <section class="stack roomy">
          <h2>{hasSolved ? 'Up next' : 'Start with these'}</h2>
          {listOf(first, 'beside')}
        </section>
      )}
      {modules.map(({ id, title }) => {
        const own = puzzles.filter((puzzle) => puzzle.module === id && !first.includes(puzzle));
        if (own.length === 0) return null;
        return (
          <section key={id} class="stack roomy">
            <h2>
              {id} {title}
            </h2>
            {listOf(own, 'above')}
          </section>
        );
      })}
      <StorageNotice error={model.error.value} onRetry={() => void model.load()} />
    </div>
  );
}

function Rounds({ puzzle, rounds, isTried, isSolved }: PuzzleProgress & { readonly puzzle: PuzzleSummary }) {
  const untried = `${counted(puzzle.rounds.length, 'round')}${puzzle.hasRepair ? ' and a fix' : ''}`;
  const solved = rounds.filter(Boolean).length;
  const begun = solved === 0 ? 'tried' : `${solved} of ${rounds.length} solved`;
  const unsolved = isTried ? begun : untried;
  return (
    <span class={styles.rounds}>
      <Beads beads={rounds.map((isLit) => ({ isLit }))} />
      <span>{isSolved ? 'solved' : unsolved}</span>
    </span>
  );
}
