/** Tests re-importing files that earlier releases misread. Hex strings such as 7d2b3e56 are those releases' commits. */
import { describe, expect, test } from 'vitest';
import type { IncomingCard } from '#study/card-files/file-card.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import type { CardText } from '#content/own-cards/own-card.ts';
import { getFieldText } from '#study/progress/writing/writing.ts';
import { buildAnkiPackage, clozeNoteType, reversedNoteType } from '#tests/support/anki-packages.ts';
import { readCardFileText } from '#tests/support/card-files.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { readCardLines, editCard, importCards, incomingCard } from '#tests/support/own-cards.ts';
import { readPackageBytes } from '#tests/support/read-package.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendGrade } from '#tests/support/studying.ts';

interface MisreadFile {
  readonly name: string;
  readonly text: string;
  readonly markup: CardText['markup'];
  /**
   * The cards that the earlier release stored for this file. `identity` is the text that the card's key was derived
   * from, and `cardIndex` is the position of the corrected card in `cards`.
   */
  readonly stored: readonly (readonly [identity: string, prompt: string, answer: string, cardIndex: number])[];
  /** The cards that the current parser reads, as "question → answer". */
  readonly cards: readonly string[];
}

const buildDetailsHtml = (question: string, answer: string): string =>
  `<details>\n<summary>${question}</summary>\n\n${answer}\n</details>\n\n`;

