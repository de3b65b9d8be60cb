import { expect, test } from 'vitest';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import type { CardRow, PuzzleRow } from '#study/progress/projections/rows.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import { buildNextEvent, buildGradeEvent } from '#tests/support/histories.ts';

const NOON_MS = Date.UTC(2026, 2, 1, 12);

function rowsAfter(...bodies: readonly EventBody[]) {
  const log: LogEvent[] = [];
  bodies.forEach((body, index) => log.push(buildNextEvent(log, 'a', body, NOON_MS + index * 1000)));
  const rows = replayLog(log, fsrs);
  return {
    puzzle: rows.get('puzzle:silent-shop') as PuzzleRow | undefined,
    card: rows.get('card:lease') as CardRow | undefined,
  };
}

const tried = { puzzle: 'silent-shop', round: 'silence', rung: 'alone', hints: 0, wrongClaims: 0 } as const;
const left: EventBody = { kind: 'puzzleAttempted', ...tried, hints: 1, path: [0, 2] };
const solved: EventBody = { kind: 'puzzleSolved', ...tried, moves: 3, by: 'moves', isClean: true, cards: ['lease'] };
const predicted = (choice: string, isRight: boolean, grade: 'again' | null): EventBody => {
  const { dueDay, memoryBefore, retention } = buildGradeEvent([], 'lease', 'again', NOON_MS);
  return {
    kind: 'puzzlePredicted',
    puzzle: 'silent-shop',
    round: 'silence',
    choice,
    isRight,
    confidence: 'sure',
    card: 'lease',
    major: 1,
    outcome: grade && { grade, dueDay, memoryBefore, retention },
  };
};

test('a round that was left unfinished keeps its moves until it is solved', () => {
  expect(rowsAfter(left).puzzle?.rounds['silence']).toMatchObject({
    open: { path: [0, 2], hints: 1 },
    isSolved: false,
  });
  expect(rowsAfter(left, solved).puzzle?.rounds['silence']).toMatchObject({ open: null, isSolved: true });
});

test.each(['constructor', '__proto__', 'toString'])('a round can be named %s like any other', (round) => {
  const { puzzle } = rowsAfter({ ...left, round } as EventBody, { ...solved, round } as EventBody);
  expect(Object.entries(puzzle?.rounds ?? {})).toEqual([
    [round, { prediction: null, open: null, solves: [expect.objectContaining({ moves: 3 })], isSolved: true }],
  ]);
});

test('watching the worked example of a round does not solve it, but is remembered to choose the next difficulty', () => {
  const watched: EventBody = { ...solved, rung: 'watch', cards: [] };
  const row = rowsAfter(watched).puzzle;
  expect(row?.rounds['silence']).toMatchObject({ isSolved: false, solves: [{ rung: 'watch' }] });
  expect(row?.cards).toEqual([]);
});

test('solving a puzzle twice adds its cards only once', () => {
  expect(rowsAfter(solved, solved).puzzle?.cards).toEqual(['lease']);
});

test('only the first prediction counts', () => {
  const { puzzle } = rowsAfter(predicted('no', false, null), predicted('yes', true, null));
  expect(puzzle?.rounds['silence']?.prediction).toEqual({ choice: 'no', isRight: false });
});

test('a wrong prediction that the learner was sure of introduces its card and puts it first', () => {
  expect(rowsAfter(predicted('no', false, 'again')).card).toMatchObject({
    isSureAndWrong: true,
    firstOfDay: [false],
    reps: 1,
  });
  expect(rowsAfter(predicted('yes', true, null)).card).toBeUndefined();
});

test('a round counts as solved once it was solved alone, even if it is later watched', () => {
  const watched = { ...solved, rung: 'watch' } as const;
  expect(rowsAfter(watched).puzzle?.rounds['silence']?.isSolved).toBe(false);
  expect(rowsAfter(solved, watched).puzzle?.rounds['silence']?.isSolved).toBe(true);
});
