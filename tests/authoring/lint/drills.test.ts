import { expect, test } from 'vitest';
import type { DrillFamilySummary } from '#content/compiled.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { addDeeperSection, lintFixtureAfter, validDrillFamily } from '../fixture.ts';

const lintDrillFamily = (overrides: Partial<DrillFamilySummary>) =>
  lintFixtureAfter((fixture) => {
    addDeeperSection(fixture);
    fixture.drills.push({ ...validDrillFamily(), ...overrides });
  });

test('a valid drill family is compiled into the deck and its module’s bank', async () => {
  expect(lintDrillFamily({})).toEqual([]);
  const content = fixtureContent(({ drills }) => drills.push({ ...validDrillFamily(), concept: 'bridge' }));
  expect((await content.deck()).drills).toHaveLength(1);
  expect(await content.check('9.1')).toMatchObject({
    drills: [{ id: 'compare-vectors' }],
    places: { 'two-harbours#letter-and-reply': 'Two harbours' },
    concepts: { bridge: 'Bridge' },
    cardMajors: { 'reply-is-lost': 1 },
  });
});

test('a deeper section may teach a practice-only drill family', () => {
  expect(lintDrillFamily({ teaches: 'in-the-fog#depths', isPracticeOnly: true })).toEqual([]);
});

test.each<[Partial<DrillFamilySummary>, string]>([
  [{ module: '9.2' }, 'module: there is no module 9.2'],
  [{ objective: 'swim' }, 'objective: module 9.1 has no objective swim'],
  [{ concept: 'tunnel' }, 'concept: there is no concept tunnel'],
  [{ cards: ['reply-is-lost', 'gone'] }, 'cards[1]: there is no card gone'],
  [{ teaches: 'two-harbours#gone' }, 'teaches: no core section of module 9.1 has the paragraph two-harbours#gone'],
  [{ teaches: 'in-the-fog#depths' }, 'teaches: no core section of module 9.1 has the paragraph in-the-fog#depths'],
])('a drill family with %j is rejected', (overrides, issue) => {
  expect(lintDrillFamily(overrides)).toEqual([`content/ferries/drills.json: drills[0].${issue}`]);
});
