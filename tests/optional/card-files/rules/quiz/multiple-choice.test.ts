import { expect, test } from 'vitest';
import {
  readCardFileText,
  summariseAfterAnswering,
  summariseCardFile,
} from '#tests/optional/card-files/support/card-files.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const options = ['Follower', 'Leader', 'Client'];
const letteredOptions = { A: 'Follower', B: 'Leader', C: 'Client' };
/** Maps each of the `options` to one quiz format's representation. The second option, Leader, is the correct one. */
const mapOptions = (toOption: (text: string, isCorrect: boolean, index: number) => unknown) =>
  options.map((text, index) => toOption(text, index === 1, index));
/** Builds a JSON list of the items. Their question is "Who?" unless they have their own. */
const buildQuizJson = (...items: object[]): string =>
  JSON.stringify(items.map((item) => ({ question: 'Who?', ...item })));
/** Returns each card's answer, after checking that its question lists some options. */
const readAnswers = async (...args: Parameters<typeof summariseCardFile>) =>
  (await summariseCardFile(...args)).cards?.map((card) => card.replace(/^Who\?\n\nA\. .*? → /s, ''));

test.each<object>([
  { answers: mapOptions((text, correct) => ({ text, correct })) },
  { answerOptions: mapOptions((answerText, isCorrect, id) => ({ id, answerText, isCorrect })) },
  { choices: mapOptions((text, isCorrect) => ({ text, is_correct: Number(isCorrect), explanation: '' })) },
  { options: mapOptions((text, isCorrect) => [text, isCorrect]) },
  { options: { Follower: false, Leader: true } },
  { answers: options, correctAnswer: 'Leader' },
  { options, correct: 'b' },
  { options, correct: 'Ｂ' },
  { options, a: 'B) Leader' },
  { options, answers: ['B'] },
  { options, correct: [false, true, false] },
  { options: letteredOptions, answer: 'B' },
  { answers: letteredOptions, correct_answer: 'Option B' },
  { ...letteredOptions, answer: 'B' },
  { option1: 'Follower', option2: 'Leader', option3: 'Client', answer: 2 },
  { options: mapOptions((text, _, index) => ({ id: `x${index}`, text })), correctOptionId: 'x1' },
  { options: mapOptions((label, _, index) => ({ value: 'abc'[index], label })), answer: 'b' },
  { choices: { text: options, label: ['A', 'B', 'C'] }, answerKey: 'B' },
  {
    answers: { answer_a: 'Follower', answer_b: 'Leader', answer_c: null },
    correct_answers: { answer_a_correct: 'false', answer_b_correct: 'true' },
  },
])('the correct option of %j becomes the answer', async (item) => {
  for (const text of [buildQuizJson(item), `{"quiz": ${buildQuizJson(item)}}`, buildQuizJson(item).slice(1, -1)]) {
    expect(await summariseCardFile(text)).toMatchObject({
      cards: [expect.stringMatching(/^Who\?\n\nA\. Follower\nB\. Leader(?:\nC\. Client)? → Leader$/)],
      remarks: [],
    });
  }
});

test.each([
  'Question,Option 1,Option 2,Option 3,Correct\nWho?,Follower,Leader,Client,2',
  'Question,A,B,Correct option\nWho?,Follower,Leader,B',
  'Question,Options,Answer\nWho?,Follower|Leader,B',
  'Question,Options,Answer\nWho?,Follower / Leader,B',
  `Question,Options,Answer\nWho?,"['Follower, mostly', 'Leader']",B`,
  'Question,Correct answer,Wrong answer 1,Wrong answer 2\nWho?,Leader,Follower,',
  '| Question | Answer A | Answer B | Answer |\n|-|-|-|-|\n| Who? | Follower | Leader | b) |',
])('in the table %j, the correct option becomes the answer and no column is unused', async (text) => {
  expect(await readAnswers(text)).toEqual(['Leader']);
  expect((await unwrapValue(readCardFileText(text))).tables?.[0]?.unused).toEqual([]);
});

const AMBIGUOUS_ANSWER = 'Leader (if “1” counts from 0)\nFollower (if “1” counts from 1)';

test.each([
  [
    [1, 0],
    ['Leader', 'Follower'],
  ],
  [
    [1, 3],
    ['Follower', 'Client'],
  ],
  [
    [1, 0, 0, 3],
    [AMBIGUOUS_ANSWER, 'Follower', 'Follower', 'Client'],
  ],
  [[[0, 2]], ['Follower\nClient']],
  [
    ['A, C', 'AB'],
    ['Follower\nClient', 'Follower\nLeader'],
  ],
])('the answer keys %j resolve to %j', async (keys, answers) => {
  expect(await readAnswers(buildQuizJson(...keys.map((answer) => ({ options, answer }))))).toEqual(answers);
});

test('the other questions determine whether an answer key is a position or the answer itself', async () => {
  const numericQuestion = { options: [1, 3, 5], answer: 1 };
  expect(await readAnswers(buildQuizJson(numericQuestion, { options, answer: 0 }))).toEqual(['3', 'Follower']);
  const letterQuestion = { options: ['C', 'Go', 'Rust'], answer: 'C' };
  expect(await readAnswers(buildQuizJson(numericQuestion, letterQuestion, { options, answer: 'Client' }))).toEqual([
    '1',
    'C',
    'Client',
  ]);
});

