import type { PuzzleSummary } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { getActionAfterSection, type NextAction } from '#view/features/day/next-action.tsx';
import { findNextPuzzle } from './next-puzzle.ts';
import type { PuzzleModel } from './puzzle-model.ts';

export interface PuzzleNextAction {
  readonly label: string;
  readonly href: string;
  /** Whether this action continues the course. If so, it's offered after every round, not just the last. */
  readonly isCourse: boolean;
  /** Replaces the main button after the last round, if today's plan has no more course steps. */
  readonly planned?: NextAction;
  /** `undefined` while the log loads. */
  readonly day: DayOverview | null | undefined;
}

/**
 * Returns where to go after a puzzle. If `query` says that it was opened from the end of its section, that's wherever
 * the section's ending leads. Otherwise, it's the next puzzle that the player is ready for.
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
  const sectionAction =
    day && params.get('from') === 'lesson' ? getActionAfterSection(day, puzzle.section, params.has('again')) : null;
  const courseAction = { label: 'Continue the course', isCourse: true, day };
  if (sectionAction?.ahead) return { ...courseAction, href: href(sectionAction.ahead.path), planned: sectionAction };
  if (sectionAction?.step) return { ...courseAction, href: href(sectionAction.path) };
  const readyPuzzles = puzzles.filter(({ section }) => standing.known.has(section));
  const nextPuzzle = findNextPuzzle(readyPuzzles, rows ?? [], puzzle.id);
  if (nextPuzzle) {
    return { label: `Next: ${nextPuzzle.title}`, href: href(`/puzzles/${nextPuzzle.id}/`), isCourse: false, day };
  }
  return { label: 'All puzzles', href: href('/puzzles/'), isCourse: false, day };
}
