import { describeUnsourcedNumber } from '#authoring/lint/measured-numbers.ts';
import { expect, test } from 'vitest';
import { lintCourse } from '#authoring/lint/lint-course.ts';
import { findAdvisoryWarnings } from '#authoring/lint/warnings.ts';
import { compileFiles } from '#authoring/compile/compile.ts';
import type { QuestionPages } from '#content/compiled.ts';
import { formatIssue } from '#authoring/issue.ts';
import { parseCourse } from '#authoring/parse/parse.ts';
import type { WorkedExample } from '#content/reference/worked-example.ts';
import { toContentFiles, fillerText, fixtureFolder, failingSimulator, validFixture } from '../fixture.ts';

const file = `${fixtureFolder}worked-examples.json`;
const first = `${file}: workedExamples[0]`;
const questionIds = validFixture().questions.map(({ id }) => id);

function soundExample(): WorkedExample {
  return {
    id: 'harbour-desk',
    title: 'A harbour desk',
    system: 'A desk sells places on ferries.',
    answers: validFixture().questions.map(({ id }) => ({ question: id, text: fillerText(50) })),
  };
}

const parsed = (...workedExamples: readonly unknown[]) =>
  parseCourse(
    [...toContentFiles(validFixture()), { path: file, text: JSON.stringify({ workedExamples }) }],
    failingSimulator,
  );

function courseWith(change: (example: WorkedExample) => void) {
  const example = soundExample();
  change(example);
  const course = parsed(example);
  if (!course.ok) throw new Error(course.error.map(formatIssue).join('\n'));
  return course.value;
}

const issuesAfter = (change: (example: WorkedExample) => void): readonly string[] =>
  lintCourse(courseWith(change)).map((issue) => formatIssue({ ...issue, remedy: undefined }));

/** Ends the second answer with this text, and makes the answer long enough. */
const saying = (text: string) => (example: WorkedExample) => {
  const answer = example.answers[1];
  if (answer) answer.text = `${fillerText(45)} ${text}`;
};

test('a sound example has no issues, and a course needs none', () => {
  expect(issuesAfter(() => {})).toEqual([]);
  expect(parseCourse(toContentFiles(validFixture()), failingSimulator).ok).toBe(true);
});

test('a question to ask with only its required keys adds no issue or warning to a strict course', () => {
  const reportWith = (...added: readonly object[]) => {
    const fixture = validFixture();
    Object.assign(fixture, {
      track: { ...fixture.track, isStrict: true },
      questions: [...fixture.questions, ...added],
    });
    const examples = { path: file, text: JSON.stringify({ workedExamples: [soundExample()] }) };
    const course = parseCourse([...toContentFiles(fixture), examples], failingSimulator);
    if (!course.ok) throw new Error(course.error.map(formatIssue).join('\n'));
    return [...lintCourse(course.value), ...findAdvisoryWarnings(course.value)].map(formatIssue);
  };
  expect(reportWith({ id: 'what-if-full', text: 'What if it’s full?', why: 'Every ferry has a limit.' })).toEqual(
    reportWith(),
  );
});

test('an answer to an unknown question is rejected', () => {
  expect(issuesAfter(({ answers }) => void answers.push({ question: 'lost', text: fillerText(50) }))).toEqual([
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
    issuesAfter(({ answers }) => void (answers[2] && (answers[2].text = fillerText(count))));
  expect(withWords(40)).toEqual([]);
  expect(withWords(39)).toEqual([`${first}.answers[2].text: 39 words; 40 to 70`]);
  expect(withWords(71)).toEqual([`${first}.answers[2].text: 71 words; 40 to 70`]);
});

test('a measured number needs a source, and the source must exist', () => {
  expect(issuesAfter(saying('It takes about 12 days.'))).toEqual([
    `${first}.answers[1].text: ${describeUnsourcedNumber('about 12')}`,
  ]);
  expect(issuesAfter(saying('It takes about 12 days [@harbour-1999].'))).toEqual([]);
  expect(issuesAfter(saying('It takes long [@nobody].'))).toEqual([
    `${first}.answers[1].text: there is no source nobody`,
  ]);
  expect(issuesAfter((example) => void (example.system = 'It sells about 40 places a day.'))).toEqual([
    `${first}.system: ${describeUnsourcedNumber('about 40')}`,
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
  expect(named.ok ? [] : named.error.map(formatIssue)).toEqual([expect.stringMatching(/the id crossing is also used/)]);
  expect(issuesAfter((example) => void (example.id = 'question-1'))).toEqual([
    `${first}.id: the id question-1 names a position; it should describe the content`,
  ]);
});

test('the page of questions gets the examples, with the meanings and sources that they use', () => {
  const course = courseWith(saying('A [crossing](concept:crossing) takes long [@harbour-1999].'));
  const pages = compileFiles(course).get('questions') as QuestionPages;
  expect(pages.workedExamples.map(({ id }) => id)).toEqual(['harbour-desk']);
  expect(pages.meanings).toEqual({ crossing: 'Going over water' });
  expect(pages.sources.map(({ id }) => id)).toEqual(['harbour-1999']);
});

test.each([
  [true, [soundExample()]],
  [false, []],
])('whether the table and the search offer a design review follows the worked examples: %s', (isOffered, examples) => {
  const course =
    examples.length > 0 ? parsed(...examples) : parseCourse(toContentFiles(validFixture()), failingSimulator);
  const files = course.ok ? compileFiles(course.value) : undefined;
  expect(files?.get('questions')).toMatchObject({ offersReviews: isOffered });
  expect(JSON.stringify(files?.get('search')).includes('/questions/review/')).toBe(isOffered);
});
