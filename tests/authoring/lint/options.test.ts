import { describe, expect, test } from 'vitest';
import { lintFixtureAfter, getFixtureItem, fixturePaths, type CourseFixture } from '../fixture.ts';

const cases: readonly (readonly [string, (fixture: CourseFixture) => void, string])[] = [
  [
    'single choice has one right option',
    (fixture) => Object.assign(getFixtureItem(fixture, 'single').options[1] ?? {}, { isRight: true }),
    'items[0].options: exactly one option must be right, not 2',
  ],
  [
    'a prediction has one right option',
    (fixture) => Object.assign(getFixtureItem(fixture, 'predict').options[1] ?? {}, { isRight: false }),
    'items[22].options: exactly one option must be right, not 0',
  ],
  [
    'a hot spot has one right place',
    (fixture) => Object.assign(getFixtureItem(fixture, 'hot-spot').spots[0] ?? {}, { isRight: true }),
    'items[21].spots: exactly one option must be right, not 2',
  ],
  [
    'a blank has one right word',
    (fixture) => Object.assign(getFixtureItem(fixture, 'cloze').blanks[0]?.options[1] ?? {}, { isRight: true }),
    'items[20].blanks[0].options: exactly one option must be right, not 2',
  ],
  [
    'multiple choice has two right options',
    (fixture) => Object.assign(getFixtureItem(fixture, 'multiple').options[1] ?? {}, { isRight: false }),
    'items[16].options: at least two options are right and at least one is wrong',
  ],
  [
    'multiple choice has a wrong option',
    (fixture) =>
      getFixtureItem(fixture, 'multiple').options.forEach((option) => Object.assign(option, { isRight: true })),
    'items[16].options: at least two options are right and at least one is wrong',
  ],
  [
    'a cloze names its blanks',
    (fixture) => (getFixtureItem(fixture, 'cloze').prompt = 'Port is {{left}}.'),
    'items[20].prompt: the prompt holds each blank once, as {{blank-id}}, and no other',
  ],
  [
    'matching has a different right-hand side for each pair',
    (fixture) => Object.assign(getFixtureItem(fixture, 'matching').pairs[1] ?? {}, { right: 'Means **alfa**' }),
    'items[18].pairs: two of them have the same text',
  ],
  [
    'a spare does not match anything',
    (fixture) =>
      Object.assign(getFixtureItem(fixture, 'matching'), {
        spares: [{ id: 'delta', right: 'Means **alfa**', why: 'No flag means that.' }],
      }),
    'items[18].spares[0]: a spare has an id and a text that no pair has',
  ],
  [
    'a spare explains itself',
    (fixture) =>
      Object.assign(getFixtureItem(fixture, 'matching'), {
        spares: [{ id: 'delta', right: 'means delta', why: 'No.' }],
      }),
    'items[18].spares[0].why: say in at least 4 words why this is right or wrong',
  ],
  [
    'a known mistake does not count as right',
    (fixture) => Object.assign(getFixtureItem(fixture, 'numeric').traps[0] ?? {}, { value: 4.4 }),
    'items[19].traps[0]: this wrong answer would count as right',
  ],
  [
    'every option explains itself',
    (fixture) => Object.assign(getFixtureItem(fixture, 'single').options[1] ?? {}, { why: 'Wrong.' }),
    'items[0].options[1].why: say in at least 4 words why this is right or wrong',
  ],
  [
    'every blank’s option explains itself',
    (fixture) => Object.assign(getFixtureItem(fixture, 'cloze').blanks[0]?.options[1] ?? {}, { why: 'No.' }),
    'items[20].blanks[0].options[1].why: say in at least 4 words why this is right or wrong',
  ],
  [
    'options have similar lengths',
    (fixture) =>
      Object.assign(getFixtureItem(fixture, 'single').options[1] ?? {}, { text: 'Engines astern, and now, and fast' }),
    'items[0].options: the longest option is 2.20 times as long as the shortest; at most 1.6',
  ],
  [
    'options have different texts',
    (fixture) => Object.assign(getFixtureItem(fixture, 'single').options[1] ?? {}, { text: 'Anchors out **now**' }),
    'items[0].options: two of them have the same text',
  ],
];

describe('an item’s options', () => {
  test.each(cases)('%s', (_, editFixture, issue) =>
    expect(lintFixtureAfter(editFixture)).toEqual([`${fixturePaths.items}: ${issue}`]),
  );
});

test('a guess and the opening question must have exactly one correct option', () => {
  expect(
    lintFixtureAfter(({ section }) =>
      section.guess!.options.forEach((option) => Object.assign(option, { isRight: true })),
    ),
  ).toEqual([`${fixturePaths.section}: guess.options: exactly one option must be right, not 2`]);
  expect(
    lintFixtureAfter(({ track }) => track.hook!.options.forEach((option) => Object.assign(option, { isRight: false }))),
  ).toEqual([`${fixturePaths.track}: hook.options: exactly one option must be right, not 0`]);
  const drawing = { meaning: 'Fog.', nodes: [] };
  expect(
    lintFixtureAfter(({ track }) => track.hook!.options.forEach((option) => Object.assign(option, { drawing }))),
  ).toEqual([
    `${fixturePaths.track}: hook.options[2].drawing: only a wrong answer has a drawing, because the right one plays the run`,
  ]);
});

test('an option that refers to the others must be worded so that it stays last', () => {
  const lintOptionText = (text: string) =>
    lintFixtureAfter(({ section }) => Object.assign(section.guess!.options[0] ?? {}, { text }));
  expect(lintOptionText('Both of these')).toEqual([]);
  for (const text of ['Do both of these', 'Later than in the first option']) {
    expect(lintOptionText(text)).toEqual([expect.stringContaining(`guess.options: “${text}” refers to other options`)]);
  }
});
