import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { PuzzleSummary } from '#content/compiled.ts';
import { listCorePuzzles, listExtraPuzzles } from '#study/progress/course/core-puzzles.ts';
import { computePuzzleProgress, type PuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { CollapsibleRow } from '#view/features/page/collapsible-row.tsx';
import type { ConceptData } from './concept-data.ts';

type PuzzleWithProgress = Pick<PuzzleSummary, 'id' | 'title' | 'isExtra'> & PuzzleProgress;

/**
 * Lists the puzzles for a concept and its child concepts, core puzzles first. This row only appears once the puzzles
 * and the learner's progress have loaded, which is why it comes last on the page.
 */
export function PuzzleRows({ concept, childConcepts }: ConceptData): VNode | null {
  const { content, progress } = useServices();
  const [puzzles, setPuzzles] = useState<readonly PuzzleWithProgress[]>([]);
  useEffect(() => {
    const load = async () => {
      const [puzzleCatalogue, rowsResult] = await Promise.all([
        content.puzzles().catch(nullIfUnavailable),
        progress.rows('puzzle'),
      ]);
      const conceptPuzzles = (puzzleCatalogue?.puzzles ?? []).filter((puzzle) =>
        [concept, ...childConcepts].some(({ id }) => id === puzzle.concept),
      );
      const orderedPuzzles = [...listCorePuzzles(conceptPuzzles), ...listExtraPuzzles(conceptPuzzles)];
      const puzzleRows = rowsResult.ok ? rowsResult.value : [];
      setPuzzles(orderedPuzzles.map((puzzle) => ({ ...puzzle, ...computePuzzleProgress(puzzle, puzzleRows) })));
    };
    void load();
  }, []);
  if (puzzles.length === 0) return null;
  const links = puzzles.map(({ id, title, isExtra, rounds, isSolved }) => (
    <LinkRow key={id} href={href(`/puzzles/${id}/`)} end={isSolved ? 'solved' : formatCount(rounds.length, 'round')}>
      {title}
      {isExtra && <span class="quiet"> (extra)</span>}
    </LinkRow>
  ));
  return (
    <CollapsibleRow title="Puzzles">
      <div class="lines">{links}</div>
    </CollapsibleRow>
  );
}
