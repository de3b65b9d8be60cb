import { expect, test } from 'vitest';
import type { CourseFixture } from '../fixture.ts';
import { lintStepsAfter } from '../steps-fixture.ts';

const extraFrom = (fixture: CourseFixture, index: number) => {
  fixture.section.extra = { title: 'The fine print', from: fixture.section.steps!.at(index)!.id };
};

test('the last steps of a section may be extra', () => {
  expect(lintStepsAfter((fixture) => extraFrom(fixture, -1))).toEqual([]);
});

test('the first extra step has to exist', () => {
  const issues = lintStepsAfter(({ section }) => (section.extra = { title: 'More', from: 'nowhere' }));
  expect(issues).toEqual(['extra.from: there is no step nowhere']);
});

test('the cards at the end and the minimums of a check count only main steps', () => {
  const issues = lintStepsAfter((fixture) => extraFrom(fixture, 0)).join('\n');
  expect(issues).toMatch(/at least 2 main steps/);
  expect(issues).toMatch(/recall\[0\]: the card .* belongs to the extra step/);
  expect(issues).toMatch(/the objective \S+ has 0 questions/);
  expect(issues).toMatch(/1 card on the key concept/);
});