/** For these files, the current parser produces the same card keys as the earlier release did. */
const filesWithSameKeys: readonly MisreadFile[] = [
  {
    name: 'questions without a question mark',
    text: 'Name one?\n\nRaft\n\n\nName a log.\n\nWAL\n\n\nName one?\n\nPaxos\n\n\nA leader crashes.\n\nWhat next?\n\nAn election.',
    markup: 'markdown',
    stored: [
      ['Name one?', 'Name one?', 'Raft\n\n\nName a log.\n\nWAL', 0],
      ['Name one?', 'Name one?', 'Paxos\n\n\nA leader crashes.', 2],
      ['What next?', 'What next?', 'An election.', 3],
    ],
    cards: [
      'Name one? → Raft',
      'Name a log. → WAL',
      'Name one? → Paxos',
      'A leader crashes.\n\nWhat next? → An election.',
    ],
  },
  {
    name: 'a custom separator',
    text: 'Lease---a lock that ends, unless it is renewed\nQuorum---a majority\nIn Raft, who votes?---Servers\nIn Raft, who leads?---One server',
    markup: '',
    stored: [
      ['In Raft', 'In Raft', 'who votes?---Servers', 2],
      ['In Raft', 'In Raft', 'who leads?---One server', 3],
      ['Lease---a lock that ends', 'Lease---a lock that ends', 'unless it is renewed', 0],
    ],
    cards: [
      'Lease → a lock that ends, unless it is renewed',
      'Quorum → a majority',
      'In Raft, who votes? → Servers',
      'In Raft, who leads? → One server',
    ],
  },
  {
    name: 'labelled folds',
    text: [
      buildDetailsHtml('<strong>Q:</strong> Name one', '**A:** Raft'),
      buildDetailsHtml('<strong>Q:</strong> Name one', '**A:** Paxos'),
      buildDetailsHtml('<strong>Q:</strong> Lease?', '**A:** A lock'),
    ].join(''),
    markup: 'markdown',
    stored: [
      ['<strong>Q:</strong> Name one', '<b>Q:</b> Name one', '**A:** Raft', 0],
      ['<strong>Q:</strong> Name one', '<b>Q:</b> Name one', '**A:** Paxos', 1],
      ['<strong>Q:</strong> Lease?', '<b>Q:</b> Lease?', '**A:** A lock', 2],
    ],
    cards: ['Name one → Raft', 'Name one → Paxos', 'Lease? → A lock'],
  },
  {
    name: 'folds whose labels begin a line',
    text: buildDetailsHtml('\nQ: Lease?\n', 'A: A lock') + buildDetailsHtml('\nQ: Quorum?\n', 'A: Most'),
    markup: 'markdown',
    stored: [
      ['Lease?\n</summary>', 'Lease?', 'A lock\n\n\n<details>\n<summary>', 0],
      ['Quorum?\n</summary>', 'Quorum?', 'Most', 1],
    ],
    cards: ['Lease? → A lock', 'Quorum? → Most'],
  },
  // The remaining files were misread by release 7d2b3e56.
  {
    name: 'folds in the questions of a text export',
    text: '#html:true\n<details><summary>Name one</summary>Raft</details>\tRaft\n<details><summary>Name one</summary>Paxos</details>\tPaxos',
    markup: '',
    stored: [
      ['Name one\nRaft', 'Name one\nRaft', 'Raft', 0],
      ['Name one\nPaxos', 'Name one\nPaxos', 'Paxos', 1],
    ],
    cards: ['Name one → Raft', 'Name one → Paxos'],
  },
  {
    name: 'folds in the questions of a sheet',
    text: 'Question,Answer\n"<details><summary>Lease?</summary>A lock</details>",A lock\n"<details><summary>Quorum?</summary>Most</details>",Most',
    markup: '',
    stored: [
      [
        '<details><summary>Lease?</summary>A lock</details>',
        '<details><summary>Lease?</summary>A lock</details>',
        'A lock',
        0,
      ],
      [
        '<details><summary>Quorum?</summary>Most</details>',
        '<details><summary>Quorum?</summary>Most</details>',
        'Most',
        1,
      ],
    ],
    cards: ['Lease? → A lock', 'Quorum? → Most'],
  },
  {
    name: 'folds in Markdown questions',
    text: 'Q: Lease? <details><summary>Answer</summary>Timed</details>\nA: A lock\n\nQ: Quorum? <details><summary>Answer</summary>Most</details>\nA: Most',
    markup: 'markdown',
    stored: [
      ['Lease? <details><summary>Answer</summary>Timed</details>', 'Lease? Timed', 'A lock', 0],
      ['Quorum? <details><summary>Answer</summary>Most</details>', 'Quorum? Most', 'Most', 1],
    ],
    cards: ['Lease? → A lock\n\nTimed', 'Quorum? → Most'],
  },
  {
    name: 'the indexes of options',
    text: '[\n{"question": "Name one", "options": ["Raft", "DNS"], "answer": 0},\n{"question": "Name one", "options": ["Zab", "NTP"], "answer": 0},\n{"question": "Name one", "options": ["TCP", "Paxos"], "answer": 1}\n]',
    markup: '',
    stored: [
      ['Name one', 'Name one', '0', 0],
      ['Name one', 'Name one', '1', 2],
    ],
    cards: ['Name one → Raft', 'Name one → Zab', 'Name one → Paxos'],
  },
  {
    name: 'flagged options',
    text: '[\n{"question": "Name one", "answers": [{"text": "Raft", "correct": true}, {"text": "DNS", "correct": false}]},\n{"question": "Name one", "answers": [{"text": "Paxos", "correct": true}, {"text": "DNS", "correct": false}]}\n]',
    markup: '',
    stored: [
      ['Name one', 'Name one', 'Raft, true\nDNS, false', 0],
      ['Name one', 'Name one', 'Paxos, true\nDNS, false', 1],
    ],
    cards: ['Name one → Raft', 'Name one → Paxos'],
  },
  {
    name: 'lettered options',
    text: '[\n{"question": "Name one", "options": {"A": "Raft", "B": "Paxos"}, "answer": "B"},\n{"question": "Name one", "options": {"A": "Raft", "B": "Paxos"}, "answer": "A"}\n]',
    markup: '',
    stored: [
      ['Name one', 'Name one', 'B', 0],
      ['Name one', 'Name one', 'Raft', 1],
    ],
    cards: ['Name one → Paxos', 'Name one → Raft'],
  },
  {
    name: 'both options and a correct answer',
    text: '[\n{"question": "Name one", "answers": ["DNS", "Raft"], "correctAnswer": "Raft"},\n{"question": "Name one", "answers": ["DNS", "Paxos"], "correctAnswer": "Paxos"}\n]',
    markup: '',
    stored: [
      ['Name one', 'Name one', 'DNS\nRaft', 0],
      ['Name one', 'Name one', 'DNS\nPaxos', 1],
    ],
    cards: ['Name one → Raft', 'Name one → Paxos'],
  },
  {
    name: 'mixed dashes',
    text: 'Name one -- Raft\nLease — A lock\nName one -- Paxos\nLog --- Entries',
    markup: '',
    stored: [
      ['Name one', 'Name one', 'Raft\nLease — A lock', 0],
      ['Name one', 'Name one', 'Paxos\nLog --- Entries', 2],
    ],
    cards: ['Name one → Raft', 'Lease → A lock', 'Name one → Paxos', 'Log → Entries'],
  },
  {
    name: 'text around fenced rows',
    text: 'Your cards:\n```tsv\nLease?\tA lock\nQuorum?\tMost\n```\nEnjoy!',
    markup: '',
    stored: [
      ['Lease?', 'Lease?', 'A lock', 0],
      ['Quorum?', 'Quorum?', 'Most\n```\nEnjoy!', 1],
    ],
    cards: ['Lease? → A lock', 'Quorum? → Most'],
  },
  {
    name: 'text before fenced JSON',
    text: 'Your cards:\n\n```json\n[\n{"q": "Lease?", "a": "A lock", "n": 1},\n{"q": "Quorum?", "a": "Most", "n": 2},\n{"q": "Who leads?", "a": "One", "n": 3},\n{"q": "Who votes?", "a": "All", "n": 4}\n]\n```',
    markup: '',
    stored: [
      ['{"q": "Lease?"', '{"q": "Lease?"', '"a": "A lock"', 0],
      ['{"q": "Quorum?"', '{"q": "Quorum?"', '"a": "Most"', 1],
      ['{"q": "Who leads?"', '{"q": "Who leads?"', '"a": "One"', 2],
      ['{"q": "Who votes?"', '{"q": "Who votes?"', '"a": "All"', 3],
    ],
    cards: ['Lease? → A lock', 'Quorum? → Most', 'Who leads? → One', 'Who votes? → All'],
  },
];

