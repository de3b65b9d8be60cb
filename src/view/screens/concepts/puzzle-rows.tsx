import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import { ok } from '#base/result.ts';
import { listCorePuzzles, listExtraPuzzles } from '#study/progress/course/core-puzzles.ts';
import { computePuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { CollapsibleRow } from '#view/features/page/collapsible-row.tsx';
import { useProgress } from '#view/features/page/use-progress.ts';
import type { ConceptData } from './concept-data.ts';

/**
 * Lists the puzzles for a concept and its child concepts, core puzzles first. This row only appears once the puzzles
 * and the learner's progress have loaded, which is why it comes last on the page.
 */
export function PuzzleRows({ concept, childConcepts }: ConceptData): VNode | null {
  const { value: catalogue } = useProgress(async ({ content }) => ok(await content.puzzles()), { kinds: [] });
  const { value: rows = [], isLoaded } = useProgress(({ progress }) => progress.rows('puzzle'), { kinds: ['puzzle'] });
  if (!catalogue || !isLoaded) return null;
  const conceptPuzzles = catalogue.puzzles.filter((puzzle) =>
    [concept, ...childConcepts].some(({ id }) => id === puzzle.concept),
  );
  const orderedPuzzles = [...listCorePuzzles(conceptPuzzles), ...listExtraPuzzles(conceptPuzzles)];
  const puzzles = orderedPuzzles.map((puzzle) => ({ ...puzzle, ...computePuzzleProgress(puzzle, rows) }));
  if (puzzles.length === 0) return null;
  const links = puzzles.map(({ id, title, isExtra, roundCount, isSolved }) => (
    <LinkRow key={id} href={href(`/puzzles/${id}/`)} end={isSolved ? 'solved' : formatCount(roundCount, 'round')}>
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
