/** The course that the guide tells authors to copy. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { buildContent } from '#authoring/build-content.ts';
import { filterApplicableIssues } from '#authoring/course.ts';
import { formatIssue } from '#authoring/issue.ts';
import { findAdvisoryWarnings } from '#authoring/lint/warnings.ts';
import { listCourseFiles } from '#authoring/parse/read-content.ts';

type Edit = readonly [before: string | RegExp, after: string];

const FOLDER = 'examples/moon';
const strict: Edit = ['"subject":', '"isStrict":true,"subject":'];

/** An edit changes its first match in each file, whose JSON has no spaces between its parts. */
function checked(...edits: readonly Edit[]) {
  const files = listCourseFiles(FOLDER).map((name) => {
    const path = `${FOLDER}/${name}`;
    const json = JSON.stringify(JSON.parse(readFileSync(path, 'utf8')));
    return { path, text: edits.reduce((text, [before, after]) => text.replace(before, after), json) };
  });
  const { course, issues, warnings } = buildContent('.', files);
  const advice = course ? filterApplicableIssues(course, findAdvisoryWarnings(course)) : [];
  return { errors: issues.map(formatIssue), warnings: [...advice, ...warnings].map(formatIssue) };
}

test('it builds without an error or a warning', () => expect(checked()).toEqual({ errors: [], warnings: [] }));

test.each<Edit>([
  ['It is night there.', 'It is simply night there!'],
  ['It is night there.', 'Right.'],
  ['It stands opposite the Sun.', 'Yes.'],
  ['It stands opposite the Sun.', 'It did so in 1969.'],
  ['where-to-look', 'q10'],
  ['Low in the east', 'Low in the east, just above the horizon'],
])('“%s” may become “%s”, unless the course is strict', (...edit) => {
  expect(checked(edit)).toEqual({ errors: [], warnings: [] });
  expect(checked(strict, edit).errors.length).toBeGreaterThan(checked(strict).errors.length);
});

test('a strict course has to write what this one leaves out', () => {
  const { errors } = checked(strict);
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
])('what would break the app is an error: %s', (words, edit) => {
  expect(checked(edit).errors).toContainEqual(expect.stringContaining(words));
});

test('markup that is not closed gets a warning', () => {
  expect(checked(['*wanes*', '*wanes'])).toEqual({ errors: [], warnings: [expect.stringContaining('is not closed')] });
});

test.each(['{{c1::29.5}}', '{{c12::29.5::days}}'])(
  'the numbered gap %s is named, but is only an error in a strict course',
  (gap) => {
    const named = expect.stringContaining(`write {{29.5}} instead of ${gap}`);
    expect(checked(['{{29.5}}', gap])).toEqual({ errors: [], warnings: [named] });
    expect(checked(strict, ['{{29.5}}', gap]).errors).toContainEqual(named);
  },
);

test('a gap may contain two colons', () => {
  expect(checked(['{{29.5}}', '{{std::vector}}'])).toEqual({ errors: [], warnings: [] });
});

test('"isStrict": false is the same as leaving it out', () => {
  expect(checked(['"subject":', '"isStrict":false,"subject":'])).toEqual({ errors: [], warnings: [] });
});

test('the message for a missing key says what belongs there', () => {
  expect(checked(strict).errors).toContainEqual(
    expect.stringContaining('items[0].style: add this key, with "recall", "scenario", "prediction" or "decision"'),
  );
});
