import type { Puzzle, Round } from '#content/puzzles/puzzle.ts';
import type { RunTimeline } from '#content/simulations/run-timeline.ts';

type TimelineSource = Pick<Puzzle, 'timeline' | 'hides'>;

export type PuzzleTimelineOptions = RunTimeline & Pick<Puzzle, 'hides'>;

/**
 * Returns the options for drawing a puzzle's runs. `hides` names the facts that the board leaves out. If `repair` has
 * its own `timeline` or `hides`, it replaces the puzzle's.
 */
export const getPuzzleTimelineOptions = (puzzle: TimelineSource, repair?: TimelineSource): PuzzleTimelineOptions => ({
  ...(repair?.timeline ?? puzzle.timeline),
  hides: repair?.hides ?? puzzle.hides,
});

/** Returns the options for drawing a round's runs. Each key in the round's `timeline` overrides the puzzle's. */
export const getRoundTimelineOptions = (
  puzzle: TimelineSource,
  round: Pick<Round, 'timeline'>,
): PuzzleTimelineOptions => ({
  ...getPuzzleTimelineOptions(puzzle),
  ...round.timeline,
});
