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

/** Reads a puzzle of the course whose first round is changed, and returns it as the app gets it. */
function read(id: string, change: Partial<Round>, rest: (puzzle: Puzzle) => Partial<Puzzle> = () => ({})) {
  const puzzle = course.puzzles.find(({ value }) => value.id === id)?.value;
  assert(puzzle?.rounds[0], `the course has the puzzle ${id}`);
  const puzzles = [{ ...puzzle, rounds: [{ ...puzzle.rounds[0], ...change }], ...rest(puzzle) }];
  const parsed = parseCourse(toContentFiles({ ...validFixture(), puzzles }), runSimulation);
  assert(parsed.ok, 'the puzzle is well formed');
  const result = parsed.value.puzzles[0]?.value;
  return {
    round: result?.rounds[0],
    repair: result?.repair,
    issues: checkAllPuzzleGames(parsed.value).map(formatIssue),
  };
}

function runOf(simulation: Simulation): Run {
  const filled = expandRuns({ simulation }, runSimulation);
  if (!filled.ok) throw new Error(filled.error.map(({ reason }) => reason).join('\n'));
  return filled.value as Run;
}

const textsOf = (simulation: Simulation): readonly string[] => runOf(simulation).events.map(({ text }) => text);

describe('a puzzle', () => {
  test.for([
    ['stored at', 'confirmed by'],
    ['stored', 'confirmed by'],
    ['at nobody', 'confirmed by nobody'],
  ] as const)('that marks “%s” marks “%s”', ([former, present]) => {
    const { round, issues } = read('new-then-old', { marks: ['→ nothing', former] });
    expect(issues).toEqual([]);
    expect(round?.marks).toEqual(['→ nothing', present]);
  });

  test('has the marks of its repair reworded too', () => {
    const { repair } = read('new-then-old', {}, (puzzle) => ({
      repair: puzzle.repair && { ...puzzle.repair, marks: ['stored at'] },
    }));
    expect(repair?.marks).toContain('confirmed by');
  });

  test('is still told about a mark that no release had', () => {
    expect(read('new-then-old', { marks: ['stored by'] }).issues).toEqual([
      expect.stringContaining('no machine says “stored by”'),
    ]);
  });

  test('explains the move that it names by its line, as the first release did', () => {
    const { round, issues } = read('new-then-old', { why: [{ of: 'Client 1 asks: write x', text: 'It begins.' }] });
    expect(issues).toEqual([]);
    expect(round?.why).toEqual([{ of: 'Client 1 writes x', text: 'It begins.' }]);
  });
});

describe('a figure', () => {
  const pods = { protocol: 'kubernetes-replica-set' };

  test('makes the moves that name a node by its former name, and keeps its own sentences', () => {
    const says = [{ of: 'Its cache crashes.', text: 'The cache is lost.' }];
    const simulation = { ...pods, moves: ['Crash Its cache', 'Restart Its cache'], says };
    expect(textsOf(simulation)).toEqual(expect.arrayContaining(['The cache is lost.', 'Cache starts again.']));
    expect(runOf(simulation).simulation?.moves).toEqual(['Crash Cache', 'Restart Cache']);
  });

  test('has its timed faults', () => {
    const timed = { seed: 1, until: 5, faults: [{ at: 1, move: 'Crash Its cache' }] };
    expect(textsOf({ ...pods, timed })).toContain('Cache crashes.');
  });

  test('may give a node its former name back', () => {
    const names = ['API server', 'Its cache', 'Controller'];
    const timed = { seed: 1, until: 5, faults: [{ at: 1, move: 'Crash Its cache' }] };
    expect(textsOf({ ...pods, names, timed })).toContain('Its cache crashes.');
  });

  test('counts nth among the steps that had the same sentence', () => {
    const simulation = {
      protocol: 'quorum-register',
      requests: [[], [], [], [{ kind: 'write', value: 'x' }, { kind: 'read' }]],
      timed: { seed: 1, until: 1000 },
    };
    const present = textsOf(simulation);
    const second = present.indexOf('Client 1: writes x back.');
    expect(present.slice(0, second)).toContain('Client 1: writes x.');
    const says = [{ of: 'Client 1: stores x.', nth: 2, text: 'The reader writes.' }];
    expect(textsOf({ ...simulation, says })).toEqual(present.with(second, 'The reader writes.'));
  });

  test('decides an answer by former words', () => {
    const options = [{ said: ['Its cache crashes'] }, { unsaid: ['Its cache crashes'] }];
    expect(resolveCorrectOptions(options, { ...pods, moves: ['Crash Its cache'] }, runSimulation)).toEqual({
      ok: true,
      value: [{ isRight: true }, { isRight: false }],
    });
  });
});

test('a step starts with the moves that it names in former words', () => {
  const system = { protocol: 'raft-steps' };
  const ask = { kind: 'move' as const, prompt: '', system, goal: { breaks: '' }, moves: 1, missed: '' };
  const start = ['S1 is elected by S1, S2', 'S1 appends an entry of its term'];
  const { steps } = resolveStepAnswers([{ id: 'elect', ask: { ...ask, start } }], runSimulation);
  expect(steps[0]?.ask).toEqual({
    ...ask,
    start: ['S1 wins an election with the votes of S1 and S2', 'S1 appends a new entry to its log'],
  });
});

test('the names of moves, the faults of the lab and the values in conditions are reworded', () => {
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

test('words that the simulator still says mean only what they say', () => {
  const phrases = ['confirmed by A', 'stored twice'];
  expect(migratePartialQuote({ protocol: 'quorum-register' }, 'mark', 'stored', phrases)).toEqual(['stored']);
  expect(migratePartialQuote({ protocol: 'paxos' }, 'mark', 'stored at', phrases)).toEqual(['stored at']);
});
