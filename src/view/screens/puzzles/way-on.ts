import type { PuzzleSummary } from '#content/compiled.ts';
import type { Day } from '#planner/day.ts';
import { href } from '#services/device/navigation-service.ts';
import { wayAfterSection } from '#features/day/way-on.tsx';
import { nextPuzzle } from './next-puzzle.ts';
import type { PuzzleModel } from './puzzle-model.ts';

export interface PuzzleWay {
  readonly label: string;
  readonly href: string;
  /** The course is offered after every round, and anything else only after the last. */
  readonly isCourse: boolean;
  readonly day: Day | null;
}

/**
 * A puzzle that was opened at the ending of its section, as `query` says, leads where that ending does. Any other offers the
 * next puzzle that the player is ready for.
 */
export function wayAfterPuzzle(
  model: PuzzleModel,
  day: Day | null,
  puzzles: readonly PuzzleSummary[],
  query: string,
): PuzzleWay {
  const { puzzle, state } = model;
  const { rows, standing } = state.value;
  const params = new URLSearchParams(query);
  const way = day && params.get('from') === 'lesson' ? wayAfterSection(day, puzzle.section, params.has('again')) : null;
  if (way?.step) return { label: 'Continue the course', href: href(way.path), isCourse: true, day };
  const taught = puzzles.filter(({ section }) => standing.known.has(section));
  const next = nextPuzzle(taught, rows ?? [], puzzle.id);
  if (next) return { label: `Next: ${next.title}`, href: href(`/puzzles/${next.id}/`), isCourse: false, day };
  return { label: 'All puzzles', href: href('/puzzles/'), isCourse: false, day };
}