/** For these files, a fresh import produces different card keys from the earlier release. */
const filesWithDifferentKeys: readonly MisreadFile[] = [
  {
    name: 'pasted JSON objects',
    text: '[\n{"id": 1, "question": "Lease?", "answer": "A lock"},\n{"id": 2, "question": "Quorum?", "answer": "Most"}\n]',
    markup: '',
    stored: [
      ['{"id": 1', '{"id": 1', '"question": "Lease?"', 0],
      ['{"id": 2', '{"id": 2', '"question": "Quorum?"', 1],
    ],
    cards: ['Lease? → A lock', 'Quorum? → Most'],
  },
  {
    name: 'JSON pairs',
    text: '[\n["Lease?", "A lock"],\n["Quorum?", "Most"]\n]',
    markup: '',
    stored: [
      ['["Lease?"', '["Lease?"', '"A lock"]', 0],
      ['["Quorum?"', '["Quorum?"', '"Most"]', 1],
    ],
    cards: ['Lease? → A lock', 'Quorum? → Most'],
  },
  {
    name: 'terms above their definitions',
    text: 'Lease\nA lock, which ends\n\nQuorum\nMost servers, always',
    markup: '',
    stored: [
      ['A lock', 'A lock', 'which ends', 0],
      ['Most servers', 'Most servers', 'always', 1],
    ],
    cards: ['Lease → A lock, which ends', 'Quorum → Most servers, always'],
  },
  {
    name: 'fenced JSON that 7d2b3e56 split at its colons',
    text: 'Your cards:\n\n```json\n[\n{"question": "Lease?", "answer": "A lock"},\n{"question": "In Raft, who leads?", "answer": "One server"}\n]\n```\nEnjoy!',
    markup: '',
    stored: [
      ['{"question"', '{"question"', '"Lease?", "answer"', 0],
      ['{"question"', '{"question"', '"In Raft, who leads?", "answer"', 1],
    ],
    cards: ['Lease? → A lock', 'In Raft, who leads? → One server'],
  },
];

const buildStoredCards = ({ stored, markup }: MisreadFile): readonly IncomingCard[] =>
  // An identity with a line break counts as a question, rather than as a GUID.
  stored.map(([identity, prompt, answer]) => incomingCard({ markup, prompt, answer }, `\n${identity}`));

const parseCards = async (text: string): Promise<readonly IncomingCard[]> =>
  (await unwrapValue(readCardFileText(text))).cards;

