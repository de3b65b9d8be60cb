import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { counted } from '#base/counted.ts';
import type { PuzzleSummary } from '#content/compiled.ts';
import { puzzleProgress, type PuzzleProgress } from '#progress/course/puzzle-progress.ts';
import { href } from '#services/device/navigation-service.ts';
import { useServices } from '#services/services.ts';
import { nullIfUnavailable } from '#services/content/null-if-unavailable.ts';
import { LinkRow } from '#ui/controls/link-row.tsx';

type PlayedPuzzle = Pick<PuzzleSummary, 'id' | 'title'> & PuzzleProgress;

/** Links to the puzzles of a concept. There are none until the puzzles and the learner's progress have been read. */
export function usePuzzleRows(concept: string): readonly VNode[] {
  const { content, progress } = useServices();
  const [puzzles, setPuzzles] = useState<readonly PlayedPuzzle[]>([]);
  useEffect(() => {
    const load = async () => {
      const [index, rows] = await Promise.all([content.puzzles().catch(nullIfUnavailable), progress.rows('puzzle')]);
      const own = index?.puzzles.filter((puzzle) => puzzle.concept === concept);
      const played = rows.ok ? rows.value : [];
      setPuzzles((own ?? []).map((puzzle) => ({ ...puzzle, ...puzzleProgress(puzzle, played) })));
    };
    void load();
  }, []);
  return puzzles.map(({ id, title, rounds, isSolved }) => (
    <LinkRow key={id} href={href(`/puzzles/${id}/`)} end={isSolved ? 'solved' : counted(rounds.length, 'round')}>
      {title}
    </LinkRow>
  ));
}
