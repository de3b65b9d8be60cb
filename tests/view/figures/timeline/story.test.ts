import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { gameFor } from '#authoring/loaded-protocols.ts';
import { compiledContent } from '#build/compiled-content.ts';
import type { PuzzlePages } from '#content/compiled.ts';
import { collisionsIn } from '#figures/pictures/collisions.ts';
import { finalBoard } from '#figures/play/final-board.ts';
import { withEnding } from '#figures/timeline/ending.ts';
import { layOutStory } from '#figures/timeline/lay-out-story.ts';
import { storySentences, turningPointOf } from '#figures/timeline/story-words.ts';
import { hasTimeline, storyOf, type Story } from '#figures/timeline/story.ts';
import { nearMissOf } from '#puzzles/start.ts';
import { endingMarks } from '#screens/puzzles/ending-marks.ts';
import { tellingOf } from '#screens/puzzles/telling.ts';
import { replayAll } from '#simulator/replay.ts';

const rounds = compiledContent(join(import.meta.dirname, '../../../..'))
  .files.flatMap(({ name, json }) => (/^puzzles-\d/.test(name) ? (JSON.parse(json) as PuzzlePages).puzzles : []))
  .flatMap((puzzle) =>
    puzzle.rounds.flatMap((round) => {
      const game = gameFor(round.system);
      if (!game.ok) throw new Error(game.error.reason);
      return hasTimeline(game.value) ? { id: `${puzzle.id}/${round.id}`, puzzle, round, game: game.value } : [];
    }),
  );

/** Without its edits, a puzzle is like one from the course of an earlier release. */
function endingOf(id: string, isEdited = true): Story {
  const { puzzle, round, game } = rounds.find((each) => each.id === id)!;
  const telling = isEdited ? tellingOf(puzzle) : { hides: puzzle.hides };
  const { replay } = replayAll(
    game.system,
    round.truth.kind === 'possible' ? round.truth.path : nearMissOf(game, round),
  );
  const board = finalBoard(game, replay, round.evidence);
  const marks = endingMarks(round, board, puzzle.hides);
  return withEnding(storyOf(game, replay, telling), { state: board.state, marks }, telling);
}

const wordsFromTheTop = (story: Story): string =>
  layOutStory(story, 600)
    .scene.notes!.toSorted((one, other) => one.at[1] - other.at[1])
    .map(({ text }) => text)
    .join(' ');

describe.each([true, false])('with edits: %s', (isEdited) => {
  const endings = rounds.map(({ id }) => ({ id, story: endingOf(id, isEdited) }));

  test('no ending has labels that collide or leave a narrow canvas', () => {
    for (const { id, story } of endings) expect.soft(collisionsIn(layOutStory(story, 260)), id).toEqual([]);
  });

  test('only a message that has arrived has an arrow, and the arrows stand in the order of their moves', () => {
    for (const { id, story } of endings) {
      const arrows = layOutStory(story, 300).scene.wires!.filter(({ hasArrow }) => hasArrow);
      const heights = arrows.map(({ to }) => Number(to[1]));
      expect(arrows, id).toHaveLength(story.events.filter(({ kind }) => kind === 'arrival').length);
      expect(heights, id).toEqual([...new Set(heights)].toSorted((one, other) => one - other));
    }
  });

  test('a win by a crash shows the crash and what it has erased', () => {
    expect(wordsFromTheTop(endingOf('one-vote-each/a-vote-forgotten', isEdited))).toMatch(
      /crashes forgets “voted for A” restarts vote\? term 1 voted for C/,
    );
  });
});

test.each([
  ['a-write-too-late/no-token', /sends its write.*lease expires.*holds y.*write x, token 1 holds x/],
  ['one-pod-twice/by-force', /link cut.*force-deletes db-0.*runs db-0 \(new\)/],
  ['two-values-chosen/promises-forgotten', /z chosen.*forgets “promised 3”.*x chosen/],
  ['reading-the-past/one-of-three', /still on its way to B and C.*holds nothing has nothing read: nothing/],
  ['charged-twice/with-a-key', /keys on disk: k1.*try 2, key k1 charges: 20, as before$/],
])('the ending of %s draws its cause above its outcome', (id, words) => {
  expect(wordsFromTheTop(endingOf(id))).toMatch(words);
});

test('an ending labels each charge once, and leaves out what its last move has sent', () => {
  const words = wordsFromTheTop(endingOf('charged-twice/without-a-key'));
  expect(words.match(/charges:/g)).toHaveLength(2);
  expect(words).toMatch(/charges: 20, 20$/);
});

test('the servers stand between the clients, unless a puzzle names its lanes', () => {
  const [usual, named] = [false, true].map((isEdited) => {
    const { lanes, names } = endingOf('the-stand-in/sloppy', isEdited);
    return lanes.map((node) => names[node]).join();
  });
  expect([usual, named]).toEqual(['Client 1,A,B,C,D,Client 2', 'Client 1,D,A,B,C,Client 2']);
});

test('a listener hears each move with its effect, what has not arrived, and what went wrong', () => {
  expect(storySentences(endingOf('charged-or-not/one-silence'))).toEqual([
    'Customer pays 20.',
    expect.stringMatching(/reaches Shop; Shop: charges: 20; .* has not reached Customer\.$/),
    'Customer’s request times out; Customer: cannot know (this is what went wrong).',
  ]);
});

test('what a crash has erased stays in view when the past scrolls', () => {
  expect(turningPointOf(endingOf('two-values-chosen/promises-forgotten'))).toBe('B: forgets “promised 3”');
  expect(turningPointOf(endingOf('charged-twice/without-a-key'))).toBeUndefined();
});

test('no two rounds of a puzzle look the same above the board', () => {
  const goals = rounds.map(({ puzzle, round: { ask, rule, parts } }) => JSON.stringify([puzzle.id, ask, rule, parts]));
  expect(goals.filter((goal, index) => goals.indexOf(goal) !== index)).toEqual([]);
});
