import { expect, test } from 'vitest';
import { summariseCardFile } from '#tests/optional/card-files/support/card-files.ts';

const items = [
  { question: 'Lease?', answer: 'A lock' },
  { question: 'Quorum?', answer: 'Most' },
];
const expectedCards = ['Lease? → A lock', 'Quorum? → Most'];
const codeFence = (language: string, text: string): string => `\`\`\`${language}\n${text}\n\`\`\``;
const jsonBlock = codeFence('json', JSON.stringify(items, null, 2));

test.each([
  jsonBlock,
  jsonBlock.replaceAll('`', '~').replaceAll('\n', '\r\n'),
  JSON.stringify(items, null, 2),
  codeFence('', JSON.stringify({ cards: items })),
  codeFence('json', '[["Lease?", "A lock"], ["Quorum?", "Most"]]'),
  codeFence('csv', 'Question,Answer\nLease?,A lock\nQuorum?,Most'),
  codeFence('', 'Lease?\tA lock\nQuorum?\tMost'),
  codeFence('text', 'Lease? -- A lock\nQuorum? -- Most'),
  codeFence('markdown', 'Q: Lease?\nA: A lock\n\nQ: Quorum?\nA: Most'),
])('the text around %j is skipped with a warning', async (block) => {
  const text = `Sure, here are your cards:\n\n${block}\n\nGood luck, and do you want more?`;
  for (const name of ['', 'reply.txt', 'reply.md', 'reply.json']) {
    expect(await summariseCardFile(text, name)).toMatchObject({
      cards: expectedCards,
      remarks: ['around 1', `around ${text.split('\n').length}`],
    });
  }
});

test.each([
  `${jsonBlock}\nEnjoy!`,
  items.map((item, index) => `## Part ${index}\n${codeFence('json', JSON.stringify([item]))}`).join('\n'),
  `Cards:\n${jsonBlock}\nCount them with:\n${codeFence('sh', 'jq length cards.json')}`,
])('all the cards in %j are imported', async (text) => {
  expect(await summariseCardFile(text)).toMatchObject({ cards: expectedCards });
});

test('a syntax error’s line number counts from the start of the whole chat reply', async () => {
  expect(await summariseCardFile(`Cards:\n\n${jsonBlock.replace('?",', '?"')}`)).toMatchObject({ error: { line: 7 } });
  expect(await summariseCardFile(`Cards:\n\n${jsonBlock.slice(0, -10)}`)).toMatchObject({ error: { isCutOff: true } });
});

test.each([
  `## Format?\n${jsonBlock}\n## Lease?\nA lock`,
  `## Format\n${jsonBlock}\n## Lease\nA lock`,
  `## Format\nA list\n## Lease\n${jsonBlock}`,
  `Format -- A list\nLease -- Like this:\n${codeFence('json', JSON.stringify(items))}\nLog -- Entries\nTerm -- A period`,
  `Q: Format\nA: Like this:\n${jsonBlock}\n\nQ: Lease\nA: A lock`,
  `Format,"Like this:\n${jsonBlock.replaceAll('"', '""')}\n"\nLease,A lock`,
  `Format -- Like this:\n${codeFence('json', '[[1, 2]]')}\nLease -- A lock`,
])('in %j, the code block is part of an answer and isn’t read as the deck', async (text) => {
  expect((await summariseCardFile(text)).cards?.slice(0, 2)).toEqual([
    expect.stringMatching(/^Format/),
    expect.stringMatching(/^Lease/),
  ]);
});
