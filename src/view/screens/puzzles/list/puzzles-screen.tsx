import type { VNode } from 'preact';
import { ok } from '#base/result.ts';
import type { PuzzleSummary } from '#content/compiled.ts';
import {
  countSolvedPuzzles,
  listCorePuzzles,
  listExtraPuzzles,
  suggestPuzzle,
} from '#study/progress/course/core-puzzles.ts';
import { computePuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import type { Services } from '#device/services/services.ts';
import { readStanding } from '#device/services/study/read-standing.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { useProgress } from '#view/features/page/use-progress.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { formatPuzzleCount } from '#view/features/formatting/puzzle-count.ts';
import { PuzzleTiles, type PuzzleListProps } from './puzzle-tiles.tsx';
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

async function readPuzzles(services: Services) {
  const [rows, standing] = await Promise.all([services.progress.rows('puzzle'), readStanding(services)]);
  if (!rows.ok) return rows;
  return standing.ok ? ok({ rows: rows.value, knownSections: standing.value.known }) : standing;
}

function PuzzlesView({ data }: { readonly data: PuzzlesData }) {
  const { puzzles } = data;
  const { value, error, retry } = useProgress(readPuzzles, { kinds: ['puzzle', 'section', 'check'] });
  const listProps = { ...data, rows: value?.rows ?? [] };
  const corePuzzles = listCorePuzzles(puzzles);
  const readyPuzzles = puzzles.filter(({ section }) => value?.knownSections.has(section));
  const nextPuzzle = suggestPuzzle(readyPuzzles, listProps.rows);
  const hasDifficulties = corePuzzles.some(({ difficulty }) => difficulty !== undefined);
  const CorePuzzles = hasDifficulties ? CoreByDifficulty : CoreByModule;
  return (
    <div class={`page ${styles.page}`} data-columns>
      <PageHeader title="Puzzles" back={{ path: '/practise/', name: 'Practise' }} />
      <p class="quiet">
        {puzzles.length === 0
          ? 'There are no puzzles yet.'
          : 'You control the network, the clocks and the failures. Reach each round’s goal, or show why it’s impossible.'}
      </p>
      <CorePuzzles
        {...listProps}
        puzzles={corePuzzles}
        nextPuzzle={nextPuzzle}
        hasSolved={countSolvedPuzzles(puzzles, listProps.rows) > 0}
      />
      <ExtraPuzzles {...listProps} puzzles={listExtraPuzzles(puzzles)} hasNoCorePuzzles={corePuzzles.length === 0} />
      <StorageNotice error={error} onRetry={retry} />
    </div>
  );
}

interface CorePuzzlesProps extends PuzzleListProps {
  /** The puzzle to suggest. */
  readonly nextPuzzle: PuzzleSummary | undefined;
  /** Whether the learner has solved any puzzle. */
  readonly hasSolved: boolean;
}

/**
 * Lists the core puzzles, easiest first. The suggested puzzle is labelled in place rather than moved to the top, so
 * that the order never changes.
 */
function CoreByDifficulty({ nextPuzzle, hasSolved, ...listProps }: CorePuzzlesProps): VNode {
  const { puzzles, rows } = listProps;
  const suggestedPuzzle = nextPuzzle ?? (hasSolved ? undefined : puzzles[0]);
  return (
    <section class="stack roomy">
      <div class={styles.heading}>
        <h2>Core puzzles</h2>
        <p class="quiet">Easiest first · {formatPuzzleCount(puzzles, rows)}</p>
      </div>
      <PuzzleTiles
        {...listProps}
        layout="beside"
        mark={suggestedPuzzle && { puzzle: suggestedPuzzle, label: nextPuzzle ? 'Up next' : 'Start here' }}
      />
    </section>
  );
}

/**
 * Lists the core puzzles by module, for a course that doesn't rate their difficulty. The easy puzzles are featured at
 * the top until the learner has solved any puzzle. After that, the suggested puzzle is featured.
 */
function CoreByModule({ nextPuzzle, hasSolved, ...listProps }: CorePuzzlesProps): VNode {
  const featuredPuzzles = listProps.puzzles.filter((puzzle) => (hasSolved ? puzzle === nextPuzzle : puzzle.isEasy));
  return (
    <>
      {featuredPuzzles.length > 0 && (
        <section class="stack roomy">
          <h2>{hasSolved ? 'Up next' : 'Start with these'}</h2>
          <PuzzleTiles {...listProps} puzzles={featuredPuzzles} layout="beside" />
        </section>
      )}
      <PuzzlesByModule
        {...listProps}
        puzzles={listProps.puzzles.filter((puzzle) => !featuredPuzzles.includes(puzzle))}
        heading="h2"
      />
    </>
  );
}

/**
 * A collapsible list of the extra puzzles. It starts expanded if there are no core puzzles, or if the
 * learner has played an extra one, so that their progress stays visible.
 */
function ExtraPuzzles({
  hasNoCorePuzzles,
  ...listProps
}: PuzzleListProps & { readonly hasNoCorePuzzles: boolean }): VNode | null {
  const { puzzles, rows } = listProps;
  if (puzzles.length === 0) return null;
  const solvedCount = countSolvedPuzzles(puzzles, rows);
  const countText = solvedCount > 0 ? `${solvedCount} of ${puzzles.length} solved` : `${puzzles.length} optional`;
  return (
    <Disclosure
      summary={
        <>
          <h2>Extra puzzles</h2> <span class={`quiet ${styles.count}`}>{countText}</span>
        </>
      }
      isOpen={hasNoCorePuzzles || puzzles.some((puzzle) => computePuzzleProgress(puzzle, rows).isTried)}
    >
      <div class="stack loose">
        <PuzzlesByModule {...listProps} heading="h3" />
      </div>
    </Disclosure>
  );
}

function PuzzlesByModule({
  heading: Heading,
  ...listProps
}: PuzzleListProps & { readonly heading: 'h2' | 'h3' }): VNode {
  return (
    <>
      {listProps.modules.map(({ id, title }) => {
        const modulePuzzles = listProps.puzzles.filter(({ module }) => module === id);
        if (modulePuzzles.length === 0) return null;
        return (
          <section key={id} class="stack roomy">
            <Heading>
              {id} {title}
            </Heading>
            <PuzzleTiles {...listProps} puzzles={modulePuzzles} layout="above" />
          </section>
        );
      })}
    </>
  );
}
