import { expect, test } from 'vitest';
import { compileFiles } from '#authoring/compile/compile.ts';
import { formatIssue } from '#authoring/issue.ts';
import { findAdvisoryWarnings } from '#authoring/lint/warnings.ts';
import type { DesignPages } from '#content/compiled.ts';
import type { DesignText } from '#content/simulations/design.ts';
import { parseFixture, designPath, lintFixtureAfter, validDesign, validFixture } from '../fixture.ts';

const designFile = designPath('retry');
const lintDesign = (overrides: Partial<DesignText>) =>
  lintFixtureAfter(({ designs }) => designs.push({ ...validDesign, ...overrides }));

test('a valid design text has no issues', () => {
  expect(lintDesign({})).toEqual([]);
});

test('a model without advice gets a warning', () => {
  expect(findAdvisoryWarnings(parseFixture({ ...validFixture(), designs: [validDesign] })).map(formatIssue)).toEqual([
    `${designFile}: advice: this model lists no changes, so its page has no other set-up to compare`,
  ]);
});

test('advice about how a team operates gets a warning', () => {
  const cases = [{ when: {}, set: { restart: 'held' } }];
  const advice = [
    { id: 'hold', title: 'Hold it', against: ['lostData'], cases, why: '[@harbour-1999]', price: 'Slow.' },
  ];
  const course = parseFixture({ ...validFixture(), designs: [{ ...validDesign, id: 'redis', advice }] });
  expect(findAdvisoryWarnings(course).map(formatIssue)).toEqual([
    `${designPath('redis')}: advice[0].cases: a case that sets “restart” says how a team operates its servers, so it is never shown`,
  ]);
});

test('a design text must belong to a model in the catalog', () => {
  expect(lintDesign({ id: 'ferry' })).toEqual([
    `${designPath('ferry')}: id: there is no model in src/optional/design/rules/catalog.ts named ferry`,
  ]);
});

test('a rule must cite an existing source, and a linked lesson must exist', () => {
  expect(lintDesign({ rules: ['The office never closes.', 'It opens at six [@gossip].'] })).toEqual([
    `${designFile}: rules[1]: there is no source gossip`,
    `${designFile}: rules[0]: a rule cites its source, as in [@source-id]`,
  ]);
  expect(lintDesign({ lessons: { twice: 'three-harbours' } })).toEqual([
    `${designFile}: lessons.twice: there is no section three-harbours`,
  ]);
});

test('a compiled design has its sources and lesson URLs, and a course without designs has no designs file', () => {
  expect(compileFiles(parseFixture(validFixture())).has('optional/designs')).toBe(false);
  const files = compileFiles(parseFixture({ ...validFixture(), designs: [validDesign] }));
  const { designs, sources } = files.get('optional/designs') as DesignPages;
  expect(designs[0]?.lessons).toEqual({ twice: { path: '/learn/9.1/two-harbours/', title: 'Two harbours' } });
  expect(sources.map(({ id }) => id)).toEqual(['harbour-1999']);
});
