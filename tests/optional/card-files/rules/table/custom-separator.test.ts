import { expect, test } from 'vitest';
import { summariseCardFile } from '#tests/optional/card-files/support/card-files.ts';

const ROWS = [
  ['Lease', 'a lock that ends, unless it is renewed'],
  ['C++', 'a language'],
  ['In Raft, who votes?', 'every server; only once'],
  ['Read-only', 'no writes, ever'],
  ['"Once" means?', 'no retries'],
] as const;

const symbolSeparators = ['---', '--', '::', '|', '||', '=>', '->', '=', ';;', '–', '—', '→', '###', '~'];

test.each([...symbolSeparators, ...symbolSeparators.map((symbol) => ` ${symbol} `), ' - ', ' / '])(
  '%j separates the sides',
  async (separator) => {
    const text = `\uFEFF${ROWS.map((sides) => sides.join(separator)).join('\r\n')}\r\n`;
    expect((await summariseCardFile(text, 'terms.txt')).cards).toEqual(ROWS.map((sides) => sides.join(' → ')));
  },
);

// Each warning is its kind followed by its row number.
test('an answer can span several lines or contain the separator, and both get a warning', async () => {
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
])('punctuation inside the cells of %j isn’t treated as the separator', async (text, separator) => {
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
  ...[' — ', '—', ' – ', ' - ', ' --- ', '---', ' --', '-- '].map((variantSeparator) => [' -- ', variantSeparator]),
  [' - ', ' – '],
  [' — ', ' -- '],
  [' -> ', ' → '],
])('among lines that use %j, a line that uses %j is still a separate card', async (mainSeparator, variantSeparator) => {
  const rows = [
    ['Quorum', 'Most'],
    ['Leader', 'Writes, then copies'],
    ['Read-only', 'No writes'],
    ['Lease', 'A lock'],
  ];
  for (const variantRow of rows) {
    const text = rows.map((row) => row.join(row === variantRow ? variantSeparator : mainSeparator)).join('\n');
    expect((await summariseCardFile(text)).cards).toEqual(rows.map((row) => row.join(' → ')));
  }
});

test.each([
  ['Lease — A lock', 'otherSeparator 3'],
  ...['Use push --force', 'Takes 1–3 read-only steps', '- Raft — one', 'and then — maybe', 'So 5 - 3'].map((line) => [
    line,
    'continued 3',
  ]),
])('the preview warns about how the line %j was read', async (line, warning) => {
  expect((await summariseCardFile(`Quorum -- Most\nLeader -- Writes\n${line}\nLog -- Entries`)).remarks).toEqual([
    warning,
  ]);
});
