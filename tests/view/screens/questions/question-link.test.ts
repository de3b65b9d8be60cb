import { expect, test } from 'vitest';
import type { ModuleSummary } from '#content/compiled.ts';
import { resolveQuestionLink } from '#view/screens/questions/questions-screen.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';

const modules: readonly ModuleSummary[] = (await fixtureContent().track()).modules;

test('a link to a section leads to its first page', () => {
  expect(resolveQuestionLink('two-harbours', modules)).toBe('/learn/9.1/two-harbours/');
});

test('a link to a paragraph leads to that paragraph in its section', () => {
  expect(resolveQuestionLink('two-harbours#two-are-enough', modules)).toBe('/learn/9.1/two-harbours/#two-are-enough');
});

test('a link to a concept or one of its paragraphs leads to the concept’s page', () => {
  expect(resolveQuestionLink('crossing', modules)).toBe('/concepts/crossing/');
  expect(resolveQuestionLink('concept/crossing#water-between', modules)).toBe('/concepts/crossing/#water-between');
});
