import { describe, expect, test } from 'vitest';
import type { Puzzle, Round } from '#content/puzzles/puzzle.ts';
import { lintFixtureAfter, puzzlePath, validPuzzle } from '../fixture.ts';

const puzzleFile = puzzlePath('both-ways-at-once');

const impossibleTruth: Round['truth'] = { kind: 'impossible', states: 1, depth: 0, digest: 'd', bounds: ['one ferry'] };

/** Adds one puzzle to the fixture course, applies `edit` to it, and returns the linter's issues. */
const lintPuzzle = (edit: (puzzle: Puzzle, round: Round) => void) =>
  lintFixtureAfter(({ puzzles }) => {
    const puzzle = validPuzzle();
    edit(puzzle, puzzle.rounds[0] as Round);
    puzzles.push(puzzle);
  });

test('a course is valid with or without puzzles', () => {
  expect(lintFixtureAfter(() => undefined)).toEqual([]);
  expect(lintPuzzle(() => undefined)).toEqual([]);
});

test('an impossible round is valid if exactly one of its reasons is true', () =>
  expect(
    lintPuzzle((_, round) => {
      round.truth = impossibleTruth;
      // A reason's `why` says what's wrong with it, so the true reason is the one without a `why`.
      delete round.reasons![2]?.why;
    }),
  ).toEqual([]));

describe('the linter reports a mistake in a puzzle:', () => {
  const cases: readonly (readonly [string, (puzzle: Puzzle, round: Round) => void, string])[] = [
    ['its module', (puzzle) => (puzzle.module = '9.2'), 'section: there is no section two-harbours in module 9.2'],
    [
      'its concept',
      (puzzle) => Object.assign(puzzle, { concept: 'lost', cards: [] }),
      'concept: there is no concept lost',
    ],
    ['its section', (puzzle) => (puzzle.section = 'lost'), 'section: there is no section lost in module 9.1'],
    ['a card', (puzzle) => (puzzle.cards = ['lost']), 'cards[0]: there is no card lost'],
    [
      'a concept that its text links to',
      (_, round) => (round.ask = 'Mind the [tide](concept:lost).'),
      'rounds[0].ask: there is no concept lost',
    ],
    [
      'the option that is right',
      (_, round) => (round.prediction.answer = 'lost'),
      'rounds[0].prediction.answer: there is no option lost',
    ],
    [
      'a trap that is there twice',
      (_, round) => round.traps.push(...round.traps),
      'rounds[0].traps: the id wait is used more than once',
    ],
    [
      'a round that is there twice',
      (puzzle, round) => puzzle.rounds.push(round),
      'rounds: the id two-ferries is used more than once',
    ],
    [
      'a limit of the search that is not explained in words',
      (_, round) => (round.system.within = { atMost: 3, of: 'ferries' }),
      'rounds[0].system.bounds: a limit of the search must also be explained in words',
    ],
    [
      'a round without a proof',
      (_, round) => delete round.truth,
      'rounds[0].truth: there is no proof yet; run npm run prove',
    ],
    [
      'a change without its rule in a few words',
      (_, round) => (round.change = 'Now the tide turns.'),
      'rounds[0].rule: a change needs its rule in a few words',
    ],
    [
      'a reason that is there twice',
      (_, round) => (round.reasons![1] = { text: 'The harbour has one berth.', why: 'It has two.' }),
      'rounds[0].reasons: two of them have the same text',
    ],
    [
      'a reason that is much longer than the others',
      (_, round) =>
        (round.reasons![1] = { text: 'The two ferries always share one single captain.', why: 'It has two.' }),
      'rounds[0].reasons: the longest option is 1.85 times as long as the shortest; at most 1.6',
    ],
    [
      'a true reason why a round is impossible that can be solved',
      (_, round) => delete round.reasons![2]?.why,
      'rounds[0].reasons: this round can be solved, so each reason needs a `why` that says what is wrong with it',
    ],
    [
      'an impossible round without a true reason',
      (_, round) => (round.truth = impossibleTruth),
      'rounds[0].reasons: this round cannot be solved, so exactly one reason is true and has no `why`, not 0',
    ],
    [
      'an impossible round with two true reasons',
      (_, round) => {
        round.truth = impossibleTruth;
        for (const reason of round.reasons!.slice(2)) delete reason.why;
      },
      'rounds[0].reasons: this round cannot be solved, so exactly one reason is true and has no `why`, not 2',
    ],
    [
      'a phrase to avoid in a hint',
      (_, round) => (round.hints[0] = 'Go on!'),
      'rounds[0].hints[0]: no exclamation marks',
    ],
    [
      'a phrase to avoid in a trap',
      (_, round) => Object.assign(round.traps[0] ?? {}, { text: 'Oops' }),
      'rounds[0].traps[0].text: no “Oops”',
    ],
  ];
  test.each(cases)('%s', (_, edit, issue) => expect(lintPuzzle(edit)).toEqual([`${puzzleFile}: ${issue}`]));

  test('two puzzles with the same number', () => {
    const issues = lintFixtureAfter(({ puzzles }) => {
      puzzles.push(validPuzzle(), { ...validPuzzle(), id: 'one-way-at-most' });
    });
    expect(issues).toEqual([`${puzzlePath('one-way-at-most')}: number: another puzzle has the number 1`]);
  });
});