async function importAndGetKeys(
  cards: readonly IncomingCard[],
  services: FakeServices = fakeServices(),
): Promise<readonly string[]> {
  return (await importCards(services, cards)).texts.map(({ key }) => key);
}

describe.each([...filesWithSameKeys, ...filesWithDifferentKeys])('a file with $name', (file) => {
  test('corrects its cards when re-imported, adds no duplicates, and keeps schedules and edits', async () => {
    const services = fakeServices();
    const firstImport = await importCards(services, buildStoredCards(file));
    for (const { key } of firstImport.texts) await appendGrade(services, ownCardId(key, 'front'));
    // Edit a card, and find its position in `file.cards` (`cardIndex`, at index 3 of the `stored` tuple).
    const [, prompt = ''] = file.stored.at(-1) ?? [];
    await editCard(services, prompt, { answer: 'My words', tags: 'mine' });
    const editedRow = (await unwrapValue(services.progress.rows('ownCard'))).find(
      (row) => getFieldText(row, 'tags') === 'mine',
    );
    const editedIndex = file.stored[firstImport.texts.findIndex(({ key }) => key === editedRow?.key)]?.[3];
    expect(editedIndex).toBeDefined();
    const schedules = await unwrapValue(services.progress.rows('card'));
    const expectedLines = file.cards.map((card, index) =>
      index === editedIndex ? card.replace(/ → .*/s, ' → My words #mine') : card,
    );

    const cards = await parseCards(file.text);
    // Re-import as a newer version of the first import. 'mine' keeps the learner's edits in any conflict.
    const secondImport = await importCards(services, cards, 'mine', 'team.csv', firstImport.import.id);
    expect(await readCardLines(services)).toEqual(expectedLines.toSorted());
    expect(file.stored.map(([, , , cardIndex]) => secondImport.texts[cardIndex]?.key)).toEqual(
      firstImport.texts.map(({ key }) => key),
    );
    expect(await unwrapValue(services.progress.rows('card'))).toEqual(schedules);

    expect(await importCards(services, cards, 'mine', 'team.csv', firstImport.import.id)).toMatchObject({
      added: 0,
      updated: 0,
    });
    expect(await readCardLines(services)).toEqual(expectedLines.toSorted());
  });

  test('changes no stored card until the learner confirms that it is the same file', async () => {
    const services = fakeServices();
    await importCards(services, buildStoredCards(file));
    expect(await importCards(services, await parseCards(file.text))).toMatchObject({
      updated: 0,
      doubt: { needsAnswer: true },
    });
  });
});

test.each(filesWithSameKeys)(
  'a file with $name gets the same keys as on a device that still runs the earlier release',
  async (file) => {
    const keys = await importAndGetKeys(await parseCards(file.text));
    expect(file.stored.map(([, , , cardIndex]) => keys[cardIndex])).toEqual(
      await importAndGetKeys(buildStoredCards(file)),
    );
  },
);

test('JSON gets the same keys however it is formatted, and the same keys as a CSV file of the same cards', async () => {
  const cards = [{ question: 'Lease?', answer: 'A lock' }];
  for (const text of [JSON.stringify(cards), JSON.stringify(cards, null, 2)]) {
    expect(await importAndGetKeys(await parseCards(text))).toEqual(
      await importAndGetKeys(await parseCards('Lease?,A lock')),
    );
  }
});

test('a row with a custom separator keeps its card when its answer changes', async () => {
  const services = fakeServices();
  const firstImport = await importCards(services, await parseCards('Lease---a lock, timed\nQuorum---most, always'));
  const newerCards = await parseCards('Lease---a grant, timed\nQuorum---a majority');
  await importCards(services, newerCards, 'mine', 'team.csv', firstImport.import.id);
  expect(await readCardLines(services)).toEqual(['Lease → a grant, timed', 'Quorum → a majority']);
});

