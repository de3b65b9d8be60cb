import { expect, test } from 'vitest';
import { listCaseSections } from '#authoring/cases.ts';
import { allCards, allSections } from '#authoring/course.ts';
import type { SourceCase } from '#content/questions/case.ts';
import { getPinnedCourse } from '#tests/support/pinned-course.ts';

const course = getPinnedCourse();
const questions = course.questions.map(({ value }) => value);

test('each question has three pairs of cases, two of them on Today, and they start early and mix the modules', () => {
  const pairs = course.cases.map(({ value }) => value);
  for (const { id } of questions) {
    const ownPairs = pairs.filter(({ question }) => question === id);
    expect(ownPairs, id).toHaveLength(3);
    expect(
      ownPairs.filter(({ isExtra }) => !isExtra),
      id,
    ).toHaveLength(2);
  }

  const moduleBySection = new Map(allSections(course).map(({ value }) => [value.id, value.module]));
  const listModules = (pair: SourceCase): readonly (string | undefined)[] => [
    ...new Set(listCaseSections(course, pair).map((id) => moduleBySection.get(id))),
  ];
  const neededModules = pairs.map(listModules);
  expect(neededModules.filter((modules) => modules.join() === '5.1').length).toBeGreaterThanOrEqual(5);
  expect(neededModules.filter((modules) => modules.length >= 2).length).toBeGreaterThanOrEqual(9);
});

test('each question is the answer to a card in the section that introduces it, which mastery doesn’t count', () => {
  const cards = allCards(course).map(({ value }) => value);
  for (const { id, text, section } of questions) {
    expect(
      cards.filter(({ answer }) => answer === `“${text.replaceAll("'", '’')}”`),
      id,
    ).toMatchObject([{ paragraph: expect.stringMatching(`^${section}#`), isOutsideMastery: true }]);
  }
});
