import { describe, expect, test } from 'vitest';
import { buildAnkiPackage, basicNoteType, clozeNoteType, reversedNoteType } from '#tests/support/anki-packages.ts';
import { readCardFileText, summariseCardFile } from '#tests/support/card-files.ts';
import { readPackageBytes } from '#tests/support/read-package.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const fold = (summary: string, content: string): string => `<details><summary>${summary}</summary>${content}</details>`;

describe.each([
  [fold('Lease?', '<p>A lock</p>'), 'A lock', basicNoteType, 'Lease? → A lock', 'movedFold'],
  [fold('Lease?', 'A <b>lock</b>'), '', basicNoteType, 'Lease? → A **lock**', 'movedFold'],
  [`Lease?${fold('Show answer', 'A lock')}`, '', basicNoteType, 'Lease? → A lock', 'movedFold'],
  [`Lease?${fold('Hint', 'Time')}`, 'A lock', basicNoteType, 'Lease? → A lock\n\nHint\nTime', 'movedFold'],
  [
    fold('Lease?', `A lock${fold('Why?', 'Crashes')}`),
    '',
    basicNoteType,
    'Lease? → A lock\nWhy?\nCrashes',
    'movedFold',
  ],
  ["<DETAILS class='not open'><SUMMARY>Lease?</SUMMARY>A lock", '', basicNoteType, 'Lease? → A lock', 'movedFold'],
  ['<details open><summary>Lease?</summary>In etcd</details>', 'A lock', basicNoteType, 'Lease?\nIn etcd → A lock', ''],
  ['Lease?', fold('A lock', 'Timed'), basicNoteType, 'Lease? → A lock\nTimed', ''],
  ['<details>Lease?</details>', 'A lock', basicNoteType, 'Lease? → A lock', 'openFold'],
  [fold('{{c1::Raft}} elects', 'See Raft'), '', clozeNoteType, '{{c1::Raft}} elects → See Raft', 'movedFold'],
  [fold('Who elects?', '{{c1::Raft}} does'), '', clozeNoteType, 'Who elects?\n{{c1::Raft}} does → ', 'openFold'],
  [fold('Lease?', 'A lock'), 'A lock', reversedNoteType, 'Lease? → A lock', 'movedFold'],
  ['Lease', fold('A lock', 'A lease ends'), reversedNoteType, 'Lease → A lock\nA lease ends', 'openFold'],
])('a note with the fields %j and %j', (front, back, type, card, remark) => {
  test.each([
    ['package', () => unwrapValue(readPackageBytes(buildAnkiPackage([{ type, fields: [front, back] }])))],
    [
      'text export',
      () => unwrapValue(readCardFileText(`#separator:tab\n#html:true\n#notetype:${type.name}\n${front}\t${back}`)),
    ],
  ])('in a %s hides its folded text or says that it cannot', async (_, read) => {
    const { cards, remarks } = await read();
    expect(cards.map(({ text }) => `${text.prompt} → ${text.answer}`)).toEqual([card]);
    expect(remarks.map(({ kind }) => kind).join()).toBe(remark);
  });
});

const question = `Lease? ${fold('Answer', 'Timed')}`;

test.each([
  ['cards.csv', `Question,Answer\n${question},A lock`],
  ['cards.json', JSON.stringify([{ question, answer: 'A lock' }])],
  ['table.md', `| Question | Answer |\n|-|-|\n| ${question} | A lock |`],
  ['labels.md', 'Q: Lease?\n<details>\n<summary>Answer</summary>\n\nTimed\n\n</details>\n\nA: A lock'],
  ['obsidian.md', `#flashcards\n\n${question}\n?\nA lock`],
])('a fold in a question of %s goes below the answer', async (name, text) => {
  expect(await summariseCardFile(text, name)).toMatchObject({
    cards: ['Lease? → A lock\n\nTimed'],
    remarks: [expect.stringContaining('movedFold')],
  });
});

test.each([
  ['Q: ', `What is \`${fold('a', 'b')}\``, '\nA: '],
  ['Q: ', `What is this?\n\`\`\`html\n${fold('a', 'b')}\n\`\`\``, '\nA: '],
  ['Q: ', 'What does <details> make?', '\nA: '],
  ['Question,Answer\n', `What does ${fold('a', 'b')} make?`, ','],
  ['#html:false\n', fold('a', 'b'), '\t'],
])('a question about folds stays as it was typed: %j %j', async (start, asked, middle) => {
  expect((await summariseCardFile(`${start}${asked}${middle}A fold`)).cards).toEqual([`${asked} → A fold`]);
});
