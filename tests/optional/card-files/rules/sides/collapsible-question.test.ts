import { describe, expect, test } from 'vitest';
import {
  buildAnkiPackage,
  basicNoteType,
  clozeNoteType,
  reversedNoteType,
} from '#tests/optional/card-files/support/anki-packages.ts';
import { readCardFileText, summariseCardFile } from '#tests/optional/card-files/support/card-files.ts';
import { readPackageBytes } from '#tests/optional/card-files/support/read-package.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const collapsible = (summary: string, content: string): string =>
  `<details><summary>${summary}</summary>${content}</details>`;

// Each row has the front and back fields, the note type, the expected card and the expected warning, if any.
describe.each([
  [collapsible('Lease?', '<p>A lock</p>'), 'A lock', basicNoteType, 'Lease? → A lock', 'movedFold'],
  [collapsible('Lease?', 'A <b>lock</b>'), '', basicNoteType, 'Lease? → A **lock**', 'movedFold'],
  [`Lease?${collapsible('Show answer', 'A lock')}`, '', basicNoteType, 'Lease? → A lock', 'movedFold'],
  [`Lease?${collapsible('Hint', 'Time')}`, 'A lock', basicNoteType, 'Lease? → A lock\n\nHint\nTime', 'movedFold'],
  [
    collapsible('Lease?', `A lock${collapsible('Why?', 'Crashes')}`),
    '',
    basicNoteType,
    'Lease? → A lock\nWhy?\nCrashes',
    'movedFold',
  ],
  ["<DETAILS class='not open'><SUMMARY>Lease?</SUMMARY>A lock", '', basicNoteType, 'Lease? → A lock', 'movedFold'],
  ['<details open><summary>Lease?</summary>In etcd</details>', 'A lock', basicNoteType, 'Lease?\nIn etcd → A lock', ''],
  ['Lease?', collapsible('A lock', 'Timed'), basicNoteType, 'Lease? → A lock\nTimed', ''],
  ['<details>Lease?</details>', 'A lock', basicNoteType, 'Lease? → A lock', 'openFold'],
  [collapsible('{{c1::Raft}} elects', 'See Raft'), '', clozeNoteType, '{{c1::Raft}} elects → See Raft', 'movedFold'],
  [collapsible('Who elects?', '{{c1::Raft}} does'), '', clozeNoteType, 'Who elects?\n{{c1::Raft}} does → ', 'openFold'],
  [collapsible('Lease?', 'A lock'), 'A lock', reversedNoteType, 'Lease? → A lock', 'movedFold'],
  ['Lease', collapsible('A lock', 'A lease ends'), reversedNoteType, 'Lease → A lock\nA lease ends', 'openFold'],
])('a note with the fields %j and %j', (front, back, type, expectedCard, expectedWarning) => {
  test.each([
    ['package', () => unwrapValue(readPackageBytes(buildAnkiPackage([{ type, fields: [front, back] }])))],
    [
      'text export',
      () => unwrapValue(readCardFileText(`#separator:tab\n#html:true\n#notetype:${type.name}\n${front}\t${back}`)),
    ],
  ])('in a %s, moves the collapsed text out of the question or warns that it can’t', async (_, read) => {
    const { cards, remarks } = await read();
    expect(cards.map(({ text }) => `${text.prompt} → ${text.answer}`)).toEqual([expectedCard]);
    expect(remarks.map(({ kind }) => kind).join()).toBe(expectedWarning);
  });
});

const question = `Lease? ${collapsible('Answer', 'Timed')}`;

test.each([
  ['cards.csv', `Question,Answer\n${question},A lock`],
  ['cards.json', JSON.stringify([{ question, answer: 'A lock' }])],
  ['table.md', `| Question | Answer |\n|-|-|\n| ${question} | A lock |`],
  ['labels.md', 'Q: Lease?\n<details>\n<summary>Answer</summary>\n\nTimed\n\n</details>\n\nA: A lock'],
  ['obsidian.md', `#flashcards\n\n${question}\n?\nA lock`],
])('collapsed text in a question in %s is moved below the answer', async (name, text) => {
  expect(await summariseCardFile(text, name)).toMatchObject({
    cards: ['Lease? → A lock\n\nTimed'],
    remarks: [expect.stringContaining('movedFold')],
  });
});

test.each([
  ['Q: ', `What is \`${collapsible('a', 'b')}\``, '\nA: '],
  ['Q: ', `What is this?\n\`\`\`html\n${collapsible('a', 'b')}\n\`\`\``, '\nA: '],
  ['Q: ', 'What does <details> make?', '\nA: '],
  ['Question,Answer\n', `What does ${collapsible('a', 'b')} make?`, ','],
  ['#html:false\n', collapsible('a', 'b'), '\t'],
])('a question about the details tag is left as it was typed: %j %j', async (prefix, prompt, separator) => {
  expect((await summariseCardFile(`${prefix}${prompt}${separator}A fold`)).cards).toEqual([`${prompt} → A fold`]);
});
