/**
 * A twin is a variant of a check question that differs in one fact and has a different answer. An author writes it
 * inside the original question: `fact` is the phrase to replace, and `instead` is its replacement.
 */
import { expect, test } from 'vitest';
import { allItems } from '#authoring/course.ts';
import { formatIssue } from '#authoring/issue.ts';
import { lintCourse } from '#authoring/lint/lint-course.ts';
import { parseCourse } from '#authoring/parse/parse.ts';
import { expandTwins } from '#authoring/parse/twins.ts';
import { runSimulation } from '#authoring/parse/run-simulation.ts';
import { bumpMinorRevision } from '#authoring/release/bump-revision.ts';
import type { SourceItem } from '#content/questions/check-file.ts';
import { sampleItems } from '#tests/study/assessment/sample-items.ts';
import { addTwin, parseFixture, toContentFiles, lintFixtureAfter, fixturePaths, validFixture } from '../fixture.ts';

const expandItem = (value: object) =>
  expandTwins({ value: value as SourceItem, file: 'check.json', path: '' }, runSimulation);

function buildTwinFixture() {
  const fixture = validFixture();
  const sourceItem = addTwin(fixture);
  const [original, twinItem] = allItems(parseFixture(fixture)).filter(({ value }) => value.twin);
  return { fixture, sourceItem, original: original!, twinItem: twinItem! };
}

test('a twin has the same options and idea, one changed fact, its own reasons and a different answer', () => {
  const { sourceItem, original, twinItem } = buildTwinFixture();
  const [correctOption, twinCorrectOption] = sourceItem.options;
  expect(twinItem.value).toMatchObject({
    id: 'same-in-fog',
    idea: sourceItem.idea,
    prompt: sourceItem.prompt.replace('The day is clear.', 'There is fog.'),
    options: sourceItem.options.map(({ id, text }) => ({
      text,
      isRight: id === twinCorrectOption?.id,
      why: expect.stringContaining('In the fog'),
    })),
    twin: { id: sourceItem.id, fact: 'There is fog.', instead: 'The day is clear.', answer: correctOption?.text },
  });
  expect(original.value.twin).toEqual({
    id: 'same-in-fog',
    fact: 'The day is clear.',
    instead: 'There is fog.',
    answer: twinCorrectOption?.text,
  });
  expect(lintFixtureAfter(addTwin)).toEqual([]);
});

test('a twin has its own revision, which a release can bump', () => {
  const { fixture, twinItem } = buildTwinFixture();
  const text = toContentFiles(fixture).find(({ path }) => path === fixturePaths.items)?.text ?? '';
  const bumpedFile = JSON.parse(bumpMinorRevision(text, twinItem)) as {
    items: { rev?: string; twin?: { rev: string } }[];
  };
  expect(bumpedFile.items.filter(({ twin }) => twin).map(({ rev, twin }) => [rev, twin?.rev])).toEqual([
    [undefined, '1.1'],
  ]);
});

test.each<[RegExp, object]>([
  [/twin\.fact: it must stand in the prompt once, not 0 times/, { fact: 'It rains.' }],
  [/twin\.instead: it changes nothing/, { instead: 'The day is **clear**.' }],
  [/twin: both twins have the answer “Engines ahead now”/, { right: 'ahead' }],
  [/twin: a twin has either right or decidedBy/, { right: undefined }],
  [/twin\.whys: it needs a reason for each of/, { whys: { ahead: 'The quay is free today.' } }],
  [/twin\.options: exactly one option must be right, not 0/, { right: 'no-such-option' }],
  [/twin\.id: the id two-harbours is also used/, { id: 'two-harbours' }],
])('a twin is rejected with %s', (reason, twin) => {
  const fixture = validFixture();
  addTwin(fixture, twin);
  const course = parseCourse(toContentFiles(fixture), runSimulation);
  expect((course.ok ? lintCourse(course.value) : course.error).map(formatIssue)).toEqual([
    expect.stringMatching(reason),
  ]);
});

test('a numeric twin has its own answer, whose tolerance can’t overlap the original’s', () => {
  const numericItem = {
    ...sampleItems.numeric,
    prompt: 'Ten boats sail. How many?',
    answer: 10,
    tolerance: 1,
    unit: 'boats',
  };
  const twin = { id: 'more', fact: 'Ten', instead: '2,000', answer: 2000, why: 'So many sail.', traps: [] };
  expect(expandItem({ ...numericItem, twin })).toMatchObject({
    value: [
      { value: { answer: 10, twin: { answer: '2,000 boats' } } },
      { value: { answer: 2000, prompt: '2,000 boats sail. How many?', twin: { answer: '10 boats' } } },
    ],
  });
  // Each entry maps a unit to the expected text for an answer of 1. A plural noun is dropped, to avoid “1 boats”.
  for (const [unit, answer] of Object.entries({ boats: '1', people: '1', ms: '1 ms' })) {
    expect(expandItem({ ...numericItem, unit, twin: { ...twin, answer: 1 } })).toMatchObject({
      value: [{ value: { twin: { answer } } }, { value: { answer: 1 } }],
    });
  }
  // With a tolerance of 1, a response of 11 would be correct for both 10 and 12.
  expect(expandItem({ ...numericItem, twin: { ...twin, answer: 12 } })).toMatchObject({
    error: { path: 'twin.answer' },
  });
});

