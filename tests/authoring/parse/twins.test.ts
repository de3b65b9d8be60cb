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

const from = (value: object) =>
  expandTwins({ value: value as SourceItem, file: 'check.json', path: '' }, runSimulation);

function twinsOfFixture() {
  const fixture = validFixture();
  const written = addTwin(fixture);
  const [first, second] = allItems(parseFixture(fixture)).filter(({ value }) => value.twin);
  return { fixture, written, first: first!, second: second! };
}

test('a twin has the same options and idea, one changed fact, its own reasons and another key', () => {
  const { written, first, second } = twinsOfFixture();
  const [right, other] = written.options;
  expect(second.value).toMatchObject({
    id: 'same-in-fog',
    idea: written.idea,
    prompt: written.prompt.replace('The day is clear.', 'There is fog.'),
    options: written.options.map(({ id, text }) => ({
      text,
      isRight: id === other?.id,
      why: expect.stringContaining('In the fog'),
    })),
    twin: { id: written.id, fact: 'There is fog.', instead: 'The day is clear.', answer: right?.text },
  });
  expect(first.value.twin).toEqual({
    id: 'same-in-fog',
    fact: 'The day is clear.',
    instead: 'There is fog.',
    answer: other?.text,
  });
  expect(lintFixtureAfter(addTwin)).toEqual([]);
});

test('a twin has a revision of its own, which a release can raise', () => {
  const { fixture, second } = twinsOfFixture();
  const text = toContentFiles(fixture).find(({ path }) => path === fixturePaths.items)?.text ?? '';
  const raised = JSON.parse(bumpMinorRevision(text, second)) as { items: { rev?: string; twin?: { rev: string } }[] };
  expect(raised.items.filter(({ twin }) => twin).map(({ rev, twin }) => [rev, twin?.rev])).toEqual([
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
])('a twin is refused with %s', (reason, twin) => {
  const fixture = validFixture();
  addTwin(fixture, twin);
  const course = parseCourse(toContentFiles(fixture), runSimulation);
  expect((course.ok ? lintCourse(course.value) : course.error).map(formatIssue)).toEqual([
    expect.stringMatching(reason),
  ]);
});

test('the twin of a number has its own answer, which no tolerance may share with the first', () => {
  const numeric = {
    ...sampleItems.numeric,
    prompt: 'Ten boats sail. How many?',
    answer: 10,
    tolerance: 1,
    unit: 'boats',
  };
  const twin = { id: 'more', fact: 'Ten', instead: '2,000', answer: 2000, why: 'So many sail.', traps: [] };
  expect(from({ ...numeric, twin })).toMatchObject({
    value: [
      { value: { answer: 10, twin: { answer: '2,000 boats' } } },
      { value: { answer: 2000, prompt: '2,000 boats sail. How many?', twin: { answer: '10 boats' } } },
    ],
  });
  for (const [unit, answer] of Object.entries({ boats: '1', people: '1', ms: '1 ms' })) {
    expect(from({ ...numeric, unit, twin: { ...twin, answer: 1 } })).toMatchObject({
      value: [{ value: { twin: { answer } } }, { value: { answer: 1 } }],
    });
  }
  expect(from({ ...numeric, twin: { ...twin, answer: 12 } })).toMatchObject({ error: { path: 'twin.answer' } });
});

test('the simulator decides the keys of both twins, and the app gets nothing but them', () => {
  const crashOf = (node: string) => ({ protocol: 'raft', moves: [`Crash ${node}`] });
  const items = from({
    ...sampleItems.single,
    prompt: 'A loses power. Who is down?',
    options: ['A', 'B', 'C'].map((text) => ({ id: text.toLowerCase(), text, why: 'So.', said: [`${text} crashes`] })),
    decidedBy: crashOf('A'),
    twin: { id: 'other', fact: 'A loses', instead: 'C loses', decidedBy: crashOf('C'), whys: { a: '', b: '', c: '' } },
  });
  expect(items.ok && items.value.map(({ value }) => value.twin?.answer)).toEqual(['C', 'A']);
  expect(JSON.stringify(items)).not.toMatch(/said|decidedBy|whys/);
});

const picture = { kind: 'bars', meaning: 'Ten wait.', bars: [{ id: 'quay', label: 'At the quay', value: 10 }] };
const drawn = {
  ...sampleItems.numeric,
  picture,
  text: 'All boats sail.',
  prompt: 'How many?',
  answer: 10,
  tolerance: 0,
};
const drawnWith = (twin: object) =>
  from({ ...drawn, twin: { id: 'fewer', answer: 5, why: 'So.', traps: [], ...twin } });
const five = { ...picture, meaning: 'Five wait.', bars: [{ ...picture.bars[0], value: 5 }] };

test.each([five, { meaning: 'Five wait.', set: { 'quay.value': 5 } }])(
  'a twin may differ only in its picture',
  (change) => {
    expect(drawnWith({ picture: change })).toMatchObject({
      value: [
        { value: { picture, twin: { picture: five } } },
        { value: { picture: five, text: drawn.text, twin: { picture } } },
      ],
    });
  },
);

test('a twin may change the facts, and have an idea, a step and a card of its own', () => {
  const own = { idea: 'Some stay', teaches: 'fog#stay', card: 'who-stays' };
  expect(drawnWith({ fact: 'All', instead: 'Half of the', ...own })).toMatchObject({
    value: [{ value: drawn }, { value: { ...own, picture, text: 'Half of the boats sail.', prompt: 'How many?' } }],
  });
});

test.each<[RegExp, object]>([
  [/has fact and instead, or a picture/, {}],
  [/has fact and instead, or a picture/, { picture: five, fact: 'All' }],
  [/the text or the prompt once, not 2 times/, { fact: 'o', instead: 'a' }],
  [/has no part “pier”/, { picture: { meaning: 'Five.', set: { 'pier.value': 5 } } }],
  [/changes nothing/, { picture: { meaning: 'Five.' } }],
])('the twin of a drawn question is refused with %s', (reason, twin) => {
  expect(drawnWith(twin)).toMatchObject({ error: { reason: expect.stringMatching(reason) } });
});

test('the picture of a question is checked like that of a step, once for both twins unless they differ', () => {
  const columns = ['a', 'b'].map((id) => ({ id, label: id }));
  const rows = [{ id: 'boats', label: 'Boats', cells: ['1'] }];
  const short = { kind: 'table', meaning: 'One boat.', columns, rows };
  expect(lintFixtureAfter((fixture) => Object.assign(addTwin(fixture), { picture: short }))).toEqual([
    expect.stringMatching(/\]\.picture: .*1 cell/),
  ]);
  expect(lintFixtureAfter((fixture) => Object.assign(addTwin(fixture, { picture: short }), { picture }))).toEqual([
    expect.stringMatching(/twin\.picture: .*1 cell/),
  ]);
  const change = { meaning: 'Five wait.', set: { 'quay.value': 5 } };
  expect(lintFixtureAfter((fixture) => Object.assign(addTwin(fixture, { picture: change }), { picture }))).toEqual([]);
});

const counting = (set: object) => ({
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

test('each twin’s solution changes its own picture, and each twin knows how the other differs', () => {
  const items = from(counting({ 'a.note': 'gone' }));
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

test('a solution may only change what its picture has', () => {
  expect(JSON.stringify(from(counting({ 'z.note': 'gone' })))).toMatch(/twin\.solution\.picture.+has no part/);
  expect(JSON.stringify(from({ ...counting({}), picture: undefined }))).toContain('no picture that its solution');
});
