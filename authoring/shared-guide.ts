import type { Puzzle, Round } from '#content/puzzles/puzzle.ts';

/**
 * Merges the puzzle's shared guide into the round's own guide. The round's mistakes come first, and its other keys
 * replace the shared ones. The app and the solver only handle rounds in this merged form.
 */
export function mergeSharedGuide(round: Round, { guide: sharedGuide }: Pick<Puzzle, 'guide'>): Round {
  if (!sharedGuide) return round;
  const mistakes = [...(round.guide?.mistakes ?? []), ...(sharedGuide.mistakes ?? [])];
  return { ...round, guide: { ...sharedGuide, ...round.guide, mistakes } };
}
