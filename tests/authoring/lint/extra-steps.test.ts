import { expect, test } from 'vitest';
import type { CourseFixture } from '../fixture.ts';
import { lintStepsAfter } from '../steps-fixture.ts';

const markStepsExtraFrom = (fixture: CourseFixture, index: number) => {
  fixture.section.extra = { title: 'The fine print', from: fixture.section.steps!.at(index)!.id };
};

test('the last steps of a section may be extra', () => {
  expect(lintStepsAfter((fixture) => markStepsExtraFrom(fixture, -1))).toEqual([]);
});

test('the first extra step has to exist', () => {
  const issues = lintStepsAfter(({ section }) => (section.extra = { title: 'More', from: 'nowhere' }));
  expect(issues).toEqual(['extra.from: there is no step nowhere']);
});

test('only main steps count for the recall cards and the check’s minimums', () => {
  const issues = lintStepsAfter((fixture) => markStepsExtraFrom(fixture, 0)).join('\n');
  expect(issues).toMatch(/at least 2 main steps/);
  expect(issues).toMatch(/recall\[0\]: the card .* belongs to the extra step/);
  expect(issues).toMatch(/the objective \S+ has 0 questions/);
  expect(issues).toMatch(/1 card on the key concept/);
});
