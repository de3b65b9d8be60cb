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
  readonly continuesCourse: boolean;
  /**
   * Set if the next course step is outside today's plan. After the last round, this action becomes the main button, and
   * the course step (its `ahead`) is offered beside it.
   */
  readonly plannedAction?: NextAction;
  /** `undefined` while loading, and `null` if there's no overview, such as when the log is empty or can't be read. */
  readonly dayOverview: DayOverview | null | undefined;
}

/**
 * Returns where to go after a puzzle. If `query` has `from=lesson` and there's a next course step, that's wherever the
 * ending of the puzzle's section leads. Otherwise, it's the next unsolved core puzzle from a section that the player
 * knows, or else the puzzle list.
 */
export function getActionAfterPuzzle(
  model: PuzzleModel,
  dayOverview: PuzzleNextAction['dayOverview'],
  puzzles: readonly PuzzleSummary[],
  query: string,
): PuzzleNextAction {
  const { puzzle, state } = model;
  const { rows, standing } = state.value;
  const params = new URLSearchParams(query);
  // `again` means that the player was rereading the section.
  const sectionAction =
    dayOverview && params.get('from') === 'lesson'
      ? getActionAfterSection(dayOverview, puzzle.section, params.has('again'))
      : null;
  const courseAction = { label: 'Continue the course', continuesCourse: true, dayOverview };
  if (sectionAction?.ahead) {
    return { ...courseAction, href: href(sectionAction.ahead.path), plannedAction: sectionAction };
  }
  if (sectionAction?.step) return { ...courseAction, href: href(sectionAction.path) };
  const readyPuzzles = puzzles.filter(({ section }) => standing.known.has(section));
  const nextPuzzle = findNextPuzzle(readyPuzzles, rows ?? [], puzzle.id);
  if (nextPuzzle) {
    return {
      label: `Next: ${nextPuzzle.title}`,
      href: href(`/puzzles/${nextPuzzle.id}/`),
      continuesCourse: false,
      dayOverview,
    };
  }
  return { label: 'All puzzles', href: href('/puzzles/'), continuesCourse: false, dayOverview };
}