test('the simulator decides both twins’ answers, and only the results reach the app', () => {
  const buildCrashSimulation = (node: string) => ({ protocol: 'raft', moves: [`Crash ${node}`] });
  const items = expandItem({
    ...sampleItems.single,
    prompt: 'A loses power. Who is down?',
    options: ['A', 'B', 'C'].map((text) => ({ id: text.toLowerCase(), text, why: 'So.', said: [`${text} crashes`] })),
    decidedBy: buildCrashSimulation('A'),
    twin: {
      id: 'other',
      fact: 'A loses',
      instead: 'C loses',
      decidedBy: buildCrashSimulation('C'),
      whys: { a: '', b: '', c: '' },
    },
  });
  expect(items.ok && items.value.map(({ value }) => value.twin?.answer)).toEqual(['C', 'A']);
  expect(JSON.stringify(items)).not.toMatch(/said|decidedBy|whys/);
});

const picture = { kind: 'bars', meaning: 'Ten wait.', bars: [{ id: 'quay', label: 'At the quay', value: 10 }] };
const itemWithPicture = {
  ...sampleItems.numeric,
  picture,
  text: 'All boats sail.',
  prompt: 'How many?',
  answer: 10,
  tolerance: 0,
};
const expandWithTwin = (twin: object) =>
  expandItem({ ...itemWithPicture, twin: { id: 'fewer', answer: 5, why: 'So.', traps: [], ...twin } });
const fiveBoatsPicture = { ...picture, meaning: 'Five wait.', bars: [{ ...picture.bars[0], value: 5 }] };

test.each([fiveBoatsPicture, { meaning: 'Five wait.', set: { 'quay.value': 5 } }])(
  'a twin may differ only in its picture',
  (pictureChange) => {
    expect(expandWithTwin({ picture: pictureChange })).toMatchObject({
      value: [
        { value: { picture, twin: { picture: fiveBoatsPicture } } },
        { value: { picture: fiveBoatsPicture, text: itemWithPicture.text, twin: { picture } } },
      ],
    });
  },
);

test('a twin may change the facts, and have its own idea, step and card', () => {
  const twinFields = { idea: 'Some stay', teaches: 'fog#stay', card: 'who-stays' };
  expect(expandWithTwin({ fact: 'All', instead: 'Half of the', ...twinFields })).toMatchObject({
    value: [
      { value: itemWithPicture },
      { value: { ...twinFields, picture, text: 'Half of the boats sail.', prompt: 'How many?' } },
    ],
  });
});

test.each<[RegExp, object]>([
  [/has fact and instead, or a picture/, {}],
  [/has fact and instead, or a picture/, { picture: fiveBoatsPicture, fact: 'All' }],
  [/the text or the prompt once, not 2 times/, { fact: 'o', instead: 'a' }],
  [/has no part “pier”/, { picture: { meaning: 'Five.', set: { 'pier.value': 5 } } }],
  [/changes nothing/, { picture: { meaning: 'Five.' } }],
])('the twin of a question with a picture is rejected with %s', (reason, twin) => {
  expect(expandWithTwin(twin)).toMatchObject({ error: { reason: expect.stringMatching(reason) } });
});

test('a question’s picture is checked like a step’s, and only once unless the twins’ pictures differ', () => {
  const columns = ['a', 'b'].map((id) => ({ id, label: id }));
  const rows = [{ id: 'boats', label: 'Boats', cells: ['1'] }];
  const shortRowTable = { kind: 'table', meaning: 'One boat.', columns, rows };
  expect(lintFixtureAfter((fixture) => Object.assign(addTwin(fixture), { picture: shortRowTable }))).toEqual([
    expect.stringMatching(/\]\.picture: .*1 cell/),
  ]);
  expect(
    lintFixtureAfter((fixture) => Object.assign(addTwin(fixture, { picture: shortRowTable }), { picture })),
  ).toEqual([expect.stringMatching(/twin\.picture: .*1 cell/)]);
  const pictureChange = { meaning: 'Five wait.', set: { 'quay.value': 5 } };
  expect(
    lintFixtureAfter((fixture) => Object.assign(addTwin(fixture, { picture: pictureChange }), { picture })),
  ).toEqual([]);
});

/** Builds an item whose twins each have a solution picture. `set` is the change that the twin's solution makes. */
const buildItemWithSolutions = (set: object) => ({
  ...sampleItems.numeric,
  picture: { kind: 'network', meaning: 'A is up.', nodes: [{ id: 'a', label: 'A' }] },
  solution: { picture: { meaning: 'It counts.', set: { 'a.note': 'counts' } } },
  twin: {
    id: 'other',
    answer: -1000,
    picture: { meaning: 'A is down.', set: { 'a.state': 'down' } },
    solution: { picture: { meaning: 'It is gone.', set } },
  },
});

test('each twin’s solution changes its own picture, and each twin records how the other differs', () => {
  const items = expandItem(buildItemWithSolutions({ 'a.note': 'gone' }));
  expect(items.ok && items.value.map(({ value }) => value)).toMatchObject([
    {
      solution: { picture: { meaning: 'A is up. It counts.', nodes: [{ note: 'counts' }] } },
      twin: { difference: { instead: 'A: down' } },
    },
    {
      solution: { picture: { meaning: 'A is down. It is gone.', nodes: [{ state: 'down', note: 'gone' }] } },
      twin: { difference: { instead: 'A: up' } },
    },
  ]);
});

test('a solution may only change parts that its picture has', () => {
  expect(JSON.stringify(expandItem(buildItemWithSolutions({ 'z.note': 'gone' })))).toMatch(
    /twin\.solution\.picture.+has no part/,
  );
  expect(JSON.stringify(expandItem({ ...buildItemWithSolutions({}), picture: undefined }))).toContain(
    'no picture that its solution',
  );
});
