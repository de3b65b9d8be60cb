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

const examplesFile = `${fixtureFolder}worked-examples.json`;
const firstExampleLocation = `${examplesFile}: workedExamples[0]`;
const questionIds = validFixture().questions.map(({ id }) => id);

function buildExample(): WorkedExample {
  return {
    id: 'harbour-desk',
    title: 'A harbour desk',
    system: 'A desk sells places on ferries.',
    answers: validFixture().questions.map(({ id }) => ({ question: id, text: fillerText(50) })),
  };
}

const parseWithExamples = (...workedExamples: readonly unknown[]) =>
  parseCourse(
    [...toContentFiles(validFixture()), { path: examplesFile, text: JSON.stringify({ workedExamples }) }],
    failingSimulator,
  );

function buildCourse(editExample: (example: WorkedExample) => void) {
  const example = buildExample();
  editExample(example);
  const course = parseWithExamples(example);
  if (!course.ok) throw new Error(course.error.map(formatIssue).join('\n'));
  return course.value;
}

const lintExample = (editExample: (example: WorkedExample) => void): readonly string[] =>
  lintCourse(buildCourse(editExample)).map((issue) => formatIssue({ ...issue, remedy: undefined }));

/** Returns an edit that sets the second answer to `text`, preceded by enough filler to reach the minimum length. */
const endAnswerWith = (text: string) => (example: WorkedExample) => {
  const answer = example.answers[1];
  if (answer) answer.text = `${fillerText(45)} ${text}`;
};

test('a valid example has no issues, and examples are optional', () => {
  expect(lintExample(() => {})).toEqual([]);
  expect(parseCourse(toContentFiles(validFixture()), failingSimulator).ok).toBe(true);
});

test('adding a question with only its required keys causes no issue or warning in a strict course', () => {
  const lintWithQuestions = (...extraQuestions: readonly object[]) => {
    const fixture = validFixture();
    Object.assign(fixture, {
      track: { ...fixture.track, isStrict: true },
      questions: [...fixture.questions, ...extraQuestions],
    });
    const examplesContent = { path: examplesFile, text: JSON.stringify({ workedExamples: [buildExample()] }) };
    const course = parseCourse([...toContentFiles(fixture), examplesContent], failingSimulator);
    if (!course.ok) throw new Error(course.error.map(formatIssue).join('\n'));
    return [...lintCourse(course.value), ...findAdvisoryWarnings(course.value)].map(formatIssue);
  };
  expect(
    lintWithQuestions({ id: 'what-if-full', text: 'What if it’s full?', why: 'Every ferry has a limit.' }),
  ).toEqual(lintWithQuestions());
});

test('an answer to an unknown question is rejected', () => {
  expect(lintExample(({ answers }) => void answers.push({ question: 'lost', text: fillerText(50) }))).toEqual([
    `${firstExampleLocation}.answers[${questionIds.length}].question: there is no question lost`,
  ]);
});

test('an example answers each question once, in the order of the questions', () => {
  const formatOrderIssue = (ids: readonly string[]) =>
    `${firstExampleLocation}.answers: answer each question once, in this order: ${ids.join(', ')}`;
  expect(lintExample(({ answers }) => void answers.reverse())).toEqual([formatOrderIssue(questionIds)]);
  expect(lintExample(({ answers }) => void (answers[0] = { ...answers[0], ...answers[1] } as never))).toEqual([
    formatOrderIssue(questionIds.slice(1)),
  ]);
});

test('an answer has between 40 and 70 words', () => {
  const lintAnswerLength = (wordCount: number) =>
    lintExample(({ answers }) => void (answers[2] && (answers[2].text = fillerText(wordCount))));
  expect(lintAnswerLength(40)).toEqual([]);
  expect(lintAnswerLength(39)).toEqual([`${firstExampleLocation}.answers[2].text: 39 words; 40 to 70`]);
  expect(lintAnswerLength(71)).toEqual([`${firstExampleLocation}.answers[2].text: 71 words; 40 to 70`]);
});

test('a measured number needs a source, and the source must exist', () => {
  expect(lintExample(endAnswerWith('It takes about 12 days.'))).toEqual([
    `${firstExampleLocation}.answers[1].text: ${describeUnsourcedNumber('about 12')}`,
  ]);
  expect(lintExample(endAnswerWith('It takes about 12 days [@harbour-1999].'))).toEqual([]);
  expect(lintExample(endAnswerWith('It takes long [@nobody].'))).toEqual([
    `${firstExampleLocation}.answers[1].text: there is no source nobody`,
  ]);
  expect(lintExample((example) => void (example.system = 'It sells about 40 places a day.'))).toEqual([
    `${firstExampleLocation}.system: ${describeUnsourcedNumber('about 40')}`,
  ]);
});

test('the wording and link rules also apply to examples', () => {
  expect(lintExample(endAnswerWith('You simply wait.'))).toEqual([
    `${firstExampleLocation}.answers[1].text: no “simply”`,
  ]);
  expect(lintExample((example) => void (example.title = 'A desk!'))).toEqual([
    `${firstExampleLocation}.title: no exclamation marks`,
  ]);
  expect(lintExample(endAnswerWith('See [tides](concept:tides).'))).toEqual([
    `${firstExampleLocation}.answers[1].text: there is no concept tides`,
  ]);
});

test('an example’s ID must be unique and can’t name a position', () => {
  const result = parseWithExamples({ ...buildExample(), id: 'crossing' });
  expect(result.ok ? [] : result.error.map(formatIssue)).toEqual([
    expect.stringMatching(/the id crossing is also used/),
  ]);
  expect(lintExample((example) => void (example.id = 'question-1'))).toEqual([
    `${firstExampleLocation}.id: the id question-1 names a position; it should describe the content`,
  ]);
});

test('the questions page includes the examples, with the definitions and sources that they use', () => {
  const course = buildCourse(endAnswerWith('A [crossing](concept:crossing) takes long [@harbour-1999].'));
  const pages = compileFiles(course).get('questions') as QuestionPages;
  expect(pages.workedExamples.map(({ id }) => id)).toEqual(['harbour-desk']);
  expect(pages.meanings).toEqual({ crossing: 'Going over water' });
  expect(pages.sources.map(({ id }) => id)).toEqual(['harbour-1999']);
});

test.each([
  [true, [buildExample()]],
  [false, []],
])(
  'the questions table and search offer a design review only if there are worked examples: %s',
  (isOffered, examples) => {
    const course =
      examples.length > 0
        ? parseWithExamples(...examples)
        : parseCourse(toContentFiles(validFixture()), failingSimulator);
    const files = course.ok ? compileFiles(course.value) : undefined;
    expect(files?.get('questions')).toMatchObject({ offersReviews: isOffered });
    expect(JSON.stringify(files?.get('search')).includes('/questions/review/')).toBe(isOffered);
  },
);
