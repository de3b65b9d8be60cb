import { expect, test } from 'vitest';
import type { Course } from '#authoring/course.ts';
import { formatIssue } from '#authoring/issue.ts';
import { formatCaseCounts } from '#authoring/lint/guessable-cases.ts';
import { lintCourse } from '#authoring/lint/lint-course.ts';
import type { SourceCase } from '#content/questions/case.ts';
import { addCase, buildCaseFlaw, caseSentenceIds } from '../case-fixture.ts';
import { fixtureFolder, parseFixture, validFixture } from '../fixture.ts';

/** The indices of the flawed sentence in an original and in its twin. A sound twin has none. */
type Answers = readonly [original: number, twin?: number];

const balancedAnswers: readonly Answers[] = [[0], [1], [2], [3], [4], [0, 1], [1, 2], [2, 3], [3, 4], [4, 0]];

/** Builds a course with a pair for each of the `answers`. `editFlaw` rewords the flaw of every original. */
function buildCourse(answers: readonly Answers[], editFlaw = (text: string): string => text): Course {
  const fixture = validFixture();
  answers.forEach((pairAnswers, index) => {
    const pair = addCase(fixture, `ferry-${index}`);
    setAnswers(pair, pairAnswers);
    const flawedSentence = pair.sentences[pairAnswers[0]]!;
    flawedSentence.text = editFlaw(flawedSentence.text);
  });
  return parseFixture(fixture);
}

function setAnswers(pair: SourceCase, [original, twin]: Answers): void {
  pair.flaw = buildCaseFlaw(caseSentenceIds[original]!);
  pair.sentences.forEach((sentence, index) => (sentence.why = index === original ? undefined : 'It’s fine.'));
  pair.twin.whys = { [pair.flaw.sentence]: 'It’s fine now.' };
  if (twin !== undefined) pair.twin.flaw = buildCaseFlaw(caseSentenceIds[twin]!);
}

const lint = (course: Course): readonly string[] =>
  lintCourse(course).map((issue) => formatIssue(issue).replace(`${fixtureFolder}cases/: `, ''));

test('balanced cases pass, and their counts name the best guesser', () => {
  const course = buildCourse(balancedAnswers);
  expect(lint(course)).toEqual([]);
  expect(formatCaseCounts(course).trim().split('\n')).toEqual([
    'Cases: 20 designs, 5 of them sound',
    'Flaws by sentence: 3, 3, 3, 3, 3',
    'Best guesser: picking approval gets 5 of the 20 designs right',
  ]);
});

test('fewer than ten pairs are too few to judge', () => {
  expect(lint(buildCourse(Array.from({ length: 9 }, () => [0])))).toEqual([]);
});

test('about a quarter of the designs have to be sound', () => {
  expect(lint(buildCourse(balancedAnswers.map(([original]) => [original])))).toEqual([
    expect.stringContaining('10 of the 20 designs are sound; aim for a quarter, or 3 to 7'),
  ]);
  expect(lint(buildCourse(balancedAnswers.map(([original]) => [original, (original + 1) % 5])))).toEqual([
    expect.stringContaining('0 of the 20 designs are sound'),
  ]);
});

test('the flaws have to be spread over the five positions', () => {
  const moveLastToThird = (index: number): number => (index === 4 ? 2 : index);
  const answers = balancedAnswers.map(([original, twin]): Answers =>
    twin === undefined ? [moveLastToThird(original)] : [moveLastToThird(original), moveLastToThird(twin)],
  );
  expect(lint(buildCourse(answers))).toEqual([
    expect.stringMatching(/^sentence 3 has 6 of the 15 flaws; it must have 2 to 5\. Reorder.*ferry-4,/),
    expect.stringMatching(/^sentence 5 has 0 of the 15 flaws/),
  ]);
});

// Each replacement keeps the sentence's length, unless the length is what gives it away.
test.each([
  ['the longest sentence', 'mornings'],
  ['the shortest sentence', 'day'],
  ['the sentence with the most glossary terms', 'bridges'],
  ['the sentence with the most words from the requirements', 'pays it'],
])('picking %s mustn’t find the flaws', (description, replacement) => {
  expect(lint(buildCourse(balancedAnswers, (text) => text.replace('morning', replacement)))).toEqual([
    expect.stringContaining(`picking ${description} gets 10 of the 20 designs right; it may get at most 6. Reword`),
  ]);
});
