import { expect, test } from 'vitest';
import { summariseCardFile } from '#tests/support/card-files.ts';

const ROWS = [
  ['Lease', 'a lock that ends, unless it is renewed'],
  ['C++', 'a language'],
  ['In Raft, who votes?', 'every server; only once'],
  ['Read-only', 'no writes, ever'],
  ['"Once" means?', 'no retries'],
] as const;

const runs = ['---', '--', '::', '|', '||', '=>', '->', '=', ';;', '–', '—', '→', '###', '~'];

test.each([...runs, ...runs.map((run) => ` ${run} `), ' - ', ' / '])('%j separates the sides', async (separator) => {
  const text = `\uFEFF${ROWS.map((sides) => sides.join(separator)).join('\r\n')}\r\n`;
  expect((await summariseCardFile(text, 'terms.txt')).cards).toEqual(ROWS.map((sides) => sides.join(' → ')));
});

test('an answer can have more lines and contain the separator, which is pointed out', async () => {
  expect(
    await summariseCardFile('Term---Definition\nLease---a lock\nthat ends, soon\nRule---three dashes: ---, typed'),
  ).toMatchObject({
    cards: ['Lease → a lock\nthat ends, soon', 'Rule → three dashes: ---, typed'],
    remarks: ['continued 3', 'joined 4'],
  });
});

test.each([
  ['a => b\tan arrow\nc => d\tanother', '\t'],
  ['Question,Answer\na => b,an arrow\nc => d,another', ','],
  ['force - git push --force\nall - git add --all', ' - '],
  ['Sum: 1 + 1 = 2\nMore: 2 + 2 = 4', ':'],
  ['etcd - https://etcd.io\nRaft - https://raft.github.io', ' - '],
  ['a;;tag\nb;hint;tag\nc;;tag', ';'],
  ['{{c1::Raft}} elects\n{{c1::Paxos}} proposes', '\t'],
])('punctuation within the cells of %j is no separator', async (text, separator) => {
  expect((await summariseCardFile(text, 'cards.csv')).separators).toEqual([separator]);
});

test.each([
  ['a => b,an arrow\nc => d,another', [',', ' => ']],
  ['Lease => a lock, timed\nQuorum => most, always', [' => ', ',']],
  ['Lease, a lock — timed\nQuorum, most — always', [',', ' — ']],
])('%j is ambiguous, so both separators are offered', async (text, separators) => {
  expect(await summariseCardFile(text)).toMatchObject({ separators });
});

test('a separator that the learner types is taken literally', async () => {
  const { cards } = await summariseCardFile('"Once means (*) no retries', '', { separator: '(*)' });
  expect(cards).toEqual(['"Once means → no retries']);
});

test.each([
  ...[' — ', '—', ' – ', ' - ', ' --- ', '---', ' --', '-- '].map((other) => [' -- ', other]),
  [' - ', ' – '],
  [' — ', ' -- '],
  [' -> ', ' → '],
])('among lines with %j, one with %j is its own card', async (usual, other) => {
  const sides = [
    ['Quorum', 'Most'],
    ['Leader', 'Writes, then copies'],
    ['Read-only', 'No writes'],
    ['Lease', 'A lock'],
  ];
  for (const odd of sides) {
    const text = sides.map((row) => row.join(row === odd ? other : usual)).join('\n');
    expect((await summariseCardFile(text)).cards).toEqual(sides.map((row) => row.join(' → ')));
  }
});

test.each([
  ['Lease — A lock', 'otherSeparator 3'],
  ...['Use push --force', 'Takes 1–3 read-only steps', '- Raft — one', 'and then — maybe', 'So 5 - 3'].map((line) => [
    line,
    'continued 3',
  ]),
])('the preview says how the line %j was read', async (line, remark) => {
  expect((await summariseCardFile(`Quorum -- Most\nLeader -- Writes\n${line}\nLog -- Entries`)).remarks).toEqual([
    remark,
  ]);
});
