/** Checks the remedy in each lint message, which tells the author how to fix the issue. */
import { expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { lintCourse } from '#authoring/lint/lint-course.ts';
import { parseFixture, validFixture, type CourseFixture } from '../fixture.ts';

const getSingleChoiceItems = ({ items }: CourseFixture) => items.filter((item) => item.kind === 'single');
const guessableItemIds = getSingleChoiceItems(validFixture())
  .slice(0, 8)
  .map(({ id }) => id);

test.each<[string, (fixture: CourseFixture) => unknown]>([
  ['Did you mean “crossing”? A new concept goes in', ({ cards }) => (cards[0]!.concept = 'crosing')],
  ['Did you mean “two-harbours#two-are-enough”?', ({ cards }) => (cards[0]!.paragraph = 'two-harbours#two-are-enuf')],
  ['You can use “two-are-enough”, ', ({ cards }) => (cards[0]!.paragraph = 'two-harbours#lost')],
  ['You can use “name-the-harbour”, ', ({ items }) => (items[0]!.objective = 'lost')],
  ['or lengthen “Go”', (fixture) => (getSingleChoiceItems(fixture)[0]!.options[0]!.text = 'Go')],
  [
    `in some of these: ${guessableItemIds.join(', ')}`,
    (fixture) =>
      getSingleChoiceItems(fixture)
        .slice(0, 8)
        .forEach(({ options }) => (options[0]!.text = 'To two harbours')),
  ],
])('the message suggests a fix: %s', (remedy, editFixture) => {
  const fixture = validFixture();
  editFixture(fixture);
  expect(lintCourse(parseFixture(fixture)).map(formatIssue)).toContainEqual(expect.stringContaining(remedy));
});
