/** Tests the ways in which a file can mark its correct options. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { summariseAfterAnswering } from '#tests/optional/card-files/support/card-files.ts';

interface Question {
  readonly text: string;
  readonly options: readonly { readonly text: string; readonly isCorrect: boolean; readonly mark: string }[];
}
/** A header row, and the rows below it. */
type Table = readonly (readonly string[])[];

const numberNames = (...stems: string[]): string[] => [1, 2, 3].flatMap((n) => stems.map((stem) => `${stem} ${n}`));
const listTexts = ({ options }: Question): string[] => options.map(({ text }) => text);
const listMarks = ({ options }: Question): string[] => options.map(({ mark }) => mark);
const listCorrect = ({ options }: Question): string[] =>
  options.flatMap(({ text, isCorrect }) => (isCorrect ? text : []));
const toOptionRows = (question: Question): string[][] =>
  question.options.map(({ text, mark }) => [question.text, text, mark]);

const layouts: Readonly<Record<string, (questions: readonly Question[]) => Table>> = {
  'a list of flags': (questions) => [
    ['Question', ...numberNames('Option'), 'Correct'],
    ...questions.map((question) => [question.text, ...listTexts(question), listMarks(question).join(';')]),
  ],
  'a flag after each option': (questions) => [
    ['Question', ...numberNames('Answer', 'Correct')],
    ...questions.map(({ text, options }) => [text, ...options.flatMap((option) => [option.text, option.mark])]),
  ],
  'a flag before each option': (questions) => [
    ['Question', ...numberNames('Is correct', 'Choice')],
    ...questions.map(({ text, options }) => [text, ...options.flatMap((option) => [option.mark, option.text])]),
  ],
  'flags after all the options': (questions) => [
    ['Question', 'A', 'B', 'C', 'A correct', 'B correct', 'C correct'],
    ...questions.map((question) => [question.text, ...listTexts(question), ...listMarks(question)]),
  ],
  'two correct columns': (questions) => [
    ['Question', ...numberNames('Option'), 'Correct 1', 'Correct 2'],
    ...questions.map((question) => [question.text, ...listTexts(question), ...listCorrect(question), ''].slice(0, 6)),
  ],
  'a row for each option': (questions) => [['Question', 'Option', 'Correct'], ...questions.flatMap(toOptionRows)],
  'the question only in its first row': (questions) => [
    ['Question', 'Answer', 'Is correct'],
    ...questions.flatMap((question) => toOptionRows(question).map((row, i) => (i > 0 ? row.with(0, '') : row))),
  ],
  'rows that aren’t adjacent': (questions) => [
    ['Question', 'Option', 'Correct'],
    ...[0, 1, 2].flatMap((i) => questions.map((question) => toOptionRows(question)[i]!)),
  ],
};

