import type { PuzzleSummary } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { getActionAfterSection, getNextDayAction, type NextAction } from '#view/features/day/next-action.tsx';
import { MINUTES_PATH } from '#view/features/day/task-labels.ts';
import { findNextPuzzle } from '#study/progress/course/core-puzzles.ts';
import type { PuzzleModel } from './puzzle-model.ts';

export interface PuzzleNextAction {
  readonly label: string;
  readonly href: string;
  /** Whether this action continues the course. If so, it's offered even before the puzzle is solved. */
  readonly continuesCourse: boolean;
  /**
   * The day's own next action. Once the puzzle is solved it becomes the main button, and a course step that's outside
   * today's plan (its `ahead`) is offered beside it.
   */
  readonly plannedAction?: NextAction;
  /** `undefined` while loading, and `null` if there's no overview, such as when the log is empty or can't be read. */
  readonly dayOverview: DayOverview | null | undefined;
}

/**
 * Returns where to go after a puzzle. With `from=lesson` in `query` and a next course step, that's wherever the ending
 * of the puzzle's section leads, which follows the day's plan. Otherwise, it's the day's next task. If there's none and
 * the player didn't come from Today, it's the next unsolved core puzzle from a section that they know, or else the list.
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
  if (sectionAction?.path === MINUTES_PATH) {
    return { ...courseAction, label: sectionAction.label, href: href(MINUTES_PATH) };
  }
  if (dayOverview && (params.get('from') === 'today' || dayOverview.plan.open.length > 0)) {
    const plannedAction = getNextDayAction(dayOverview);
    const { label, path } = plannedAction;
    return { label, href: href(path), continuesCourse: false, plannedAction, dayOverview };
  }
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
