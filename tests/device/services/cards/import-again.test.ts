/** Files that release 5a639497 misread are imported again. `stored` has the cards that its parsers made of each. */
import { describe, expect, test } from 'vitest';
import type { IncomingCard } from '#card-files/file-card.ts';
import { ownCardId } from '#content/own-card-id.ts';
import type { CardText } from '#content/own-card.ts';
import { readChosen } from '#tests/support/card-files.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { cardLines, editCard, importCards, incoming } from '#tests/support/own-cards.ts';
import { valueOf } from '#tests/support/stores.ts';
import { grade } from '#tests/support/studying.ts';

interface Misread {
  readonly name: string;
  readonly text: string;
  readonly markup: CardText['markup'];
  /** The last item is the index of the card that each of them becomes. */
  readonly stored: readonly (readonly [identity: string, prompt: string, answer: string, becomes: number])[];
  readonly cards: readonly string[];
}

const fold = (question: string, answer: string): string =>
  `<details>\n<summary>${question}</summary>\n\n${answer}\n</details>\n\n`;

const withSameKeys: readonly Misread[] = [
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
      fold('<strong>Q:</strong> Name one', '**A:** Raft'),
      fold('<strong>Q:</strong> Name one', '**A:** Paxos'),
      fold('<strong>Q:</strong> Lease?', '**A:** A lock'),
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
    text: fold('\nQ: Lease?\n', 'A: A lock') + fold('\nQ: Quorum?\n', 'A: Most'),
    markup: 'markdown',
    stored: [
      ['Lease?\n</summary>', 'Lease?', 'A lock\n\n\n<details>\n<summary>', 0],
      ['Quorum?\n</summary>', 'Quorum?', 'Most', 1],
    ],
    cards: ['Lease? → A lock', 'Quorum? → Most'],
  },
];

const withOtherKeys: readonly Misread[] = [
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
];

const storedCardsOf = ({ stored, markup }: Misread): readonly IncomingCard[] =>
  stored.map(([identity, prompt, answer]) => incoming({ markup, prompt, answer }, `\n${identity}`));

const cardsOf = async (text: string): Promise<readonly IncomingCard[]> => (await valueOf(readChosen(text))).cards;

async function keysOf(
  cards: readonly IncomingCard[],
  services: FakeServices = fakeServices(),
): Promise<readonly string[]> {
  return (await importCards(services, cards)).texts.map(({ key }) => key);
}

describe.each([...withSameKeys, ...withOtherKeys])('a file with $name', (file) => {
  test('corrects its cards, adds no duplicates, and keeps schedules and edits', async () => {
    const services = fakeServices();
    const first = await importCards(services, storedCardsOf(file));
    for (const { key } of first.texts) await grade(services, ownCardId(key, 'front'));
    const [, prompt = '', , edited = -1] = file.stored.at(-1) ?? [];
    await editCard(services, prompt, { answer: 'My words', tags: 'mine' });
    const schedules = await valueOf(services.progress.rows('card'));
    const expected = file.cards.map((card, at) => (at === edited ? card.replace(/ → .*/s, ' → My words #mine') : card));

    const cards = await cardsOf(file.text);
    const again = await importCards(services, cards, 'mine', 'team.csv', first.import.id);
    expect(await cardLines(services)).toEqual(expected.toSorted());
    expect(file.stored.map(([, , , becomes]) => again.texts[becomes]?.key)).toEqual(first.texts.map(({ key }) => key));
    expect(await valueOf(services.progress.rows('card'))).toEqual(schedules);

    expect(await importCards(services, cards, 'mine', 'team.csv', first.import.id)).toMatchObject({
      added: 0,
      updated: 0,
    });
    expect(await cardLines(services)).toEqual(expected.toSorted());
  });

  test('changes no stored card until the learner says that it is the same file', async () => {
    const services = fakeServices();
    await importCards(services, storedCardsOf(file));
    expect(await importCards(services, await cardsOf(file.text))).toMatchObject({
      updated: 0,
      doubt: { needsAnswer: true },
    });
  });
});

test.each(withSameKeys)('a file with $name gets the same keys on a device that still runs 5a639497', async (file) => {
  const keys = await keysOf(await cardsOf(file.text));
  expect(file.stored.map(([, , , becomes]) => keys[becomes])).toEqual(await keysOf(storedCardsOf(file)));
});

test('JSON gets the same keys however it is laid out, and the same as a sheet of its cards', async () => {
  const cards = [{ question: 'Lease?', answer: 'A lock' }];
  for (const text of [JSON.stringify(cards), JSON.stringify(cards, null, 2)])
    expect(await keysOf(await cardsOf(text))).toEqual(await keysOf(await cardsOf('Lease?,A lock')));
});

test('a row with a custom separator keeps its card when its answer changes', async () => {
  const services = fakeServices();
  const first = await importCards(services, await cardsOf('Lease---a lock, timed\nQuorum---most, always'));
  const newer = await cardsOf('Lease---a grant, timed\nQuorum---a majority');
  await importCards(services, newer, 'mine', 'team.csv', first.import.id);
  expect(await cardLines(services)).toEqual(['Lease → a grant, timed', 'Quorum → a majority']);
});
