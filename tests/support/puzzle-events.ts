/** Builds the event for a puzzle round that was solved without help. */
export const buildPuzzleSolved = (puzzle: string, round: string) =>
  ({
    kind: 'puzzleSolved',
    puzzle,
    round,
    rung: 'alone',
    hints: 0,
    wrongClaims: 0,
    moves: 1,
    by: 'moves',
    isClean: true,
    cards: [],
  }) as const;
