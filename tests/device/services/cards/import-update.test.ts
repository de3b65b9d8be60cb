/** A newer file updates the import that it continues, and pairs the cards that it has reworded. */
import { expect, test } from 'vitest';
import type { IncomingCard } from '#study/card-files/file-card.ts';
import { buildDeckImports, emptyImportsRow } from '#study/progress/decks/imports.ts';
import { applyImport, undoImport } from '#device/services/cards/card-import.ts';
import {
  countCardsByOutcome,
  listRewordedTexts,
  unpairTexts,
  suspendUnmatchedCards,
} from '#device/services/cards/import-plan.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { readCardLines, deleteCard, editCard, incomingCard } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { planImport } from '#device/workers/import/plan-import.ts';

const cards = (...lines: string[]) =>
  lines
    .map((line) => line.split(' → '))
    .map(([prompt, answer = '']) => incomingCard({ markup: 'markdown', prompt: prompt!, answer }));

const plan = (services: FakeServices, file: readonly IncomingCard[], continues?: string, name = 'locks.md') =>
  unwrapValue(
    planImport(
      services.progress,
      file,
      { name, continues, now: services.clock.now(), version: createVersionId(services) },
      async () => {},
    ),
  );

async function take(...given: Parameters<typeof plan>) {
  const planned = await plan(...given);
  await unwrapValue(applyImport(given[0], planned));
  return planned;
}

async function withImport(file: readonly IncomingCard[]) {
  const services = fakeServices();
  const first = await take(services, file);
  return { services, id: first.import.id, keys: first.texts.map(({ key }) => key) };
}

async function sizesOfImports({ progress }: FakeServices) {
  const writings = await unwrapValue(progress.rows('ownCard'));
  const row = await unwrapValue(progress.row('imports', 'all'));
  return buildDeckImports(writings, row ?? emptyImportsRow).map(({ keys }) => keys.size);
}

const LEASE = 'What is a lease? → A lock that ends.';
const TYPO = 'Why does a lok need a token? → An old holder may still write.';
const MENDED = 'Why does a lock need a token? → An old holder may still write.';

test.each([
  [TYPO, MENDED, true],
  ['What is a qourum? → Most', 'What is a quorum? → Most', true],
  ['What is a WAL? → A log', 'What is a WAL, in short? → A log', true],
  ['Why fence? → An old holder may still write.', 'Why do locks need a fence? → An old holder may still write.', true],
  ['What is **lag**? → A delay', 'What is lag? → How far a replica is behind', true],
  ['etcd relies on {{c1::Raft}} for concensus', 'etcd relies on {{c1::Raft}} for consensus', true],
  ['Port of etcd? → 2379', 'Port of Redis? → 6379', false],
  ['Port of etcd? → 2379', 'Peer port of etcd? → 2380', false],
  ['Is etcd consistent? → Yes', 'Is Redis consistent? → Yes', false],
  ['Port of etcd? → It listens on port 2379 by default', 'Port of Redis? → It listens on port 6379 by default', false],
  ['What does POST do? → It creates it', 'What does PORT do? → It creates it', false],
  ['Does sync wait? → It does', 'Does async wait? → It does', false],
  ['What does 301 mean? → The page has moved away', 'What does 302 mean? → The page has moved away', false],
  ['Is R + W > N safe? → Yes', 'Is R + W < N safe? → No', false],
])('%j and %j are one card: %s', async (old, next, isPair) => {
  const { services, id, keys } = await withImport(cards(old));
  const { texts } = await plan(services, cards(next), id);
  expect(texts[0]?.key === keys[0]).toBe(isPair);
});

test('reworded cards are only paired once the learner has said which import the file continues', async () => {
  const { services, id } = await withImport(cards(LEASE, TYPO));
  const unasked = await plan(services, cards(LEASE, MENDED));
  expect(unasked).toMatchObject({ doubt: { id, reworded: 1, needsAnswer: true } });
  expect(countCardsByOutcome(unasked.texts)).toMatchObject({ added: 1, updated: 0 });
  const apart = await plan(services, cards(LEASE, MENDED), '');
  expect([apart.import.id === id, apart.unmatched]).toEqual([false, []]);
  await take(services, cards(LEASE, MENDED), id);
  expect([await readCardLines(services), await sizesOfImports(services)]).toEqual([[LEASE, MENDED], [2]]);
});

test('a pair is remembered, so the same file makes no duplicate without being asked about', async () => {
  const { services, id } = await withImport(cards(LEASE, TYPO));
  await take(services, cards(LEASE, MENDED), id);
  const again = await plan(services, cards(LEASE, MENDED));
  expect([countCardsByOutcome(again.texts).unchanged, again.doubt]).toEqual([2, undefined]);
});

test('an undo forgets the pair', async () => {
  const { services, id } = await withImport(cards(TYPO));
  await unwrapValue(undoImport(services, await take(services, cards(MENDED), id)));
  expect(await readCardLines(services)).toEqual([TYPO]);
  expect(countCardsByOutcome((await plan(services, cards(MENDED))).texts).added).toBe(1);
});

