import type { Puzzle, Round } from '#content/puzzles/puzzle.ts';

/** The round with its puzzle's guide merged into its own, which is the only form that the app and the solver handle. */
export function mergeSharedGuide(round: Round, { guide: shared }: Pick<Puzzle, 'guide'>): Round {
  if (!shared) return round;
  const mistakes = [...(round.guide?.mistakes ?? []), ...(shared.mistakes ?? [])];
  return { ...round, guide: { ...shared, ...round.guide, mistakes } };
}
