/** Importing again merges the row as it was, the row as it is, and the learner's card. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { CardText } from '#content/own-cards/own-card.ts';
import { hasWritingConflict } from '#study/progress/writing/writing.ts';
import { undoImport } from '#device/services/cards/card-import.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { readCardLines, deleteCard, editCard, importCards, incomingCard } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const lease = (change: Partial<CardText> = {}, identity = 'guid') => [
  incomingCard({ prompt: 'Lease?', answer: 'A lock', tags: ['ops'], ...change }, identity),
];

async function withLease() {
  const services = fakeServices();
  await importCards(services, lease());
  return services;
}

const eventCount = async ({ progress }: FakeServices) => (await unwrapValue(progress.events())).length;

test('an unchanged row keeps edits and tags, and writes nothing', async () => {
  const services = await withLease();
  await editCard(services, 'Lease?', { prompt: 'A lease?', answer: 'Mine', tags: 'hard', reversed: 'yes' });
  const before = await eventCount(services);
  expect(await importCards(services, lease())).toMatchObject({ kept: 1, conflicts: [] });
  expect([await readCardLines(services), await eventCount(services)]).toEqual([['A lease? → Mine #hard'], before]);
});

test('changes to different fields and tags are merged without a question', async () => {
  const services = await withLease();
  await editCard(services, 'Lease?', { answer: 'Mine', tags: 'ops hard' });
  const plan = await importCards(services, lease({ prompt: 'What is a lease?', tags: ['locks'] }));
  expect(plan).toMatchObject({ updated: 1, conflicts: [] });
  expect(await readCardLines(services)).toEqual(['What is a lease? → Mine #hard #locks']);
});

test('changes that would leave a card without gaps and without an answer are a conflict', async () => {
  const services = fakeServices();
  await importCards(services, lease({ prompt: 'A {{c1::lease}}' }));
  await editCard(services, 'A {{c1::lease}}', { answer: '' });
  expect((await importCards(services, lease())).conflicts).toMatchObject([{ prompt: 'Lease?', answer: 'A lock' }]);
  expect(await readCardLines(services)).toEqual(['A {{c1::lease}} →  #ops']);
});

test('a deleted card stays deleted, and comes back with its edits only if the learner asks', async () => {
  const services = await withLease();
  await editCard(services, 'Lease?', { tags: 'hard' });
  await deleteCard(services, 'Lease?');
  expect(await importCards(services, lease())).toMatchObject({ deleted: 1, conflicts: [] });
  expect((await importCards(services, lease({ answer: 'New' }))).conflicts).toMatchObject([{ answer: 'New' }]);
  expect(await readCardLines(services)).toEqual([]);
  const plan = await importCards(services, lease({ answer: 'New' }), 'file');
  expect(await readCardLines(services)).toEqual(['Lease? → New #hard']);
  await unwrapValue(undoImport(services, plan));
  expect(await importCards(services, lease())).toMatchObject({ deleted: 1, conflicts: [] });
  expect(await readCardLines(services)).toEqual([]);
});

test('an import that was undone can be made again', async () => {
  const services = fakeServices();
  for (const answer of ['First', 'Second']) {
    await unwrapValue(undoImport(services, await importCards(services, lease({ answer }))));
    expect(await importCards(services, lease({ answer }))).toMatchObject({ kept: 0, deleted: 0, conflicts: [] });
    expect(await readCardLines(services)).toEqual([`Lease? → ${answer} #ops`]);
  }
});

test('the learner’s own export neither takes back a later edit nor makes the first file look changed', async () => {
  const services = await withLease();
  const [row] = await unwrapValue(services.progress.rows('ownCard'));
  const exported = (answer: string) => lease({ answer }, `quorum-own.${row?.key}`);
  await importCards(services, exported('Edited in a sheet'));
  await importCards(services, lease());
  expect(await readCardLines(services)).toEqual(['Lease? → Edited in a sheet #ops']);
  for (const answer of ['Exported', 'Later']) await editCard(services, 'Lease?', { answer });
  expect(await importCards(services, exported('Exported'))).toMatchObject({ kept: 1, conflicts: [] });
});

test('two devices that have each imported the same file have nothing to settle', async () => {
  const phone = await withLease();
  let token = 0;
  const progress = createMemoryStore(() => `laptop${++token}`);
  const later = { at: phone.clock.now().at + 3_600_000, offset: 0 };
  await importCards({ ...phone, progress, clock: { now: () => later } }, lease());
  await unwrapValue(phone.progress.merge(await unwrapValue(progress.events())));
  expect((await unwrapValue(phone.progress.rows('ownCard'))).map(hasWritingConflict)).toEqual([false]);
});

test('after any edits, imports and undos, a card has what a merge of three versions gives', async () => {
  const step = fc.record({
    does: fc.constantFrom('edit', 'mine', 'file', 'undo'),
    isChanged: fc.boolean(),
  });
  const follows = async (steps: readonly { does: string; isChanged: boolean }[]) => {
    const services = await withLease();
    let last = 'A lock';
    let card = 'A lock';
    for (const [index, { does, isChanged }] of steps.entries()) {
      if (does === 'edit') await editCard(services, 'Lease?', { answer: (card = `Mine ${index}`) });
      else {
        const answer = isChanged ? `Theirs ${index}` : last;
        const plan = await importCards(services, lease({ answer }), does === 'mine' ? 'mine' : 'file');
        const isConflict = isChanged && card !== last;
        expect(plan.conflicts).toHaveLength(Number(isConflict));
        if (does === 'undo') await unwrapValue(undoImport(services, plan));
        else [last, card] = [answer, isChanged && !(isConflict && does === 'mine') ? answer : card];
      }
      expect(await readCardLines(services)).toEqual([`Lease? → ${card} #ops`]);
    }
  };
  await fc.assert(fc.asyncProperty(fc.array(step, { maxLength: 8 }), follows), { seed: 1, numRuns: 100 });
});
