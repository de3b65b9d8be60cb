import { expect, test } from 'vitest';
import { QUESTION_BOUNDARY_PATTERN } from '#authoring/compile/check-bank.ts';
import { normaliseItemLayout, type Grid } from '#content/questions/question-layout.ts';
import { splitFactsAndQuestion } from '#content/questions/question-text.ts';
import { addTwin, getFixtureItem, validFixture } from '#tests/authoring/fixture.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';

test.each([
  ['A waits 1.5 s. B is down.', 'Who leads?'],
  ['B is down.', 'Who leads? Count in terms.'],
  ['B is down.', 'Put the steps in order.'],
  ['She asks: “Is it up? Is it fast?”', 'What do you say?'],
  ['It runs `a ? b : c`.', '**Which** is read?'],
  [undefined, 'In which year did John F. Kennedy promise a Moon landing?'],
  [undefined, 'Which U.S. President spoke to Apollo 11?'],
  [undefined, 'What does Fig. 8 of the Raft paper show?'],
  [undefined, 'Raft vs. Paxos: which has a strong leader?'],
  [undefined, 'When did Dr. Who first land?'],
  [undefined, 'Was geschah am 20. Juli 1969?'],
  ['A writes to B.', 'Where did John F. Kennedy speak?'],
  [undefined, 'Who says “Stop. Go” first?'],
  [undefined, '**B is down. Who** leads?'],
])('the facts “%s” are split from the question “%s”', (text, prompt) => {
  expect(splitFactsAndQuestion(`${text ?? ''} ${prompt}`.trim(), QUESTION_BOUNDARY_PATTERN)).toEqual({ text, prompt });
});

test('twins that are written as one paragraph reach the app as facts and a prompt', async () => {
  const prompt = 'The day is clear. Who sails?';
  const bank = await fixtureContent((fixture) => void Object.assign(addTwin(fixture), { prompt })).check('9.1');
  expect(bank?.items.filter(({ twin }) => twin)).toMatchObject([
    { text: 'The day is clear.', prompt: 'Who sails?' },
    { text: 'There is fog.', prompt: 'Who sails?' },
  ]);
});

const layOutDrill = (grid: Grid) =>
  normaliseItemLayout(
    { ...getFixtureItem(validFixture(), 'single'), grid, solution: { text: 'See.', grid } },
    QUESTION_BOUNDARY_PATTERN,
  );

test('a drill’s grids become pictures', () => {
  const item = layOutDrill({
    caption: 'Boats',
    columns: ['Speed'],
    rows: [{ name: 'Ferry', cells: [{ text: '7', mark: 'removed' }] }],
  });
  const picture = {
    kind: 'table',
    caption: 'Boats',
    rows: [{ label: 'Ferry', cells: [{ label: '7', tone: 'struck' }] }],
  };
  expect(item).toMatchObject({ picture, solution: { picture } });
  expect(JSON.stringify(item)).not.toContain('"grid"');
});

test.each([
  ['Lease', ['15 seconds'], 'table'],
  ['S1', ['x'], 'logs'],
  ['Cart', ['oil', 'ham'], 'logs'],
])('a grid whose row %s contains %j is drawn as %s', (name, cellTexts, kind) => {
  const grid = { caption: 'The facts', rows: [{ name, cells: cellTexts.map((text) => ({ text })) }] };
  expect(layOutDrill(grid).picture?.kind).toBe(kind);
});
