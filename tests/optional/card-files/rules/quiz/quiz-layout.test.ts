/** Tests recognising a quiz by its structure, in languages whose column names we don't know. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readCardFileText, summariseCardFile } from '#tests/optional/card-files/support/card-files.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const questions = [
  { question: 'Tree?', options: ['pine', 'oak', 'willow'], correct: 1 },
  { question: 'Gas?', options: ['helium', 'argon', 'ozone'], correct: 2 },
  { question: 'Flower?', options: ['tulip', 'rose', 'lily'], correct: 0 },
];
type Question = (typeof questions)[number];
const buildCards = (letters = 'ABC'): readonly string[] =>
  questions.map(({ question, options, correct }) => {
    const lines = options.map((option, index) => `${letters[index]}. ${option}`);
    return `${question}\n\n${lines.join('\n')} → ${options[correct]}`;
  });
const quizCards = buildCards();

/** `keys` has the answer key for each position. Without it, the key is the option's text. */
const getKey = ({ options, correct }: Question, keys: ArrayLike<string> = options) => keys[correct];
const buildSheet = (header: string, keys?: ArrayLike<string>): string =>
  [header, ...questions.map((item) => [item.question, ...item.options, getKey(item, keys)].join(';'))].join('\n');
const buildJson = (toRecord: (item: Question) => object): string => JSON.stringify(questions.map(toRecord));
const readLayout = async (text: string) => (await unwrapValue(readCardFileText(text))).tables?.[0]?.table.quizLayout;

test('a sheet with labelled options teaches the correct ones, whatever its columns are called', async () => {
  const word = fc.stringMatching(/^[ñøşžк-я]{3,8}$/);
  const names = fc.uniqueArray(word, { minLength: 3, maxLength: 3 });
  const labels = fc.constantFrom('ABC', 'abc', '123', 'АБВ', 'ΑΒΓ', 'アイウ');
  const property = fc.property(names, labels, fc.boolean(), fc.nat(2), async (words, letters, isPrefix, keyKind) => {
    const [question, option, key] = words;
    const optionNames = Array.from(letters, (letter) => (isPrefix ? `${letter}. ${option}` : `${option} ${letter}`));
    const text = buildSheet([question, ...optionNames, key].join(';'), [letters, optionNames, undefined][keyKind]);
    const { cards, tables } = await unwrapValue(readCardFileText(text));
    expect(cards.map((card) => `${card.text.prompt} → ${card.text.answer}`)).toEqual(
      buildCards(letters === '123' ? 'ABC' : letters.toUpperCase()),
    );
    expect(tables?.[0]).toMatchObject({ unused: [], table: { quizLayout: { isCertain: true } } });
  });
  await fc.assert(property, { seed: 1, numRuns: 150 });
});

test.each([
  buildSheet('', 'ABC'),
  buildSheet('Enunciado;Primera;Segunda;Tercera;Clave'),
  buildSheet('Stem;Option A;Option B;Option C;Key', 'ABC'),
  buildSheet('Frage;Antwort 1;Antwort 2;Antwort 3;Richtig', 'ABC'),
  [
    'Pregunta;Opciones;Clave',
    ...questions.map((item) => `${item.question};${item.options.join('|')};${getKey(item)}`),
  ].join('\n'),
  buildJson(({ question, options, correct }) => ({ pytanie: question, opcje: options, poprawna: correct })),
  buildJson(({ question, options, correct }) => ({ opcje: options, poprawna: correct, pytanie: question })),
  buildJson(({ question, options, correct }) => ({ pregunta: question, respuestas: options, clave: correct + 1 })),
  buildJson((item) => ({
    swali: item.question,
    chaguo: { A: item.options[0], B: item.options[1], C: item.options[2] },
    jibu: getKey(item, 'ABC'),
  })),
  buildJson(({ question, options, correct }) => ({
    pytanie: question,
    odpowiedzi: options.map((tekst, index) => ({ litera: 'ABC'[index], tekst, poprawna: index === correct })),
  })),
])('%j is a quiz', async (text) => {
  expect((await summariseCardFile(text)).cards).toEqual(quizCards);
});

