import { expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { parseCourse } from '#authoring/parse/parse.ts';
import type { ContentFile } from '#authoring/parse/parse-json.ts';
import {
  toContentFiles,
  fixtureFolder,
  failingSimulator,
  fixturePaths,
  validFixture,
  type CourseFixture,
} from '../fixture.ts';

function findParseErrors(files: readonly ContentFile[]): string[] {
  const course = parseCourse(files, failingSimulator);
  return course.ok ? [] : course.error.map(formatIssue);
}

/** Returns the parse errors after editing the raw text of one of the fixture's files. */
function findErrorsAfterTextEdit(name: keyof typeof fixturePaths, editText: (text: string) => string): string[] {
  return findParseErrors(
    toContentFiles(validFixture()).map((file) =>
      file.path === fixturePaths[name] ? { ...file, text: editText(file.text) } : file,
    ),
  );
}

function findErrorsAfterFixtureEdit(editFixture: (fixture: CourseFixture) => void): string[] {
  const fixture = validFixture();
  editFixture(fixture);
  return findParseErrors(toContentFiles(fixture));
}

test('well-formed files become a course', () => {
  const course = parseCourse(toContentFiles(validFixture()), failingSimulator);
  expect(
    course.ok &&
      course.value.modules.map((entry) => [
        entry.module.value.id,
        entry.sections.length,
        entry.cards.length,
        entry.items.length,
      ]),
  ).toEqual([['9.1', 1, 3, 23]]);
});

test('every parsed entry records its file and its path within that file', () => {
  const course = parseCourse(toContentFiles(validFixture()), failingSimulator);
  expect(course.ok && course.value.modules[0]?.cards[2]).toMatchObject({ file: fixturePaths.cards, path: 'cards[2]' });
});

test('invalid JSON is reported with its line', () => {
  expect(findErrorsAfterTextEdit('sources', (text) => text.replace('"author"', 'author'))[0]).toMatch(
    /sources\/books\.json: line 6: the key author needs double quotes/,
  );
  expect(findErrorsAfterTextEdit('sources', (text) => text.replace('1999,', 'x1999,'))[0]).toMatch(
    /sources\/books\.json: line 7: “x1999” stands outside a text/,
  );
  expect(findErrorsAfterTextEdit('sources', (text) => text.slice(0, -4))[0]).toMatch(
    /sources\/books\.json: line 1\d: /,
  );
});

test('invalid JSON in a small file is also reported with its line', () => {
  expect(findErrorsAfterTextEdit('released', () => '{\n"a": x}')[0]).toMatch(
    /released\.json: line 2: “x” stands outside a text/,
  );
});

test('all errors are reported at once, each with its path', () => {
  const errors = findErrorsAfterFixtureEdit((fixture) => {
    Object.assign(fixture.cards[1] ?? {}, { angle: 'sideways', extra: true });
    Object.assign(fixture.concepts[0] ?? {}, { name: 7 });
    fixture.questions.length = 0;
  });
  expect(errors).toEqual([
    `${fixturePaths.cards}: cards[1].angle: in card “reply-is-lost”: “angle” must be “definition”, “case”, “contrast” or “why”, but it is the text “sideways”. What it is for: A note for authors on how the card tests its idea. The app doesn’t use it.`,
    expect.stringContaining(`${fixturePaths.cards}: cards[1].extra: in card “reply-is-lost”`),
    `${fixturePaths.concepts}: concepts[0].name: in concept “crossing”: “name” must be a text in quotes, but it is the number 7. What it is for: The name that learners see, without markup.`,
    `${fixturePaths.questions}: questions: “questions” must not be empty`,
  ]);
});

test('a value that matches no member of a union is reported with what each member expects', () => {
  const errors = findErrorsAfterFixtureEdit((fixture) =>
    Object.assign(fixture.questions[0]?.links[0] ?? {}, { to: 'No Such Place' }),
  );
  expect(errors).toEqual([
    `${fixturePaths.questions}: questions[0].links[0].to: in question “what-if-fog”: “to” is the text “No Such Place”, but a paragraph is named section-id#block-id or concept/concept-id#paragraph-id, or an id is lower-case words joined by dashes`,
  ]);
});

test('a duplicate ID is reported with the file that already uses it, even for a different kind of content', () => {
  expect(
    findErrorsAfterFixtureEdit((fixture) => Object.assign(fixture.cards[1] ?? {}, { id: 'two-harbours' })),
  ).toEqual([
    `${fixturePaths.cards}: cards[1].id: the id two-harbours is also used by ${fixturePaths.section}. Give a different id to whichever you added last, because a released id can’t change.`,
  ]);
});

test('a file in another module’s folder is rejected', () => {
  expect(findErrorsAfterFixtureEdit((fixture) => Object.assign(fixture.section, { module: '9.2' }))).toEqual([
    `${fixturePaths.section}: module: the file says 9.2 but is in the folder of 9.1. Write "9.1" here, or move the file.`,
  ]);
});

test('a file at an unexpected path is reported, and so is a missing file', () => {
  const files = toContentFiles(validFixture()).filter((file) => file.path !== fixturePaths.track);
  expect(findParseErrors([...files, { path: `${fixtureFolder}notes.json`, text: '{}' }])).toEqual([
    `${fixtureFolder}notes.json: no kind of content belongs at this path`,
    `${fixtureFolder}track.json: the file is missing`,
  ]);
});
