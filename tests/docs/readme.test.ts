import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { allCards } from '#authoring/course.ts';
import { estimateStudyTimes } from '#authoring/reading-time.ts';
import { getPinnedCourse } from '#tests/support/pinned-course.ts';

const root = resolve(import.meta.dirname, '../..');

/** Reads a document with its line breaks and table padding collapsed to single spaces. */
const readDocument = (file: string): string => readFileSync(join(root, file), 'utf8').replaceAll(/\s+/g, ' ');

const readme = readDocument('README.md');

test('the README’s counts match the course', () => {
  const course = getPinnedCourse();
  expect(readme.match(/(?<=\*\*)\d+ [a-z ]+(?=\*\*)/g)).toEqual([
    `${allCards(course).length} flashcards`,
    `${course.puzzles.length} puzzles`,
    `${course.outages.length} real outages`,
    `${course.concepts.filter(({ value }) => value.isKey).length} key concepts`,
    `${course.questions.length} questions to ask`,
    `${2 * course.cases.length} cases`,
  ]);
});

test('the README’s table gives each module’s sections and minutes', () => {
  const expectedRows = getPinnedCourse().modules.map(({ module, sections }) => {
    const coreSections = sections.map(({ value }) => value);
    const { minutes } = estimateStudyTimes(coreSections, module.value);
    return [`${module.value.id} ${module.value.title}`, String(sections.length), String(minutes)];
  });
  const rows = Array.from(readme.matchAll(/\| (\d+\.\d+ [^|]+) \| [^|]+ \| (\d+) \| (\d+) \|/g), (row) => row.slice(1));
  expect(rows).toEqual(expectedRows);
});

test('every size and timing in the README is also in the measurements', () => {
  const findFigures = (text: string): readonly string[] => text.match(/\d[\d,.]* (?:ms|s|KB|MB)\b/g) ?? [];
  const figures = findFigures(readme);
  expect(figures).not.toEqual([]);
  expect(findFigures(readDocument('docs/measurements.md'))).toEqual(expect.arrayContaining([...figures]));
});
