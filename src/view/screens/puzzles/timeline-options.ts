import type { Puzzle, Round } from '#content/puzzles/puzzle.ts';
import type { RunTimeline } from '#content/simulations/run-timeline.ts';

type Told = Pick<Puzzle, 'timeline' | 'hides'>;

export type PuzzleTimelineOptions = RunTimeline & Pick<Puzzle, 'hides'>;

/** How the runs of a puzzle are shown, or those of its repair, whose own keys come first. */
export const getPuzzleTimelineOptions = (puzzle: Told, repair?: Told): PuzzleTimelineOptions => ({
  ...(repair?.timeline ?? puzzle.timeline),
  hides: repair?.hides ?? puzzle.hides,
});

/** How the runs of a round are shown. Each key of its timeline replaces the puzzle's. */
export const getRoundTimelineOptions = (puzzle: Told, round: Pick<Round, 'timeline'>): PuzzleTimelineOptions => ({
  ...getPuzzleTimelineOptions(puzzle),
  ...round.timeline,
});
