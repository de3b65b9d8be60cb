import { expect, test } from 'vitest';
import { issueLine } from '#authoring/issue.ts';
import { parse } from '#authoring/parse/parse.ts';
import type { ContentFile } from '#authoring/parse/parse-json.ts';
import { filesOf, folder, noSimulator, paths, soundFixture, type Fixture } from '../fixture.ts';

function errorsOf(files: readonly ContentFile[]): string[] {
  const course = parse(files, noSimulator);
  return course.ok ? [] : course.error.map(issueLine);
}

/** The errors after a test has changed the text of one file of the fixture. */
function errorsWith(name: keyof typeof paths, change: (text: string) => string): string[] {
  return errorsOf(
    filesOf(soundFixture()).map((file) => (file.path === paths[name] ? { ...file, text: change(file.text) } : file)),
  );
}

function errorsAfter(plant: (fixture: Fixture) => void): string[] {
  const fixture = soundFixture();
  plant(fixture);
  return errorsOf(filesOf(fixture));
}

test('well-formed files become a course', () => {
  const course = parse(filesOf(soundFixture()), noSimulator);
  expect(
    course.ok &&
      course.value.modules.map((each) => [
        each.module.value.id,
        each.sections.length,
        each.cards.length,
        each.items.length,
      ]),
  ).toEqual([['9.1', 1, 3, 23]]);
});

test('everything in a course knows its file and its path there', () => {
  const course = parse(filesOf(soundFixture()), noSimulator);
  expect(course.ok && course.value.modules[0]?.cards[2]).toMatchObject({ file: paths.cards, path: 'cards[2]' });
});

test('invalid JSON is reported with its line', () => {
  expect(errorsWith('sources', (text) => text.replace('"author"', 'author'))[0]).toMatch(
    /sources\/books\.json: line 6: the key author needs double quotes/,
  );
  expect(errorsWith('sources', (text) => text.replace('1999,', 'x1999,'))[0]).toMatch(
    /sources\/books\.json: line 7: “x1999” stands outside a text/,
  );
  expect(errorsWith('sources', (text) => text.slice(0, -4))[0]).toMatch(/sources\/books\.json: line 1\d: /);
});

test('invalid JSON in a small file is also reported with its line', () => {
  expect(errorsWith('released', () => '{\n"a": x}')[0]).toMatch(/released\.json: line 2: “x” stands outside a text/);
});

test('all errors are reported at once, each with its path', () => {
  const errors = errorsAfter((fixture) => {
    Object.assign(fixture.cards[1] ?? {}, { angle: 'sideways', extra: true });
    Object.assign(fixture.concepts[0] ?? {}, { name: 7 });
    fixture.questions.length = 0;
  });
  expect(errors).toEqual([
    `${paths.cards}: cards[1].angle: in card “reply-is-lost”: “angle” must be “definition”, “case”, “contrast” or “why”, but it is the text “sideways”. What it is for: A note for authors on how the card tests its idea. The app doesn’t use it.`,
    expect.stringContaining(`${paths.cards}: cards[1].extra: in card “reply-is-lost”: there is no key “extra” here.`),
    `${paths.concepts}: concepts[0].name: in concept “crossing”: “name” must be a text in quotes, but it is the number 7. What it is for: The name that learners see, without markup.`,
    `${paths.questions}: questions: “questions” must not be empty`,
  ]);
});

test('a value that fits no member of a union is reported with what each member expects', () => {
  const errors = errorsAfter((fixture) => Object.assign(fixture.questions[0]?.links[0] ?? {}, { to: 'No Such Place' }));
  expect(errors).toEqual([
    `${paths.questions}: questions[0].links[0].to: in question “what-if-fog”: “to” is the text “No Such Place”, but a paragraph is named section-id#block-id or concept/concept-id#paragraph-id, or an id is lower-case words joined by dashes`,
  ]);
});

test('a duplicate id is reported with the place that already uses it, even if that is something of another kind', () => {
  expect(errorsAfter((fixture) => Object.assign(fixture.cards[1] ?? {}, { id: 'two-harbours' }))).toEqual([
    `${paths.cards}: cards[1].id: the id two-harbours is also used by ${paths.section}. Give a different id to whichever you added last, because a released id can’t change.`,
  ]);
});

test('a file in the folder of another module is rejected', () => {
  expect(errorsAfter((fixture) => Object.assign(fixture.section, { module: '9.2' }))).toEqual([
    `${paths.section}: module: the file says 9.2 but is in the folder of 9.1. Write "9.1" here, or move the file.`,
  ]);
});

test('a file where no content belongs is reported, and so is a missing one', () => {
  const files = filesOf(soundFixture()).filter((file) => file.path !== paths.track);
  expect(errorsOf([...files, { path: `${folder}notes.json`, text: '{}' }])).toEqual([
    `${folder}notes.json: no kind of content belongs at this path`,
    `${folder}track.json: the file is missing`,
  ]);
});
