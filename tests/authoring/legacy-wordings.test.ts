/**
 * Courses written for earlier releases may quote the simulator's old wording, which is migrated when they're parsed.
 */
import { describe, expect, test } from 'vitest';
import { migrateCondition, migrateSystem, migrateWhatIf } from '#authoring/legacy-wordings/conditions.ts';
import { migratePartialQuote } from '#authoring/legacy-wordings/quotes.ts';
import { formatIssue } from '#authoring/issue.ts';
import { resolveCorrectOptions } from '#authoring/parse/resolve-options.ts';
import { resolveStepAnswers } from '#authoring/parse/resolve-step-answers.ts';
import { parseCourse } from '#authoring/parse/parse.ts';
import { runSimulation } from '#authoring/parse/run-simulation.ts';
import { expandRuns } from '#authoring/parse/expand-runs.ts';
import { checkAllPuzzleGames } from '#authoring/prove/puzzle-issues.ts';
import { assert } from '#base/assert.ts';
import { loadParsedCourse } from '#build/compiled-content.ts';
import type { Run } from '#content/figures/figure.ts';
import type { Puzzle, Round } from '#content/puzzles/puzzle.ts';
import type { Simulation } from '#content/simulations/simulation.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { toContentFiles, validFixture } from './fixture.ts';

const course = loadParsedCourse(repositoryRoot);

/**
 * Edits one of the course's puzzles, keeping only its first round. Returns the parsed round, the puzzle's repair round
 * (in which the player fixes the system) and any issues.
 */
function parseEditedPuzzle(
  id: string,
  roundOverrides: Partial<Round>,
  getPuzzleOverrides: (puzzle: Puzzle) => Partial<Puzzle> = () => ({}),
) {
  const puzzle = course.puzzles.find(({ value }) => value.id === id)?.value;
  assert(puzzle?.rounds[0], `the course has the puzzle ${id}`);
  const puzzles = [{ ...puzzle, rounds: [{ ...puzzle.rounds[0], ...roundOverrides }], ...getPuzzleOverrides(puzzle) }];
  const parseResult = parseCourse(toContentFiles({ ...validFixture(), puzzles }), runSimulation);
  assert(parseResult.ok, 'the puzzle is well formed');
  const parsedPuzzle = parseResult.value.puzzles[0]?.value;
  return {
    round: parsedPuzzle?.rounds[0],
    repair: parsedPuzzle?.repair,
    issues: checkAllPuzzleGames(parseResult.value).map(formatIssue),
  };
}

function simulateRun(simulation: Simulation): Run {
  const result = expandRuns({ simulation }, runSimulation);
  if (!result.ok) throw new Error(result.error.map(({ reason }) => reason).join('\n'));
  return result.value as Run;
}

const getEventTexts = (simulation: Simulation): readonly string[] =>
  simulateRun(simulation).events.map(({ text }) => text);

describe('a puzzle', () => {
  test.for([
    ['stored at', 'confirmed by'],
    ['stored', 'confirmed by'],
    ['at nobody', 'confirmed by nobody'],
  ] as const)('has the old mark “%s” migrated to “%s”', ([oldMark, newMark]) => {
    const { round, issues } = parseEditedPuzzle('new-then-old', { marks: ['→ nothing', oldMark] });
    expect(issues).toEqual([]);
    expect(round?.marks).toEqual(['→ nothing', newMark]);
  });

  test('has its repair’s marks migrated too', () => {
    const { repair } = parseEditedPuzzle('new-then-old', {}, (puzzle) => ({
      repair: puzzle.repair && { ...puzzle.repair, marks: ['stored at'] },
    }));
    expect(repair?.marks).toContain('confirmed by');
  });

  test('still gets an error for a mark that never existed in any release', () => {
    expect(parseEditedPuzzle('new-then-old', { marks: ['stored by'] }).issues).toEqual([
      expect.stringContaining('no machine says “stored by”'),
    ]);
  });

  test('can explain a move by quoting its wording from the first release', () => {
    const { round, issues } = parseEditedPuzzle('new-then-old', {
      why: [{ of: 'Client 1 asks: write x', text: 'It begins.' }],
    });
    expect(issues).toEqual([]);
    expect(round?.why).toEqual([{ of: 'Client 1 writes x', text: 'It begins.' }]);
  });
});