test.each([
  [{ options, answer: 1 }, 'notation', 'ambiguousOption'],
  [{ options, answer: -1 }, 'answerText', 'noCorrectOption'],
  [{ options, answer: 'C++' }, 'answerText', 'noCorrectOption'],
])('%j gets a question and a warning instead of a guess', async (item, question, kind) => {
  const text = buildQuizJson(item, { options, answer: 'Client' }, { options, answer: 'Client' });
  expect(await summariseAfterAnswering(text, '')).toMatchObject({
    asked: [`${question} answer`],
    remarks: [`${kind} 1`],
  });
});

test.each([{ options }, { answers: mapOptions((text) => ({ text, correct: false })) }])(
  '%j has no correct option, so it’s skipped instead of teaching them all',
  async (item) => {
    expect(await summariseCardFile(buildQuizJson(item))).toMatchObject({ cards: [], remarks: ['noCorrectOption 1'] });
  },
);

test.each([
  'Question,Correct answer,Option 1,Option 2\nWho?,Leader,Nobody,Client\nWho?,All,One,Two\nWho?,2,10,1',
  buildQuizJson(
    { correct_answer: 'Leader', incorrect_answers: ['Nobody', 'Client'] },
    { correct_answer: 'All', incorrect_answers: ['One', 'Two'] },
    { correct_answer: '2', incorrect_answers: ['10', '1'] },
  ),
])('%j only lists the wrong options, so the correct one is sorted in among them', async (text) => {
  expect((await summariseAfterAnswering(text, '', 'yes')).cards).toEqual([
    'Who?\n\nA. Client\nB. Leader\nC. Nobody → Leader',
    'Who?\n\nA. All\nB. One\nC. Two → All',
    'Who?\n\nA. 1\nB. 2\nC. 10 → 2',
  ]);
});

test('the learner can choose how options are numbered, and which column has the answer key', async () => {
  const { cards } = await summariseAfterAnswering(buildQuizJson({ options, answer: 1 }), '', 'fromOne');
  expect(cards).toEqual([expect.stringMatching(/→ Follower$/)]);
  const columns = new Map([['', { question: 0, answer: 2, remark: -1, tags: -1 }]]);
  expect(await readAnswers(buildQuizJson({ options, oikea: 'B' }), '', { columns })).toEqual(['Leader']);
});

test('open questions and explanations keep their text when mixed with multiple-choice questions', async () => {
  const text = buildQuizJson({ answer: 'Nobody' }, { explanation: 'It votes.', options, correctIndex: 0 });
  expect(await readAnswers(text)).toEqual(['Who? → Nobody', 'Follower\n\nIt votes.']);
});

test.each([
  ['Question,Options,Answer\nWho?,a) Follower b) Leader,b', 'Who?\n\na) Follower\nb) Leader → b) Leader'],
  ['Вопрос;Вариант А;Вариант Б;Ключ\nКто?;Один;Все;Б', 'Кто?\n\nА. Один\nБ. Все → Все'],
  ['Question,A,B,C,Answer\nWho?,One,,A and more,C', 'Who?\n\nA. One\nC. A and more → A and more'],
  ['Question,A,B,Answer\n"Who?\n- One\n- All",One,All,B', 'Who?\n- One\n- All → All'],
  ['Question,A,B,Answer\nThe cat and ___ dog,a,and,A', 'The cat and ___ dog\n\nA. a\nB. and → a'],
])('the card from %j shows each option once, with its label', async (text, card) => {
  expect((await summariseCardFile(text)).cards).toEqual([card]);
});

test.each([
  [
    buildQuizJson({ question: 'Crabs fly', answer: false }, { answer: true }, { question: 'wahr', answer: 'true' }),
    ['Crabs fly\n\nA. True\nB. False → false', 'Who? → true', 'wahr → true'],
  ],
  [
    buildQuizJson({ question: 'Crabs fly', correct_answer: 'False', incorrect_answers: ['True'] }),
    ['Crabs fly\n\nA. False\nB. True → False'],
  ],
  [
    'Aussage;Lösung\nKrabben fliegen;Falsch\nEulen fliegen;Wahr\nWale fliegen;falsch\nMöwen fliegen;Wahr',
    ['Krabben', 'Eulen', 'Wale', 'Möwen'].map((name) =>
      expect.stringMatching(`(?i:^${name} fliegen\n\nA. falsch\nB. wahr → )`),
    ),
  ],
  ['#html:false\nCrabs fly\tFalse', ['Crabs fly → False']],
])('a statement in %j gets its two options, unless it’s an Anki note', async (text, cards) => {
  expect((await summariseCardFile(text)).cards).toEqual(cards);
});

test.each([
  [buildQuizJson({ answers: ['Leader', 'Primary'] }), 'Who? → Leader\nPrimary'],
  [buildQuizJson({ answers: ['Leader', 'Primary'], correct: 7, wrong: 2 }), 'Who? → Leader\nPrimary'],
  ['[{"command": "ls", "options": ["-l", "-a"], "description": "Lists"}]', 'ls → Lists'],
  ['Questions,Answers,Correct\nWho?,"The leader, always",1', 'Who? → The leader, always'],
])('%s is an ordinary card', async (text, card) => {
  expect(await summariseCardFile(text)).toMatchObject({ cards: [card], remarks: [] });
});

test.each([
  ['What is x?\nx = 1\nx = 2', 'What is x?\nx = 1\nx = 2\n\nA. 1\nB. 2'],
  ['What is x?\na) 1\nb) 2', 'What is x?\na) 1\nb) 2'],
  ['What is x?\n- 1\n- 2', 'What is x?\n- 1\n- 2'],
])('the question %j shows its options exactly once', async (question, prompt) => {
  const { cards } = await summariseCardFile(`Question,A,B,Answer\n"${question}",1,2,B`, 'quiz.csv');
  expect(cards).toEqual([`${prompt} → 2`]);
});
