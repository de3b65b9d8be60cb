import type { PuzzleSummary } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { getActionAfterSection, type NextAction } from '#view/features/day/next-action.tsx';
import { findNextPuzzle } from './next-puzzle.ts';
import type { PuzzleModel } from './puzzle-model.ts';

export interface PuzzleNextAction {
  readonly label: string;
  readonly href: string;
  /** The course is offered after every round, and anything else only after the last. */
  readonly isCourse: boolean;
  /** Takes over the main button after the last round, if today's plan has no more of the course. */
  readonly planned?: NextAction;
  /** `undefined` while the log loads. */
  readonly day: DayOverview | null | undefined;
}

/**
 * A puzzle that was opened at the ending of its section, as `query` says, leads where that ending does. Any other offers the
 * next puzzle that the player is ready for.
 */
export function getActionAfterPuzzle(
  model: PuzzleModel,
  day: PuzzleNextAction['day'],
  puzzles: readonly PuzzleSummary[],
  query: string,
): PuzzleNextAction {
  const { puzzle, state } = model;
  const { rows, standing } = state.value;
  const params = new URLSearchParams(query);
  const way =
    day && params.get('from') === 'lesson' ? getActionAfterSection(day, puzzle.section, params.has('again')) : null;
  const course = { label: 'Continue the course', isCourse: true, day };
  if (way?.ahead) return { ...course, href: href(way.ahead.path), planned: way };
  if (way?.step) return { ...course, href: href(way.path) };
  const taught = puzzles.filter(({ section }) => standing.known.has(section));
  const next = findNextPuzzle(taught, rows ?? [], puzzle.id);
  if (next) return { label: `Next: ${next.title}`, href: href(`/puzzles/${next.id}/`), isCourse: false, day };
  return { label: 'All puzzles', href: href('/puzzles/'), isCourse: false, day };
}
