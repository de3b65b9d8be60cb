/** Tests the small example course that the guide tells authors to copy. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { buildContent } from '#authoring/build-content.ts';
import { filterApplicableIssues } from '#authoring/course.ts';
import { formatIssue } from '#authoring/issue.ts';
import { findAdvisoryWarnings } from '#authoring/lint/warnings.ts';
import { listCourseFiles } from '#authoring/parse/read-content.ts';

type Edit = readonly [search: string | RegExp, replacement: string];

const COURSE_FOLDER = 'examples/moon';
const strictEdit: Edit = ['"subject":', '"isStrict":true,"subject":'];

/**
 * Applies the edits, and returns the course's errors and warnings. Each edit replaces its first match in every file,
 * after the JSON has been minified.
 */
function checkCourse(...edits: readonly Edit[]) {
  const files = listCourseFiles(COURSE_FOLDER).map((name) => {
    const path = `${COURSE_FOLDER}/${name}`;
    const json = JSON.stringify(JSON.parse(readFileSync(path, 'utf8')));
    return { path, text: edits.reduce((text, [search, replacement]) => text.replace(search, replacement), json) };
  });
  const { course, issues, warnings } = buildContent('.', files);
  const advisoryWarnings = course ? filterApplicableIssues(course, findAdvisoryWarnings(course)) : [];
  return { errors: issues.map(formatIssue), warnings: [...advisoryWarnings, ...warnings].map(formatIssue) };
}

test('the example course builds without errors or warnings', () =>
  expect(checkCourse()).toEqual({ errors: [], warnings: [] }));

test.each<Edit>([
  ['It is night there.', 'It is simply night there!'],
  ['It is night there.', 'Right.'],
  ['It stands opposite the Sun.', 'Yes.'],
  ['It stands opposite the Sun.', 'It did so in 1969.'],
  ['where-to-look', 'q10'],
  ['Low in the east', 'Low in the east, just above the horizon'],
])('“%s” may become “%s”, unless the course is strict', (...edit) => {
  expect(checkCourse(edit)).toEqual({ errors: [], warnings: [] });
  // The example already has errors in strict mode, so check that the edit adds to them.
  expect(checkCourse(strictEdit, edit).errors.length).toBeGreaterThan(checkCourse(strictEdit).errors.length);
});

test('a strict course needs the keys that the example leaves out', () => {
  const { errors } = checkCourse(strictEdit);
  for (const key of ['hook', 'path.end', 'books', 'objectives', 'ask', 'items[0].style', 'items[0].options']) {
    expect(errors).toContainEqual(expect.stringContaining(`.json: ${key}: `));
  }
});

test.each<readonly [string, Edit]>([
  ['has 9; add 1 to a file in this folder', [/\{"kind":"numeric".*?\},/, '']],
  [
    'there is no paragraph changing-shape#one-cicle',
    ['"teaches":"changing-shape#one-cycle', '"teaches":"changing-shape#one-cicle'],
  ],
  ['remove the comma before “]”', ['["changing-shape"]', '["changing-shape",]']],
  ['remove the comma before “}”', [/\}$/, ',\n}']],
  ['there is no section with the id changing-shape', ['"id":"changing-shape"', '"id":"renamed"']],
  ['a card has an answer', ['{{29.5}}', '29.5']],
  ['an outline needs its planned minutes', ['"sections":', '"status":"outline","sections":']],
  ['with “lanes” and “events”', ['"subject":', '"hook":{},"subject":']],
])('a mistake that would break the app is an error: %s', (message, edit) => {
  expect(checkCourse(edit).errors).toContainEqual(expect.stringContaining(message));
});

test('unclosed markup gets a warning', () => {
  expect(checkCourse(['*wanes*', '*wanes'])).toEqual({
    errors: [],
    warnings: [expect.stringContaining('is not closed')],
  });
});

test.each(['{{c1::29.5}}', '{{c12::29.5::days}}'])(
  'the numbered cloze %s is reported, but is only an error in a strict course',
  (cloze) => {
    const expectedMessage = expect.stringContaining(`write {{29.5}} instead of ${cloze}`);
    expect(checkCourse(['{{29.5}}', cloze])).toEqual({ errors: [], warnings: [expectedMessage] });
    expect(checkCourse(strictEdit, ['{{29.5}}', cloze]).errors).toContainEqual(expectedMessage);
  },
);

test('a cloze may contain two colons', () => {
  expect(checkCourse(['{{29.5}}', '{{std::vector}}'])).toEqual({ errors: [], warnings: [] });
});

test('"isStrict": false is the same as leaving it out', () => {
  expect(checkCourse(['"subject":', '"isStrict":false,"subject":'])).toEqual({ errors: [], warnings: [] });
});

test('the message for a missing key says what belongs there', () => {
  expect(checkCourse(strictEdit).errors).toContainEqual(
    expect.stringMatching(/items\[0]\.style: .*"recall", "scenario", "prediction" or "decision"/),
  );
});

test.each([
  ['The Moon', 'the-moon'],
  ['Tee: grün/schwarz', 'tee-grün-schwarz'],
  ['A rather long title for a course on the Moon', 'a-rather-long-title-for-a-course-on-the-'],
  ['☾', 'course'],
])('a course called “%s” without an id is told to add its backups’ key, %s, which is a valid id', (title, key) => {
  const line = `"id": "${key}",`;
  const replaceName = (idLine: string): Edit => ['"id":"moon","title":"The Moon"', `${idLine}"title":"${title}"`];
  expect(checkCourse(replaceName('')).errors).toEqual([expect.stringContaining(line)]);
  expect(checkCourse(replaceName(line)).errors).toEqual([]);
});