test('a question without a key is skipped, and the other questions are still a quiz', async () => {
  const text = buildJson(({ question, options, correct }) => ({
    pytanie: question,
    opcje: options,
    poprawna: correct === 1 ? null : correct,
  }));
  expect(await summariseCardFile(text)).toMatchObject({
    cards: quizCards.slice(1),
    remarks: ['noCorrectOption 1'],
  });
});

test('a single question in JSON is a quiz', async () => {
  const text = '{"frage": "Tree?", "optionen": ["pine", "oak"], "richtig": "B"}';
  expect((await summariseCardFile(text)).cards).toEqual(['Tree?\n\nA. pine\nB. oak → oak']);
});

test.each(['; ', ', ', ' / ', '\n'])(
  'options that share a cell, separated by %j, are asked about',
  async (separator) => {
    const text = questions
      .map(
        ({ question, options, correct }, index) =>
          `${index + 1},"${question}","${options.join(separator)}","${correct + 1}"`,
      )
      .join('\n');
    expect(await readLayout(text)).toMatchObject({ list: 2, keys: [3], isCertain: false });
    expect((await summariseCardFile(text, 'quiz.csv', { isQuizByTable: new Map([['', true]]) })).cards).toEqual(
      quizCards,
    );
  },
);

test('a sheet isn’t split at the semicolons between a cell’s options', async () => {
  const text = questions.map(({ question, options, correct }) => `${question},${options.join(';')},${'ABC'[correct]}`);
  expect(
    (await summariseCardFile(text.join('\n'), 'quiz.csv', { isQuizByTable: new Map([['', true]]) })).cards,
  ).toEqual(quizCards);
});

test('the learner decides whether a column of numbers is an answer key, and can overrule a certain guess', async () => {
  const text = buildSheet('', '123');
  expect(await readLayout(text)).toMatchObject({ keys: [4], isCertain: false });
  expect((await summariseCardFile(text, '', { isQuizByTable: new Map([['', true]]) })).cards).toEqual(quizCards);
  const { cards } = await summariseCardFile(buildSheet('', 'ABC'), '', { isQuizByTable: new Map([['', false]]) });
  expect(cards).toEqual(['Tree? → pine', 'Gas? → helium', 'Flower? → tulip']);
});

test.each([
  ['no key', 'Pregunta;Opción A;Opción B;Opción C\nTree?;pine;oak;willow'],
  ['two possible keys', 'Swali;Chaguo 1;Chaguo 2;Chaguo 3;Ugumu;Jibu\nTree?;a;b;c;1;2\nGas?;d;e;f;2;3'],
  ['lists and a level', 'Raft?,"A protocol, for logs, with a leader",1\nPaxos?,"Older, harder, famous",2'],
  ['its columns in reverse', 'B,willow,oak,pine,Tree?\nC,ozone,argon,helium,Gas?'],
  ['a topic and a grade', 'Raft?,A protocol,consensus,A\nPaxos?,Older,history,B'],
  [
    'tags and a difficulty',
    buildJson(({ question, options, correct }) => ({ swali: question, jibu: 'So', lebo: options, ugumu: correct })),
  ],
])('the learner is asked about a table with %s', async (_, text) => {
  expect(await readLayout(text)).toMatchObject({ isCertain: false });
});

test.each([
  'Word,Translation,Example 1,Example 2,Box\nperro,dog,Mi perro,Tu perro,1\ngato,cat,Mi gato,Tu gato,2',
  'Question,Answer,Hint 1,Hint 2,Hint 3,Stars\nTree?,oak,tall,old,acorns,1\nGas?,ozone,high,blue,three,3',
  'Wort;Bedeutung 1;Bedeutung 2;Bedeutung 3\nrun;laufen;rennen;leiten\nset;setzen;Satz;fest',
  'bringen,bring,brought,brought\nkaufen,buy,bought,bought',
  'perro,dog,Mi perro ladra,A1\ngato,cat,Mi gato duerme,B2',
  '犬,いぬ,dog,1\n猫,ねこ,cat,2',
  'Raft?,"A protocol, for logs",1\nPaxos?,"Older, harder",2',
  'Tree?,oak,pine,oak,willow\nGas?,ozone,helium,argon,ozone',
  '[{"word": "was", "forms": ["is", "be"], "lemma": "be", "translation": "war"}]',
])('%j is an ordinary deck', async (text) => {
  expect(await readLayout(text)).toBeUndefined();
});
