import type { VNode } from 'preact';
import type { PuzzleSummary } from '#content/compiled.ts';
import { countSolvedPuzzles, listCorePuzzles, listExtraPuzzles } from '#study/progress/course/core-puzzles.ts';
import { computePuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { formatPuzzleCount } from '#view/features/formatting/puzzle-count.ts';
import { PuzzleTiles, type PuzzleListProps } from './puzzle-tiles.tsx';
import { createPuzzlesModel } from './puzzles-model.ts';
import styles from './puzzles-screen.module.css';

type PuzzlesData = Omit<PuzzleListProps, 'rows'>;

export const puzzlesScreen: Screen<PuzzlesData> = {
  load: async (_params, content) => {
    const [{ puzzles }, { modules }, { concepts }, drawings] = await Promise.all([
      content.puzzles(),
      content.track(),
      content.deck(),
      content.drawings(),
    ]);
    return { puzzles, modules, drawings, concepts };
  },
  title: () => 'Puzzles',
  View: PuzzlesView,
};

function PuzzlesView({ data }: { readonly data: PuzzlesData }) {
  const { puzzles } = data;
  const model = useScreenModel(createPuzzlesModel);
  const list = { ...data, rows: model.rows.value };
  const core = listCorePuzzles(puzzles);
  const next = model.upNext(puzzles);
  const isRanked = core.some(({ difficulty }) => difficulty !== undefined);
  const Core = isRanked ? CoreByDifficulty : CoreByModule;
  return (
    <div class={`page ${styles.page}`} data-columns>
      <PageHeader title="Puzzles" back={{ path: '/practise/', name: 'Practise' }} />
      <p class="quiet">
        {puzzles.length === 0
          ? 'There are no puzzles yet.'
          : 'You control the network, the clocks and the failures. Reach each round’s goal, or show why it’s impossible.'}
      </p>
      <Core {...list} puzzles={core} next={next} hasSolved={countSolvedPuzzles(puzzles, list.rows) > 0} />
      <Extras {...list} puzzles={listExtraPuzzles(puzzles)} isAlone={core.length === 0} />
      <StorageNotice error={model.error.value} onRetry={() => void model.load()} />
    </div>
  );
}

interface CoreProps extends PuzzleListProps {
  readonly next: PuzzleSummary | undefined;
  readonly hasSolved: boolean;
}

/** The suggested puzzle is marked where it stands, so that the order never changes. */
function CoreByDifficulty({ next, hasSolved, ...list }: CoreProps): VNode {
  const { puzzles, rows } = list;
  const suggested = next ?? (hasSolved ? undefined : puzzles[0]);
  return (
    <section class="stack roomy">
      <div class={styles.heading}>
        <h2>Core puzzles</h2>
        <p class="quiet">Easiest first · {formatPuzzleCount(puzzles, rows)}</p>
      </div>
      <PuzzleTiles
        {...list}
        layout="beside"
        mark={suggested && { puzzle: suggested, label: next ? 'Up next' : 'Start here' }}
      />
    </section>
  );
}

/** For a course that gives no difficulties. Once a puzzle is solved, the next one takes the place of the easy ones. */
function CoreByModule({ next, hasSolved, ...list }: CoreProps): VNode {
  const first = list.puzzles.filter((puzzle) => (hasSolved ? puzzle === next : puzzle.isEasy));
  return (
    <>
      {first.length > 0 && (
        <section class="stack roomy">
          <h2>{hasSolved ? 'Up next' : 'Start with these'}</h2>
          <PuzzleTiles {...list} puzzles={first} layout="beside" />
        </section>
      )}
      <Modules {...list} puzzles={list.puzzles.filter((puzzle) => !first.includes(puzzle))} heading="h2" />
    </>
  );
}

/** They're unfolded for a learner who has played one, so that their progress stays in sight. */
function Extras({ isAlone, ...list }: PuzzleListProps & { readonly isAlone: boolean }): VNode | null {
  const { puzzles, rows } = list;
  if (puzzles.length === 0) return null;
  const solved = countSolvedPuzzles(puzzles, rows);
  const count = solved > 0 ? `${solved} of ${puzzles.length} solved` : `${puzzles.length} optional`;
  return (
    <Disclosure
      summary={
        <>
          <h2>Extra puzzles</h2> <span class={`quiet ${styles.count}`}>{count}</span>
        </>
      }
      isOpen={isAlone || puzzles.some((puzzle) => computePuzzleProgress(puzzle, rows).isTried)}
    >
      <div class="stack loose">
        <Modules {...list} heading="h3" />
      </div>
    </Disclosure>
  );
}

function Modules({ heading: Heading, ...list }: PuzzleListProps & { readonly heading: 'h2' | 'h3' }): VNode {
  return (
    <>
      {list.modules.map(({ id, title }) => {
        const own = list.puzzles.filter(({ module }) => module === id);
        if (own.length === 0) return null;
        return (
          <section key={id} class="stack roomy">
            <Heading>
              {id} {title}
            </Heading>
            <PuzzleTiles {...list} puzzles={own} layout="above" />
          </section>
        );
      })}
    </>
  );
}