const formats: Readonly<Record<string, (table: Table) => string>> = {
  'quiz.csv': (table) => table.map((row) => row.join(',')).join('\n'),
  'quiz.json': ([names = [], ...rows]) =>
    JSON.stringify(rows.map((row) => Object.fromEntries(names.map((name, i) => [name, row[i]])))),
  'quiz.md': ([names = [], ...rows]) =>
    [names, names.map(() => '-'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n'),
};

test.each(Object.entries(layouts))('a quiz with %s teaches its correct options in every format', async (_, layout) => {
  const marks = fc.constantFrom(['1', '0'], ['TRUE', 'FALSE'], ['yes', 'no'], ['x', ''], ['1', ''], ['✓', '✗']);
  const correctPositions = fc.array(fc.subarray([0, 1, 2], { minLength: 1, maxLength: 2 }), {
    minLength: 2,
    maxLength: 5,
  });
  const property = fc.asyncProperty(marks, correctPositions, async ([right = '', wrong = ''], positionLists) => {
    const questions = positionLists.map((positions, number) => ({
      text: `Which is in group ${number}?`,
      options: ['oak', 'elm', 'yew'].map((tree, i) => {
        const isCorrect = positions.includes(i);
        return { text: `${tree}${number}`, isCorrect, mark: isCorrect ? right : wrong };
      }),
    }));
    const cards = questions.map((question) => {
      const lines = listTexts(question).map((text, i) => `${'ABC'[i]}. ${text}`);
      return `${question.text}\n\n${lines.join('\n')} → ${listCorrect(question).join('\n')}`;
    });
    for (const [name, format] of Object.entries(formats)) {
      const summary = await summariseAfterAnswering(format(layout(questions)), name);
      expect(summary).toMatchObject({ asked: [], cards, remarks: [] });
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 30 });
});

/** Returns the questions that were asked, and each card's answer. */
async function readAnswers(text: string, ...answers: string[]) {
  const { asked, cards = [] } = await summariseAfterAnswering(text, '', ...answers);
  return [asked, cards.map((card) => card.split(' → ')[1])];
}
const toJson = (...items: object[]): string =>
  JSON.stringify(items.map((item, i) => ({ question: `Q${i}?`, ...item })));
const [two, three] = [
  ['Iron', 'Neon'],
  ['Iron', 'Neon', 'Argon'],
];

test.each([
  [toJson({ options: two, correct: [0, 1] }, { options: three, correct: [0, 1, 1] }), ['Neon', 'Neon\nArgon']],
  [toJson({ options: two, correct: [0, 1] }, { options: three, correct: [2] }), ['Iron\nNeon', 'Argon']],
  [
    toJson(
      ...[
        [0, 1, 0],
        [0, 0, 0],
        [0, 1],
      ].map((correct) => ({ options: three, correct })),
    ),
    ['Neon'],
  ],
  [toJson({ options: three, correct: { a: 0, b: 1, c: 0 } }, { options: { Iron: 0, Neon: 1 } }), ['Neon', 'Neon']],
  ['Question,A,B,C,Correct\nQ?,Iron,Neon,Argon,010\nR?,Iron,Neon,Argon,001', ['Neon', 'Argon']],
  ['Question,Answer 1,Correct 1,Answer 2,Correct 2\nQ?,Iron,0,Neon,1\nR?,True,FALSE,False,TRUE', ['Neon', 'False']],
  ['Question,Answer 1,Correct 1,Answer 2,Correct 2\nQ?,Iron,,Neon,\nOpen?,Paris,x,,', ['Paris']],
  ['Question,Answer 1,Answer 2,Correct,Explanation\nQ?,Iron,Neon,2,\nR?,Iron,Neon,,Iron rusts', ['Neon']],
  ['Question,Option 1,Option 2,Option 3,Answer 1,Answer 2\nQ?,Iron,Neon,Argon,2,3', ['Neon\nArgon']],
  ['Question,Correct 1,Correct 2,Wrong 1,Wrong 2\nQ?,Neon,Argon,Iron,Tin', ['Argon\nNeon']],
  ['Pregunta;Opción A;Opción B;Opción C;Clave 1;Clave 2\nQ?;Iron;Neon;Argon;B;C', ['Neon\nArgon']],
  ['Question,A,B,Correct\nQ?,Iron,Neon,B,chemistry', ['Neon']],
  ['Question,Option,Correct\nQ?,Iron,no\nQ?,Neon,yes\nOpen?,Paris,yes\nWrong?,Rome,no\nQ?,Tin,no', ['Neon', 'Paris']],
  ['ID,Question,Option,Correct\n7,Pick.,Iron,N\n7,Pick.,Neon,Y\n8,Pick.,Oak,Y\n8,Pick.,Cat,N', ['Neon', 'Oak']],
  ['Question,Answer,Correct,Feedback\nPort?,80,no,\nPort?,443,yes,\nPort?,22,no,', ['443']],
  ['Correct 2,Answer 1,Question,Answer 2,Correct 1\nyes,Iron,Q?,Neon,no', ['Neon']],
  ['Correct,Option,Question\n0,Iron,Which gas?\n1,Neon,Which  gas?\n0,Tin,', ['Neon']],
  ['Question,Option,Correct answer\nQ?,Iron,Neon\nQ?,Neon,Neon', ['Neon']],
])('%j teaches %j, and skips any question without a correct option', async (text, answers) => {
  expect(await readAnswers(text)).toEqual([[], answers]);
});

test.each([
  [toJson({ options: two, correct: [0, 1] }), { 'notation correct': 'flags' }],
  [toJson({ options: two.map((text, i) => ({ text, correct: i ? 'ja' : 'nein' })) }), { 'mark correct': 'ja' }],
  [toJson({ options: two.map((text, i) => ({ text, isWrong: !i })) }), { 'mark isWrong': 'false' }],
  [toJson({ answers: two.map((text, i) => ({ text, fraction: 100 * i })) }), { 'mark fraction': '100' }],
  ['Question,A,B,C,Correct\nQ?,Iron,Neon,Tin,"F,R,F"', { 'mark Correct': 'r' }],
  ['Question,Option,Correct\nQ?,Iron,x\nQ?,Neon,✓', { 'mark Correct': '✓' }],
  ['Question,Option,Score\nQ?,Iron,0\nQ?,Neon,1', { 'quiz Score': 'yes' }],
  ['Question,Option,Wrong\nQ?,Iron,yes\nQ?,Neon,no', { 'quiz Wrong': 'yes', 'mark Wrong': 'no' }],
  ['Question,First,OK,Second,OK\nQ?,Iron,no,Neon,yes\nR?,Oak,yes,Cat,no', { 'quiz OK': 'yes' }],
  ['Question,Answer,Correct\nQ?,Iron,n/a\n,Neon,1\n,Tin,0\nR?,Oak,1\n,Cat,0', { 'mark Correct': '1' }],
  ['Gas?,Iron,FALSE,Neon,TRUE,Tin,FALSE', { 'quiz 3': 'yes' }],
  [
    'Frage;Antwort 1;Stimmt 1;Antwort 2;Stimmt 2\nQ?;Iron;FALSCH;Neon;WAHR\nR?;Neon;WAHR;Tin;FALSCH',
    { 'quiz Stimmt 1': 'yes', 'mark Stimmt 1': 'wahr' },
  ],
  ['Question,Options,Correct\nQ?,"Iron, cast",0\nQ?,"Neon, pure",1', { 'quiz Correct': 'yes' }],
  ['Question,A,B,Correct\nQ?,Iron,Tin,Neon', { 'answerText Correct': 'yes' }],
  ['Question,A,B,Correct,My answer\nQ?,Iron,Neon,B,A', { 'moreAnswers My answer': 'no' }],
])('%j asks %j, and only then teaches its answer', async (text, answers) => {
  const [asked, cardAnswers = []] = await readAnswers(text, ...Object.values(answers));
  expect([asked, cardAnswers[0]]).toEqual([Object.keys(answers), expect.stringMatching(/^Neon(?:, pure)?$/)]);
});

test('a column that the learner confirms adds its options to the answer', async () => {
  const text = 'Question,A,B,C,Correct,Also correct\nQ?,Iron,Neon,Argon,Neon,Argon\nR?,Oak,Cat,Dog,Oak,';
  expect(await readAnswers(text, 'yes')).toEqual([['moreAnswers Also correct'], ['Neon\nArgon', 'Oak']]);
});

test.each([
  ['yes', 'Neon\nArgon', []],
  ['no', 'Neon', ['cut 2']],
])('if the answer about a letter after the last column is %j, the card teaches %j', async (answer, taught, remarks) => {
  const text = 'Question,A,B,C,Correct\nQ?,Iron,Neon,Argon,B,C\nR?,Oak,Cat,Dog,A\nS?,Ash,Ant,Bee,A';
  const summary = await summariseAfterAnswering(text, '', answer);
  expect([summary.cards?.[0]?.split(' → ')[1], summary.remarks]).toEqual([taught, remarks]);
});

test('each option’s explanation says which option it’s about', async () => {
  const text = 'Question,Option,Correct,Explanation,Topic\nQ?,Iron,no,It rusts,gases\n,Neon,yes,It glows,';
  expect(await readAnswers(text)).toEqual([[], ['Neon\n\nIron: It rusts\nNeon: It glows #gases']]);
});

test.each([
  ['Front,Back,Learned\ndog,Hund,yes\nbank,Ufer,no\nbank,Bank,yes\ncat,Katze,no', ['Hund', 'Ufer', 'Bank', 'Katze']],
  ['Question,Answer,Correct\nQ?,Neon,yes\nR?,Oak,no\nQ?,Neon,no', ['Neon', 'Oak', 'Neon']],
  ['Question,Answer,Learned,Hint,Starred\nQ?,Neon,yes,gas,no\nR?,Oak,no,tree,yes', ['Neon', 'Oak']],
  ['Question,Answer,Source\nGull?,Herring,book\nGull?,Kittiwake,web', ['Herring', 'Kittiwake']],
])('%j is an ordinary deck', async (text, answers) => {
  expect(await readAnswers(text)).toEqual([[], answers]);
});
