import { expect, test } from 'vitest';
import { compileFiles } from '#authoring/compile/compile.ts';
import type { ReferencePages, SearchFile } from '#content/compiled.ts';
import { referencePage, type ReferencePage } from '#content/reference/reference-page.ts';
import { parseFixture, lintFixtureAfter, referencePath, validFixture } from '../fixture.ts';
import { validReferencePage } from '../reference-page-fixture.ts';

const file = referencePath('two-phase-commit');

/** The issues that are left after a test has planted an error in the page. */
const issuesWith = (plant: (page: ReferencePage) => unknown) =>
  lintFixtureAfter(({ referencePages }) => {
    const page = validReferencePage();
    plant(page);
    referencePages.push(page);
  });
const firstRule = ({ rules }: ReferencePage) => rules[0]!.rules[0]!;

test('a sound page has no issues', () => {
  expect(issuesWith(() => {})).toEqual([]);
});

test('a page whose messages have no fields, or that has an unknown key, is not well formed', () => {
  const page = validReferencePage();
  expect(referencePage.safeParse(page).success).toBe(true);
  expect(referencePage.safeParse({ ...page, messages: [{ ...page.messages[0], fields: [] }] }).success).toBe(false);
  expect(referencePage.safeParse({ ...page, colour: 'teal' }).success).toBe(false);
});

test('the protocol must be one that the lab can run', () => {
  expect(issuesWith((page) => (page.protocol = 'ferries'))).toEqual([
    `${referencePath('ferries')}: protocol: there is no protocol ferries in the catalog`,
  ]);
});

test('a rule that the lab is to switch off must exist', () => {
  expect(issuesWith((page) => (page.state[0]!.keeps[0]!.ifLost.broken = 'noTide'))).toEqual([
    `${file}: state[0].keeps[0].ifLost.broken: there is no rule noTide`,
  ]);
});

test('the page says what goes wrong without each rule that the lab can switch off', () => {
  expect(issuesWith((page) => delete firstRule(page).without)).toEqual([
    `${file}: it does not say what goes wrong with participantAbortsAlone, which the lab can show`,
  ]);
});

test('sections, concepts and sources must exist', () => {
  const issues = issuesWith((page) => {
    page.sections.push('three-harbours');
    page.concepts.push('tides');
    firstRule(page).from.source = 'harbour-2000';
    page.messages[0]!.text = 'The pilot asks [@nobody].';
  });
  expect(issues.toSorted()).toEqual([
    `${file}: concepts[1]: there is no concept tides`,
    `${file}: messages[0].text: there is no source nobody`,
    `${file}: rules[0].rules[0].from.source: there is no source harbour-2000`,
    `${file}: sections[1]: there is no section three-harbours`,
  ]);
});

test('no two rules of a page have the same id', () => {
  expect(issuesWith(({ rules }) => rules.push({ role: 'Pilots', rules: [...rules[0]!.rules] }))).toEqual([
    `${file}: rules: the id wait-in-doubt is used more than once`,
  ]);
});

test('the compiled page knows the sections that teach the protocol, and the search finds it by its fields', () => {
  const fixture = validFixture();
  fixture.referencePages.push(validReferencePage());
  const files = compileFiles(parseFixture(fixture));
  const { pages, meanings, sources } = files.get('reference') as ReferencePages;
  expect(pages[0]?.places).toEqual([{ path: '/learn/9.1/two-harbours/', title: 'Two harbours' }]);
  expect(meanings).toEqual({ crossing: 'Going over water' });
  expect(sources.map(({ id }) => id)).toEqual(['harbour-1999']);
  const found = (files.get('search') as SearchFile).entries.find(({ kind }) => kind === 'reference');
  expect(found).toMatchObject({ path: '/reference/two-phase-commit/', words: expect.stringContaining('berthnumber') });
});