test('a card is compared with what its file said, whatever the learner has made of it', async () => {
  const { services, id, keys } = await withImport(cards(TYPO));
  await editCard(services, 'Why does a lok need a token?', { prompt: 'Mine?', answer: 'Mine' });
  const versions = [MENDED, 'Why does a lock really need a token? → An old holder may still write to the disk.'];
  for (const version of [
    ...versions,
    'Why does a lock really need a token now? → An old holder may write to the disk.',
  ]) {
    expect((await take(services, cards(version), id)).texts[0]?.key).toBe(keys[0]);
  }
  expect(await readCardLines(services)).toEqual(['Mine? → Mine']);
});

test('a deleted card stays deleted when it is reworded', async () => {
  const { services, id } = await withImport(cards(LEASE, TYPO));
  await deleteCard(services, 'Why does a lok need a token?');
  await take(services, cards(LEASE, MENDED), id);
  expect((await plan(services, cards(LEASE, MENDED))).doubt?.needsAnswer).toBe(true);
  await take(services, cards(LEASE, MENDED), id);
  expect(await readCardLines(services)).toEqual([LEASE]);
});

test('a parted pair gives a new card, and leaves the old one as it is', async () => {
  const { services, id, keys } = await withImport(cards(TYPO));
  const offered = await plan(services, cards(MENDED), id);
  expect(listRewordedTexts(offered)).toHaveLength(1);
  await unwrapValue(applyImport(services, unpairTexts(offered, new Set(keys))));
  expect([await readCardLines(services), await sizesOfImports(services)]).toEqual([[MENDED, TYPO], [2]]);
});

test('pairing never touches a card that another import holds', async () => {
  const { services, id } = await withImport(cards(LEASE, TYPO));
  await take(services, cards(TYPO, 'Term? → An epoch'), '', 'raft.md');
  await take(services, cards(LEASE, MENDED), id);
  expect(await readCardLines(services)).toEqual(['Term? → An epoch', LEASE, MENDED, TYPO]);
});

test('a card that only stands under another heading is found without a question', async () => {
  const under = (topic: string) => [incomingCard({ prompt: 'Lease?', answer: 'A lock' }, `${topic}\nLease?`)];
  const { services, keys } = await withImport(under('Locks'));
  expect(await plan(services, under('Leases'))).toMatchObject({ texts: [{ key: keys[0] }], unmatched: [] });
});

test('a card that the file no longer has is only put away if the learner wants that', async () => {
  const { services, id, keys } = await withImport(cards(LEASE, TYPO));
  const isAway = async () =>
    (await unwrapValue(services.progress.row('card', `own.${keys[1]}.front`)))?.isSuspended === true;
  const offered = await take(services, cards(LEASE), id);
  expect(await isAway()).toBe(false);
  await unwrapValue(applyImport(services, suspendUnmatchedCards(offered)));
  expect(await isAway()).toBe(true);
  await unwrapValue(undoImport(services, suspendUnmatchedCards(offered)));
  expect(await isAway()).toBe(false);
});

test.each([
  ['etcd uses {{c1::Raft}}', '{{c1::etcd}} uses {{c2::Raft}}', '{{c2::etcd}} uses {{c1::Raft}}'],
  ['Port {{c1::2379}} of {{c2::etcd}}', 'Port {{c1::2380}} of {{c2::etcd}}', 'Port {{c3::2380}} of {{c2::etcd}}'],
  ['{{c1::A}} and {{c2::B}}', '{{c1::B}} alone', '{{c2::B}} alone'],
  ['So {{c1::R + W > N}}', 'So {{c1::R + W < N}}', 'So {{c2::R + W < N}}'],
  ['Use {{c1::-d}}', 'Use {{c1::-D}}', 'Use {{c2::-D}}'],
  ['So {{c1::R > W}}', 'So {{c1::W > R}}', 'So {{c2::W > R}}'],
  ['Is {{c1::\\(x^2\\)}}', 'Is {{c1::$x^2$}}', 'Is {{c1::$x^2$}}'],
])('a gap keeps its number only with its answer: %s, then %s', async (old, next, stored) => {
  const note = (prompt: string) => [incomingCard({ prompt }, 'guid')];
  const { services } = await withImport(note(old));
  await take(services, note(next));
  expect(await readCardLines(services)).toEqual([`${stored} → `]);
  expect(countCardsByOutcome((await plan(services, note(next))).texts)).toMatchObject({ updated: 0, kept: 0 });
});

test('a file that comes without its pictures takes none away', async () => {
  const picture = `![](image:${'a'.repeat(32)})`;
  const ring = (answer: string, lacksPictures: boolean) => [
    { ...incomingCard({ markup: 'markdown', prompt: 'Ring?', answer }), lacksPictures },
  ];
  const { services, id } = await withImport(ring(`Clockwise ${picture} round`, false));
  expect(countCardsByOutcome((await plan(services, ring('Clockwise  round', true))).texts).unchanged).toBe(1);
  await take(services, ring('To the right', true), id);
  expect(await readCardLines(services)).toEqual([`Ring? → To the right\n\n${picture}`]);
});
