import { expect, test } from 'vitest';
import { readCardFileText, summariseCardFile } from '#tests/support/card-files.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const options = ['Follower', 'Leader', 'Client'];
const lettered = { A: 'Follower', B: 'Leader', C: 'Client' };
const each = (make: (text: string, isCorrect: boolean, at: number) => unknown) =>
  options.map((text, at) => make(text, at === 1, at));
const quiz = (...items: object[]): string => JSON.stringify(items.map((item) => ({ question: 'Who?', ...item })));
const answersOf = async (...file: Parameters<typeof summariseCardFile>) =>
  (await summariseCardFile(...file)).cards?.map((card) => card.replace('Who? → ', ''));

test.each<object>([
  { answers: each((text, correct) => ({ text, correct })) },
  { answerOptions: each((answerText, isCorrect, id) => ({ id, answerText, isCorrect })) },
  { choices: each((text, isCorrect) => ({ text, is_correct: Number(isCorrect), explanation: '' })) },
  { options: each((text, isCorrect) => [text, isCorrect]) },
  { options: { Follower: false, Leader: true } },
  { answers: options, correctAnswer: 'Leader' },
  { options, correct: 'b' },
  { options, correct: 'Ｂ' },
  { options, a: 'B) Leader' },
  { options, answers: ['B'] },
  { options, correct: [false, true, false] },
  { options: lettered, answer: 'B' },
  { answers: lettered, correct_answer: 'Option B' },
  { ...lettered, answer: 'B' },
  { option1: 'Follower', option2: 'Leader', option3: 'Client', answer: 2 },
  { options: each((text, _, at) => ({ id: `x${at}`, text })), correctOptionId: 'x1' },
  { options: each((label, _, at) => ({ value: 'abc'[at], label })), answer: 'b' },
  { choices: { text: options, label: ['A', 'B', 'C'] }, answerKey: 'B' },
  {
    answers: { answer_a: 'Follower', answer_b: 'Leader', answer_c: null },
    correct_answers: { answer_a_correct: 'false', answer_b_correct: 'true' },
  },
])('%j is answered by its correct option', async (item) => {
  for (const text of [quiz(item), `{"quiz": ${quiz(item)}}`, quiz(item).slice(1, -1)]) {
    expect(await summariseCardFile(text)).toMatchObject({ cards: ['Who? → Leader'], remarks: ['options 1'] });
  }
});

test.each([
  'Question,Option 1,Option 2,Option 3,Correct\nWho?,Follower,Leader,Client,2',
  'Question,A,B,Correct option\nWho?,Follower,Leader,B',
  'Question,Options,Answer\nWho?,Follower|Leader,B',
  '| Question | Answer A | Answer B | Answer |\n|-|-|-|-|\n| Who? | Follower | Leader | b) |',
])('the sheet %j is answered by its correct option, and has no unused column', async (text) => {
  expect(await answersOf(text)).toEqual(['Leader']);
  expect((await unwrapValue(readCardFileText(text))).guesses?.unused).toEqual([]);
});

test('column A of a table among Markdown notes is not its answer', async () => {
  const text = '# Raft\n## Roles\n| Question | A | B | Answer |\n|-|-|-|-|\n| Who? | Follower | Leader | B |';
  expect(await answersOf(text, 'quiz.md')).toEqual(['B\nA: Follower\nB: Leader #Roles']);
});

const EITHER = 'Leader (if “1” counts from 0)\nFollower (if “1” counts from 1)';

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
    [EITHER, 'Follower', 'Follower', 'Client'],
  ],
  [[[0, 2]], ['Follower\nClient']],
  [
    ['A, C', 'AB'],
    ['Follower\nClient', 'Follower\nLeader'],
  ],
])('the keys %j mean %j', async (keys, answers) => {
  expect(await answersOf(quiz(...keys.map((answer) => ({ options, answer }))))).toEqual(answers);
});

test('the other questions show whether a key is a position or the answer itself', async () => {
  const numbers = { options: [1, 3, 5], answer: 1 };
  expect(await answersOf(quiz(numbers, { options, answer: 0 }))).toEqual(['3', 'Follower']);
  const letters = { options: ['C', 'Go', 'Rust'], answer: 'C' };
  expect(await answersOf(quiz(numbers, letters, { options, answer: 'Client' }))).toEqual(['1', 'C', 'Client']);
});

test.each([
  [{ options, answer: 1 }, EITHER, 'ambiguousOption'],
  [{ options, answer: -1 }, '-1', 'unknownOption'],
  [{ options, answer: 'C++' }, 'C++', 'unknownOption'],
  [{ options }, options.join('\n'), 'noCorrectOption'],
  [{ answers: each((text) => ({ text, correct: false })) }, options.join('\n'), 'noCorrectOption'],
])('%j is pointed out instead of guessed', async (item, answer, kind) => {
  expect(await summariseCardFile(quiz(item))).toMatchObject({ cards: [`Who? → ${answer}`], remarks: [`${kind} 1`] });
});

test('a number is the answer itself if the options are only the wrong answers', async () => {
  const text = 'Question,Correct answer,Option 1,Option 2\nWho?,Leader,Client,Nobody\nWho?,All,One,Two\nWho?,2,4,5';
  expect(await answersOf(text)).toEqual(['Leader', 'All', '2']);
});

test('the learner can say how options are counted, and which column has the key', async () => {
  expect(await answersOf(quiz({ options, answer: 1 }), '', { notation: 'fromOne' })).toEqual(['Follower']);
  const columns = new Map([['', { question: 0, answer: 2, remark: -1, tags: -1 }]]);
  expect(await answersOf(quiz({ options, oikea: 'B' }), '', { columns })).toEqual(['Leader']);
});

test('open questions and explanations keep their text among multiple-choice questions', async () => {
  const text = quiz({ answer: 'Nobody' }, { explanation: 'It votes.', options, correctIndex: 0 });
  expect(await answersOf(text)).toEqual(['Nobody', 'Follower\n\nIt votes.']);
});

test('a question that depends on its options lists them', async () => {
  const text = quiz(
    { question: 'Which of these leads?', options, answer: 'B' },
    { options: ['Client', 'None of the above'], answer: 'B' },
  );
  expect(await answersOf(text)).toEqual([
    'Which of these leads?\n\nFollower\nLeader\nClient → Leader',
    'Who?\n\nClient\nNone of the above → None of the above',
  ]);
});

test.each([
  [quiz({ answers: ['Leader', 'Primary'] }), 'Who? → Leader\nPrimary'],
  [quiz({ answers: ['Leader', 'Primary'], correct: 7, wrong: 2 }), 'Who? → Leader\nPrimary'],
  [quiz({ incorrect_answers: ['1', '3'], correct_answer: '2' }), 'Who? → 2'],
  ['[{"command": "ls", "options": ["-l", "-a"], "description": "Lists"}]', 'ls → Lists'],
  ['Questions,Answers,Correct\nWho?,"The leader, always",1', 'Who? → The leader, always'],
])('%s is an ordinary card', async (text, card) => {
  expect(await summariseCardFile(text)).toMatchObject({ cards: [card], remarks: [] });
});
