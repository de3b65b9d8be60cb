import { describe, expect, test } from 'vitest';
import { layOutStory } from '#view/figures/timeline/lay-out-story.ts';
import { describeStory, findTurningPoints } from '#view/figures/timeline/describe-story.ts';
import type { Story } from '#view/figures/timeline/story.ts';
import { buildEndingRun, timelineRounds } from './course-runs.ts';

const endingOf = (id: string, isEdited = true): Story => buildEndingRun(id, isEdited).story;

const wordsFromTheTop = (story: Story): string =>
  layOutStory(story, 600)
    .scene.notes!.toSorted((one, other) => one.at[1] - other.at[1])
    .map(({ text }) => text)
    .join(' ');

describe.each([true, false])('with edits: %s', (isEdited) => {
  const endings = timelineRounds.map(({ id }) => ({ id, story: endingOf(id, isEdited) }));

  test('only a message that has arrived has an arrow without an envelope, in the order of the moves', () => {
    for (const { id, story } of endings) {
      const { scene, inFlight } = layOutStory(story, 300);
      const arrows = scene.wires!.filter(({ hasArrow, to }) => hasArrow && inFlight.every(({ y }) => y !== to[1]));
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
  ['a-write-too-late/no-token', /sends its write.*lease expires.*holds y.*write x holds x/],
  ['one-pod-twice/by-force', /link cut.*force-deletes db-0.*runs db-0 \(new\)/],
  ['two-values-chosen/promises-forgotten', /z chosen.*forgets “promised 3”.*x chosen/],
  ['reading-the-past/one-of-three', /still in flight to B and C.*holds nothing no value read: nothing/],
  ['charged-twice/with-a-key', /key k1 saved.*try 2, key k1 knows k1, no new charge$/],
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
  expect(describeStory(endingOf('charged-or-not/one-silence'))).toEqual([
    'Customer pays 20.',
    expect.stringMatching(/reaches Shop; Shop: charges: 20; .* has not reached Customer\.$/),
    'Customer’s request times out; Customer: cannot know (this is what went wrong).',
  ]);
});

test('what a crash has erased and what an ending highlights are turning points, at the height where it is drawn', () => {
  const [forgotten, charged] = ['two-values-chosen/promises-forgotten', 'charged-twice/without-a-key'].map((id) => {
    const story = endingOf(id);
    const { heights, scene } = layOutStory(story, 600);
    return findTurningPoints(story, heights).map(({ words, y }) => [
      words,
      scene.notes!.find(({ at }) => at[1] === y)?.text,
    ]);
  });
  expect(forgotten).toContainEqual(['B: forgets “promised 3”', 'forgets “promised 3”']);
  expect(charged?.map(([words]) => words)).toEqual(['Customer: times out', 'Shop: charges: 20, 20']);
});

test('no two rounds of a puzzle open with the same goal and reminder', () => {
  const goals = timelineRounds.map(({ puzzle, round: { ask, rule, parts } }) =>
    JSON.stringify([puzzle.id, ask, rule, parts]),
  );
  expect(goals.filter((goal, index) => goals.indexOf(goal) !== index)).toEqual([]);
});
