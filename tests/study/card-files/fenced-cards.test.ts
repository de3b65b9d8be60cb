import { expect, test } from 'vitest';
import { summariseCardFile } from '#tests/support/card-files.ts';

const items = [
  { question: 'Lease?', answer: 'A lock' },
  { question: 'Quorum?', answer: 'Most' },
];
const cards = ['Lease? → A lock', 'Quorum? → Most'];
const fenced = (language: string, text: string): string => `\`\`\`${language}\n${text}\n\`\`\``;
const json = fenced('json', JSON.stringify(items, null, 2));

test.each([
  json,
  json.replaceAll('`', '~').replaceAll('\n', '\r\n'),
  JSON.stringify(items, null, 2),
  fenced('', JSON.stringify({ cards: items })),
  fenced('json', '[["Lease?", "A lock"], ["Quorum?", "Most"]]'),
  fenced('csv', 'Question,Answer\nLease?,A lock\nQuorum?,Most'),
  fenced('', 'Lease?\tA lock\nQuorum?\tMost'),
  fenced('text', 'Lease? -- A lock\nQuorum? -- Most'),
  fenced('markdown', 'Q: Lease?\nA: A lock\n\nQ: Quorum?\nA: Most'),
])('the text around %j is left out and listed', async (block) => {
  const text = `Sure, here are your cards:\n\n${block}\n\nGood luck, and do you want more?`;
  for (const name of ['', 'reply.txt', 'reply.md', 'reply.json']) {
    expect(await summariseCardFile(text, name)).toMatchObject({
      cards,
      remarks: ['around 1', `around ${text.split('\n').length}`],
    });
  }
});

test.each([
  `${json}\nEnjoy!`,
  items.map((item, at) => `## Part ${at}\n${fenced('json', JSON.stringify([item]))}`).join('\n'),
  `Cards:\n${json}\nCount them with:\n${fenced('sh', 'jq length cards.json')}`,
])('%j gives all its cards', async (text) => {
  expect(await summariseCardFile(text)).toMatchObject({ cards });
});

test('a syntax error has the line number of the whole reply', async () => {
  expect(await summariseCardFile(`Cards:\n\n${json.replace('?",', '?"')}`)).toMatchObject({ error: { line: 7 } });
  expect(await summariseCardFile(`Cards:\n\n${json.slice(0, -10)}`)).toMatchObject({ error: { isCutOff: true } });
});

test.each([
  `## Format?\n${json}\n## Lease?\nA lock`,
  `## Format\n${json}\n## Lease\nA lock`,
  `## Format\nA list\n## Lease\n${json}`,
  `Format -- A list\nLease -- Like this:\n${fenced('json', JSON.stringify(items))}\nLog -- Entries\nTerm -- A period`,
  `Q: Format\nA: Like this:\n${json}\n\nQ: Lease\nA: A lock`,
  `Format,"Like this:\n${json.replaceAll('"', '""')}\n"\nLease,A lock`,
  `Format -- Like this:\n${fenced('json', '[[1, 2]]')}\nLease -- A lock`,
])('the deck %j only has code in an answer', async (text) => {
  expect((await summariseCardFile(text)).cards?.slice(0, 2)).toEqual([
    expect.stringMatching(/^Format/),
    expect.stringMatching(/^Lease/),
  ]);
});
