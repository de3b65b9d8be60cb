import { expect, test } from 'vitest';
import { summariseCardFile } from '#tests/optional/card-files/support/card-files.ts';

const CARDS = [
  ['The capital of France', 'Paris.'],
  ['What ends a lease?', 'Time.'],
  ['Which roles vote? (Name both.)', 'Candidate and follower.'],
  ['Name the number that fences a lock.', 'The token.\n\nIt only grows.\n\nThe store checks it.'],
  ['What is a quorum of five?', 'Three.'],
] as const;

test.each([
  ['two blank lines', '\n\n\n', '\n'],
  ['two blank lines and CRLF', '\n\n\n', '\r\n'],
  ['rules', '\n\n---\n\n', '\n'],
])('with %s between cards, no question needs a question mark', async (_, cardSeparator, newline) => {
  const text = CARDS.map((sides) => sides.join('\n\n')).join(cardSeparator);
  expect(await summariseCardFile(`\uFEFF${text.replaceAll('\n', newline)}`, 'quiz.txt')).toMatchObject({
    cards: CARDS.map((sides) => sides.join(' → ')),
    remarks: ['readAsQuestion 1'],
  });
});

test.each([
  ['one blank line everywhere', 'Lease?\n\nA lock\n\nName a log.\n\nWAL\n\nQuorum?\n\nMost', 5],
  ['answers right below their questions', 'Lease?\nA lock\n\nName a log.\nWAL\n\nQuorum?\nMost', 4],
  ['no blank lines', 'Lease?\nA lock\nName a log.\nWAL\nQuorum?\nMost', 3],
])('with %s, an instruction starts a new card and gets a warning', async (_, text, line) => {
  expect(await summariseCardFile(text)).toMatchObject({
    cards: ['Lease? → A lock', 'Name a log. → WAL', 'Quorum? → Most'],
    remarks: [`readAsQuestion ${line}`],
  });
});

test('an ambiguous paragraph stays in the answer with a warning, unless the learner marks it as a question', async () => {
  const text = 'Lease?\n\nA lock\n\nThe capital of France\n\nParis\n\nQuorum?\n\nMost';
  expect(await summariseCardFile(text)).toMatchObject({
    cards: ['Lease? → A lock\n\nThe capital of France\n\nParis', 'Quorum? → Most'],
    remarks: ['readAsAnswer 5'],
  });
  expect((await summariseCardFile(text, '', { doubtfulLines: 'questions' })).cards).toContain(
    'The capital of France → Paris',
  );
});

test.each([
  'A lock\n\nIt expires.',
  'A lock\n\nFor example:\n\n- etcd\n- Chubby',
  'A lock\n\n```\nName the key\n\n\nName the value\n```',
  'Name the holder, then wait.\n\nThat is all.',
])('the answer %j isn’t split', async (answer) => {
  expect(await summariseCardFile(`Lease?\n\n${answer}\n\nQuorum?\n\nMost\n\nTerm?\n\nA period`)).toMatchObject({
    cards: [`Lease? → ${answer}`, 'Quorum? → Most', 'Term? → A period'],
    remarks: [],
  });
});

test('a question can span several lines, or start with a sentence of context', async () => {
  const text =
    'Lease?\n\nA lock\n\n\nA leader crashes.\n\nWhat next?\n\nA vote\n\n\nTwo of five fail.\nSay who is left.\n\nThree';
  expect((await summariseCardFile(text)).cards).toEqual([
    'Lease? → A lock',
    'A leader crashes.\n\nWhat next? → A vote',
    'Two of five fail.\nSay who is left. → Three',
  ]);
});

test('a list without any question mark is not split at its commas', async () => {
  expect(await summariseCardFile('Lease\nA lock, timed\n\nQuorum\nMost, always', 'terms.txt')).toMatchObject({
    cards: ['Lease → A lock, timed', 'Quorum → Most, always'],
    remarks: [],
  });
});

test('CSV rows are still read as rows when blank lines separate them into groups', async () => {
  expect((await summariseCardFile('dog,chien\ncat,chat\n\nred,rouge\nblue,bleu')).cards).toHaveLength(4);
});
