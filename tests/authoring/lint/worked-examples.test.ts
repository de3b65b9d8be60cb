import { unsourced } from '#authoring/lint/measured-numbers.ts';
import { expect, test } from 'vitest';
import { lintCourse } from '#authoring/lint/lint-course.ts';
import { warningsOf } from '#authoring/lint/warnings.ts';
import { compile } from '#authoring/compile/compile.ts';
import type { QuestionPages } from '#content/compiled.ts';
import { issueLine } from '#authoring/issue.ts';
import { parse } from '#authoring/parse/parse.ts';
import type { WorkedExample } from '#content/reference/worked-example.ts';
import { filesOf, filler, folder, noSimulator, soundFixture } from '../fixture.ts';

const file = `${folder}worked-examples.json`;
const first = `${file}: workedExamples[0]`;
const questionIds = soundFixture().questions.map(({ id }) => id);

function soundExample(): WorkedExample {
  return {
    id: 'harbour-desk',
    title: 'A harbour desk',
    system: 'A desk sells places on ferries.',
    answers: soundFixture().questions.map(({ id }) => ({ question: id, text: filler(50) })),
  };
}

const parsed = (...workedExamples: readonly unknown[]) =>
  parse([...filesOf(soundFixture()), { path: file, text: JSON.stringify({ workedExamples }) }], noSimulator);

function courseWith(change: (example: WorkedExample) => void) {
  const example = soundExample();
  change(example);
  const course = parsed(example);
  if (!course.ok) throw new Error(course.error.map(issueLine).join('\n'));
  return course.value;
}

const issuesAfter = (change: (example: WorkedExample) => void): readonly string[] =>
  lintCourse(courseWith(change)).map((issue) => issueLine({ ...issue, remedy: undefined }));

/** Ends the second answer with this text, and makes the answer long enough. */
const saying = (text: string) => (example: WorkedExample) => {
  const answer = example.answers[1];
  if (answer) answer.text = `${filler(45)} ${text}`;
};

test('a sound example has no issues, and a course needs none', () => {
  expect(issuesAfter(() => {})).toEqual([]);
  expect(parse(filesOf(soundFixture()), noSimulator).ok).toBe(true);
});

test('a question to ask with only its required keys adds no issue or warning to a strict course', () => {
  const reportWith = (...added: readonly object[]) => {
    const fixture = soundFixture();
    Object.assign(fixture, {
      track: { ...fixture.track, isStrict: true },
      questions: [...fixture.questions, ...added],
    });
    const examples = { path: file, text: JSON.stringify({ workedExamples: [soundExample()] }) };
    const course = parse([...filesOf(fixture), examples], noSimulator);
    if (!course.ok) throw new Error(course.error.map(issueLine).join('\n'));
    return [...lintCourse(course.value), ...warningsOf(course.value)].map(issueLine);
  };
  expect(reportWith({ id: 'what-if-full', text: 'What if it’s full?', why: 'Every ferry has a limit.' })).toEqual(
    reportWith(),
  );
});

test('an answer to an unknown question is rejected', () => {
  expect(issuesAfter(({ answers }) => void answers.push({ question: 'lost', text: filler(50) }))).toEqual([
    `${first}.answers[${questionIds.length}].question: there is no question lost`,
  ]);
});

test('an example answers each question once, in the order of the questions', () => {
  const wrong = (ids: readonly string[]) =>
    `${first}.answers: answer each question once, in this order: ${ids.join(', ')}`;
  expect(issuesAfter(({ answers }) => void answers.reverse())).toEqual([wrong(questionIds)]);
  expect(issuesAfter(({ answers }) => void (answers[0] = { ...answers[0], ...answers[1] } as never))).toEqual([
    wrong(questionIds.slice(1)),
  ]);
});

test('an answer has between 40 and 70 words', () => {
  const withWords = (count: number) =>
    issuesAfter(({ answers }) => void (answers[2] && (answers[2].text = filler(count))));
  expect(withWords(40)).toEqual([]);
  expect(withWords(39)).toEqual([`${first}.answers[2].text: 39 words; 40 to 70`]);
  expect(withWords(71)).toEqual([`${first}.answers[2].text: 71 words; 40 to 70`]);
});

test('a measured number needs a source, and the source must exist', () => {
  expect(issuesAfter(saying('It takes about 12 days.'))).toEqual([
    `${first}.answers[1].text: ${unsourced('about 12')}`,
  ]);
  expect(issuesAfter(saying('It takes about 12 days [@harbour-1999].'))).toEqual([]);
  expect(issuesAfter(saying('It takes long [@nobody].'))).toEqual([
    `${first}.answers[1].text: there is no source nobody`,
  ]);
  expect(issuesAfter((example) => void (example.system = 'It sells about 40 places a day.'))).toEqual([
    `${first}.system: ${unsourced('about 40')}`,
  ]);
});

test('the rules for wording and links also hold for examples', () => {
  expect(issuesAfter(saying('You simply wait.'))).toEqual([`${first}.answers[1].text: no “simply”`]);
  expect(issuesAfter((example) => void (example.title = 'A desk!'))).toEqual([`${first}.title: no exclamation marks`]);
  expect(issuesAfter(saying('See [tides](concept:tides).'))).toEqual([
    `${first}.answers[1].text: there is no concept tides`,
  ]);
});

test('the id of an example is unique and does not name a position', () => {
  const named = parsed({ ...soundExample(), id: 'crossing' });
  expect(named.ok ? [] : named.error.map(issueLine)).toEqual([expect.stringMatching(/the id crossing is also used/)]);
  expect(issuesAfter((example) => void (example.id = 'question-1'))).toEqual([
    `${first}.id: the id question-1 names a position; it should describe the content`,
  ]);
});

test('the page of questions gets the examples, with the meanings and sources that they use', () => {
  const course = courseWith(saying('A [crossing](concept:crossing) takes long [@harbour-1999].'));
  const pages = compile(course).get('questions') as QuestionPages;
  expect(pages.workedExamples.map(({ id }) => id)).toEqual(['harbour-desk']);
  expect(pages.meanings).toEqual({ crossing: 'Going over water' });
  expect(pages.sources.map(({ id }) => id)).toEqual(['harbour-1999']);
});

test.each([
  [true, [soundExample()]],
  [false, []],
])('whether the table and the search offer a design review follows the worked examples: %s', (isOffered, examples) => {
  const course = examples.length > 0 ? parsed(...examples) : parse(filesOf(soundFixture()), noSimulator);
  const files = course.ok ? compile(course.value) : undefined;
  expect(files?.get('questions')).toMatchObject({ offersReviews: isOffered });
  expect(JSON.stringify(files?.get('search')).includes('/questions/review/')).toBe(isOffered);
});
