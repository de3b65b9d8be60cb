import type { PuzzleSummary } from '#content/compiled.ts';
import { href } from '#services/device/navigation-service.ts';
import type { Day } from '#features/day/read-day.ts';
import { wayOn as wayOfDay } from '#features/day/way-on.tsx';
import { nextPuzzle } from './next-puzzle.ts';
import type { PuzzleModel } from './puzzle-model.ts';

export interface WayOn {
  readonly label: string;
  readonly href: string;
  /** The course is offered after every round, and anything else only after the last. */
  readonly isCourse: boolean;
}

/** Follows the day's plan if the player has read the puzzle's section, and otherwise offers a puzzle that they are ready for. */
export function wayOn(model: PuzzleModel, day: Day | null, puzzles: readonly PuzzleSummary[]): WayOn {
  const { puzzle, hasRead } = model;
  const { rows } = model.state.value;
  if (hasRead(puzzle.section) && (day?.plan.course || day?.plan.failed)) {
    const { label, path } = wayOfDay(day);
    return {
      label: day.plan.onward.kind === 'course' ? 'Go on with the course' : label,
      href: href(path),
      isCourse: true,
    };
  }
  const taught = puzzles.filter(({ section }) => hasRead(section));
  const next = nextPuzzle(taught, rows ?? [], puzzle.id);
  if (next) return { label: `Next: ${next.title}`, href: href(`/puzzles/${next.id}/`), isCourse: false };
  return { label: 'All puzzles', href: href('/puzzles/'), isCourse: false };
}
