import { expect, test } from 'vitest';
import { compileFiles } from '#authoring/compile/compile.ts';
import type { ReferencePages, SearchFile } from '#content/compiled.ts';
import { referencePage, type ReferencePage } from '#content/reference/reference-page.ts';
import { parseFixture, lintFixtureAfter, referencePath, validFixture } from '../fixture.ts';
import { validReferencePage } from '../reference-page-fixture.ts';

const pageFile = referencePath('two-phase-commit');

/** Adds a reference page to the fixture course, applies `editPage` to it, and returns the linter's issues. */
const lintPage = (editPage: (page: ReferencePage) => unknown) =>
  lintFixtureAfter(({ referencePages }) => {
    const page = validReferencePage();
    editPage(page);
    referencePages.push(page);
  });
const getFirstRule = ({ rules }: ReferencePage) => rules[0]!.rules[0]!;

test('a valid page has no issues', () => {
  expect(lintPage(() => {})).toEqual([]);
});

test('the schema rejects a message without fields, and an unknown key', () => {
  const page = validReferencePage();
  expect(referencePage.safeParse(page).success).toBe(true);
  expect(referencePage.safeParse({ ...page, messages: [{ ...page.messages[0], fields: [] }] }).success).toBe(false);
  expect(referencePage.safeParse({ ...page, colour: 'teal' }).success).toBe(false);
});

test('the protocol must be one that the lab can run', () => {
  expect(lintPage((page) => (page.protocol = 'ferries'))).toEqual([
    `${referencePath('ferries')}: protocol: there is no protocol ferries in the catalog`,
  ]);
});

test('a rule that the page asks the lab to disable must exist', () => {
  expect(lintPage((page) => (page.state[0]!.keeps[0]!.ifLost.broken = 'noTide'))).toEqual([
    `${pageFile}: state[0].keeps[0].ifLost.broken: there is no rule noTide`,
  ]);
});

test('the page must say what goes wrong without each rule that the lab can disable', () => {
  expect(lintPage((page) => delete getFirstRule(page).without)).toEqual([
    `${pageFile}: it does not say what goes wrong with participantAbortsAlone, which the lab can show`,
  ]);
});

test('sections, concepts and sources must exist', () => {
  const issues = lintPage((page) => {
    page.sections.push('three-harbours');
    page.concepts.push('tides');
    getFirstRule(page).from.source = 'harbour-2000';
    page.messages[0]!.text = 'The pilot asks [@nobody].';
  });
  expect(issues.toSorted()).toEqual([
    `${pageFile}: concepts[1]: there is no concept tides`,
    `${pageFile}: messages[0].text: there is no source nobody`,
    `${pageFile}: rules[0].rules[0].from.source: there is no source harbour-2000`,
    `${pageFile}: sections[1]: there is no section three-harbours`,
  ]);
});

test('two rules on a page can’t share an ID', () => {
  expect(lintPage(({ rules }) => rules.push({ role: 'Pilots', rules: [...rules[0]!.rules] }))).toEqual([
    `${pageFile}: rules: the id wait-in-doubt is used more than once`,
  ]);
});

test('the compiled page links to the sections that teach the protocol, and search finds it by its message fields', () => {
  const fixture = validFixture();
  fixture.referencePages.push(validReferencePage());
  const files = compileFiles(parseFixture(fixture));
  const { pages, meanings, sources } = files.get('reference') as ReferencePages;
  expect(pages[0]?.places).toEqual([{ path: '/learn/9.1/two-harbours/', title: 'Two harbours' }]);
  expect(meanings).toEqual({ crossing: 'Going over water' });
  expect(sources.map(({ id }) => id)).toEqual(['harbour-1999']);
  const searchEntry = (files.get('search') as SearchFile).entries.find(({ kind }) => kind === 'reference');
  expect(searchEntry).toMatchObject({
    path: '/reference/two-phase-commit/',
    words: expect.stringContaining('berthnumber'),
  });
});