test('a package whose <details> elements 7d2b3e56 imported as expanded keeps its keys, schedules and edits', async () => {
  const storedCards = [
    incomingCard({ prompt: 'Lease?\nA lock', answer: 'A lock', isReversed: true }, 'a'),
    incomingCard({ prompt: '{{c1::Raft}} elects\nSee Raft' }, 'b'),
  ];
  const notes = [
    { guid: 'a', type: reversedNoteType, fields: [buildDetailsHtml('Lease?', 'A lock'), 'A lock'], cards: [{}, {}] },
    { guid: 'b', type: clozeNoteType, fields: [buildDetailsHtml('{{c1::Raft}} elects', 'See Raft'), ''] },
  ];
  const { cards } = await unwrapValue(readPackageBytes(buildAnkiPackage(notes)));
  const services = fakeServices();
  const firstImport = await importCards(services, storedCards);
  const [leaseKey = '', raftKey = ''] = firstImport.texts.map(({ key }) => key);
  for (const card of [ownCardId(leaseKey, 'back'), ownCardId(raftKey, 1)]) await appendGrade(services, card);
  await editCard(services, 'Lease?\nA lock', { answer: 'My words' });
  const schedules = await unwrapValue(services.progress.rows('card'));

  expect(await importCards(services, cards, 'mine', 'team.csv', firstImport.import.id)).toMatchObject({
    added: 0,
    // The reversed note has two cards, and the cloze note has one.
    updated: 3,
  });
  expect(await readCardLines(services)).toEqual(['Lease? → My words', '{{c1::Raft}} elects → See Raft']);
  expect(await unwrapValue(services.progress.rows('card'))).toEqual(schedules);
  expect(await importAndGetKeys(cards)).toEqual([leaseKey, raftKey]);
});

test('a card below a numbered heading keeps its key from 7d2b3e56, and loses the number in its tag', async () => {
  const services = fakeServices();
  const text = { markup: 'markdown', prompt: 'Who leads?', answer: 'One', tags: ['Raft::Card-1'] } as const;
  const firstImport = await importCards(services, [incomingCard(text, 'Raft::Card-1\nWho leads?')]);
  const cards = await parseCards('# Raft\n## Card 1\n### Who leads?\nOne');
  await importCards(services, cards, 'mine', 'team.csv', firstImport.import.id);
  expect(await readCardLines(services)).toEqual(['Who leads? → One #Raft']);
  expect(await importAndGetKeys(cards)).toEqual(firstImport.texts.map(({ key }) => key));
});

test('unrelated chat replies get different keys, even though 7d2b3e56 read the same question from both', async () => {
  const buildChatReply = (question: string): string =>
    `Cards:\n\`\`\`json\n[\n{"id": 1, "q": "${question}", "a": "So"}\n]\n\`\`\``;
  expect(await importAndGetKeys(await parseCards(buildChatReply('Why?')))).not.toEqual(
    await importAndGetKeys(await parseCards(buildChatReply('How?'))),
  );
});

test.each([
  ['FRONTSIDE;BACKSIDE\nOwl;Hoots\nGull;Cries', 'Gull'],
  ['BACKSIDE;FRONTSIDE\nHoots;Owl\nCries;Gull', 'Cries'],
])('%j, whose header c0e35a39 stored as a card, keeps its keys, schedules and edits', async (text, editedPrompt) => {
  const rows = text.split('\n').map((row) => row.split(';'));
  const storedCards = rows.map(([prompt = '', answer = '']) => incomingCard({ prompt, answer }, `\n${prompt}`));
  const services = fakeServices();
  const firstImport = await importCards(services, storedCards);
  for (const { key } of firstImport.texts) await appendGrade(services, ownCardId(key, 'front'));
  await editCard(services, editedPrompt, { answer: 'My words' });
  const schedules = await unwrapValue(services.progress.rows('card'));

  const cards = await parseCards(text);
  const secondImport = await importCards(services, cards, 'mine', 'team.csv', firstImport.import.id);
  // The header is no longer read as a card, so its stored card is unmatched, but isn't deleted.
  expect(secondImport).toMatchObject({ added: 0, unmatched: [{ prompt: rows[0]?.[0] }] });
  expect(await readCardLines(services)).toEqual([rows[0]?.join(' → '), 'Gull → My words', 'Owl → Hoots']);
  expect(await unwrapValue(services.progress.rows('card'))).toEqual(schedules);
  expect(await importAndGetKeys(cards)).toEqual(firstImport.texts.slice(1).map(({ key }) => key));
});