describe('a figure', () => {
  const podSimulation = { protocol: 'kubernetes-replica-set' };

  test('can use a node’s old name in its moves, and keeps its custom narration', () => {
    const says = [{ of: 'Its cache crashes.', text: 'The cache is lost.' }];
    const simulation = { ...podSimulation, moves: ['Crash Its cache', 'Restart Its cache'], says };
    expect(getEventTexts(simulation)).toEqual(expect.arrayContaining(['The cache is lost.', 'Cache starts again.']));
    expect(simulateRun(simulation).simulation?.moves).toEqual(['Crash Cache', 'Restart Cache']);
  });

  test('can use a node’s old name in its timed faults', () => {
    const timed = { seed: 1, until: 5, faults: [{ at: 1, move: 'Crash Its cache' }] };
    expect(getEventTexts({ ...podSimulation, timed })).toContain('Cache crashes.');
  });

  test('may give a node its old name back', () => {
    const names = ['API server', 'Its cache', 'Controller'];
    const timed = { seed: 1, until: 5, faults: [{ at: 1, move: 'Crash Its cache' }] };
    expect(getEventTexts({ ...podSimulation, names, timed })).toContain('Its cache crashes.');
  });

  test('counts `nth` among the steps that shared the same old sentence', () => {
    const simulation = {
      protocol: 'quorum-register',
      requests: [[], [], [], [{ kind: 'write', value: 'x' }, { kind: 'read' }]],
      timed: { seed: 1, until: 1000 },
    };
    const currentTexts = getEventTexts(simulation);
    // A read ends by writing its value back. The old wording was “stores x” for both the write and the write-back, so
    // `nth: 2` means the write-back.
    const writeBackIndex = currentTexts.indexOf('Client 1: writes x back.');
    expect(currentTexts.slice(0, writeBackIndex)).toContain('Client 1: writes x.');
    const says = [{ of: 'Client 1: stores x.', nth: 2, text: 'The reader writes.' }];
    expect(getEventTexts({ ...simulation, says })).toEqual(currentTexts.with(writeBackIndex, 'The reader writes.'));
  });

  test('can use old wording to decide which option is correct', () => {
    const options = [{ said: ['Its cache crashes'] }, { unsaid: ['Its cache crashes'] }];
    expect(resolveCorrectOptions(options, { ...podSimulation, moves: ['Crash Its cache'] }, runSimulation)).toEqual({
      ok: true,
      value: [{ isRight: true }, { isRight: false }],
    });
  });
});

test('a step can use old wording for its starting moves', () => {
  const system = { protocol: 'raft-steps' };
  const ask = { kind: 'move' as const, prompt: '', system, goal: { breaks: '' }, moves: 1, missed: '' };
  const start = ['S1 is elected by S1, S2', 'S1 appends an entry of its term'];
  const { steps } = resolveStepAnswers([{ id: 'elect', ask: { ...ask, start } }], runSimulation);
  expect(steps[0]?.ask).toEqual({
    ...ask,
    start: ['S1 wins an election with the votes of S1 and S2', 'S1 appends a new entry to its log'],
  });
});

test('move names, lab faults and values in conditions are migrated', () => {
  const system = { protocol: 'kubernetes-replica-set', moves: ['deliver', 'drop to Its cache'] };
  expect(migrateSystem(system, system).moves).toEqual(['deliver', 'drop to Cache']);
  const whatIf = course.whatIfs.find(({ value }) => value.protocol === system.protocol)?.value;
  assert(whatIf, 'the lab has a question about a replica set');
  expect(migrateWhatIf({ ...whatIf, faults: [{ at: 1, move: 'Pause Its cache' }] }).faults).toEqual([
    { at: 1, move: 'Pause Cache' },
  ]);
  expect(migrateCondition({ protocol: 'latency-map' }, { not: { is: '74 ms', of: 'reads' } })).toEqual({
    not: { is: '74', of: 'reads' },
  });
});

test('a quote isn’t migrated if the simulator still produces it, or if it’s for another protocol', () => {
  const phrases = ['confirmed by A', 'stored twice'];
  expect(migratePartialQuote({ protocol: 'quorum-register' }, 'mark', 'stored', phrases)).toEqual(['stored']);
  expect(migratePartialQuote({ protocol: 'paxos' }, 'mark', 'stored at', phrases)).toEqual(['stored at']);
});
