/** Re-importing is a three-way merge of the previously imported row, the file's current row and the learner's card. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { CardText } from '#content/own-cards/own-card.ts';
import { hasWritingConflict } from '#study/progress/writing/writing.ts';
import { undoImport } from '#optional/card-files/services/card-import.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { readCardLines, deleteCard, editCard, importCards, incomingCard } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const buildLeaseFile = (overrides: Partial<CardText> = {}, identity = 'guid') => [
  incomingCard({ prompt: 'Lease?', answer: 'A lock', tags: ['ops'], ...overrides }, identity),
];

async function setUpLeaseCard() {
  const services = fakeServices();
  await importCards(services, buildLeaseFile());
  return services;
}

const countEvents = async ({ progress }: FakeServices) => (await unwrapValue(progress.events())).length;

test('an unchanged row keeps edits and tags, and writes nothing', async () => {
  const services = await setUpLeaseCard();
  await editCard(services, 'Lease?', { prompt: 'A lease?', answer: 'Mine', tags: 'hard', reversed: 'yes' });
  const countBefore = await countEvents(services);
  // `kept` counts the cards whose edits the import left in place.
  expect(await importCards(services, buildLeaseFile())).toMatchObject({ kept: 1, conflicts: [] });
  expect([await readCardLines(services), await countEvents(services)]).toEqual([
    ['A lease? → Mine #hard'],
    countBefore,
  ]);
});

test('changes to different fields and tags are merged without asking the learner', async () => {
  const services = await setUpLeaseCard();
  await editCard(services, 'Lease?', { answer: 'Mine', tags: 'ops hard' });
  const plan = await importCards(services, buildLeaseFile({ prompt: 'What is a lease?', tags: ['locks'] }));
  expect(plan).toMatchObject({ updated: 1, conflicts: [] });
  expect(await readCardLines(services)).toEqual(['What is a lease? → Mine #hard #locks']);
});

test('changes that would leave a card with neither a cloze nor an answer are a conflict', async () => {
  const services = fakeServices();
  await importCards(services, buildLeaseFile({ prompt: 'A {{c1::lease}}' }));
  await editCard(services, 'A {{c1::lease}}', { answer: '' });
  expect((await importCards(services, buildLeaseFile())).conflicts).toMatchObject([
    { prompt: 'Lease?', answer: 'A lock' },
  ]);
  expect(await readCardLines(services)).toEqual(['A {{c1::lease}} →  #ops']);
});

test('a deleted card stays deleted, and is restored with its edits only if the learner asks', async () => {
  const services = await setUpLeaseCard();
  await editCard(services, 'Lease?', { tags: 'hard' });
  await deleteCard(services, 'Lease?');
  expect(await importCards(services, buildLeaseFile())).toMatchObject({ deleted: 1, conflicts: [] });
  expect((await importCards(services, buildLeaseFile({ answer: 'New' }))).conflicts).toMatchObject([{ answer: 'New' }]);
  expect(await readCardLines(services)).toEqual([]);
  const plan = await importCards(services, buildLeaseFile({ answer: 'New' }), 'file');
  expect(await readCardLines(services)).toEqual(['Lease? → New #hard']);
  await unwrapValue(undoImport(services, plan));
  expect(await importCards(services, buildLeaseFile())).toMatchObject({ deleted: 1, conflicts: [] });
  expect(await readCardLines(services)).toEqual([]);
});

test('an import that was undone can be repeated', async () => {
  const services = fakeServices();
  for (const answer of ['First', 'Second']) {
    await unwrapValue(undoImport(services, await importCards(services, buildLeaseFile({ answer }))));
    expect(await importCards(services, buildLeaseFile({ answer }))).toMatchObject({
      kept: 0,
      deleted: 0,
      conflicts: [],
    });
    expect(await readCardLines(services)).toEqual([`Lease? → ${answer} #ops`]);
  }
});

test('importing the learner’s own export neither reverts a later edit nor makes the original file look changed', async () => {
  const services = await setUpLeaseCard();
  const [row] = await unwrapValue(services.progress.rows('ownCard'));
  // The app's export identifies each card by a GUID that contains the card's key.
  const buildExportedFile = (answer: string) => buildLeaseFile({ answer }, `quorum-own.${row?.key}`);
  await importCards(services, buildExportedFile('Edited in a sheet'));
  await importCards(services, buildLeaseFile());
  expect(await readCardLines(services)).toEqual(['Lease? → Edited in a sheet #ops']);
  for (const answer of ['Exported', 'Later']) await editCard(services, 'Lease?', { answer });
  expect(await importCards(services, buildExportedFile('Exported'))).toMatchObject({ kept: 1, conflicts: [] });
});

test('two devices that each import the same file have no conflict', async () => {
  const phone = await setUpLeaseCard();
  let tokenCount = 0;
  const progress = createMemoryStore(() => `laptop${++tokenCount}`);
  const anHourLater = { at: phone.clock.now().at + 3_600_000, offset: 0 };
  await importCards({ ...phone, progress, clock: { now: () => anHourLater } }, buildLeaseFile());
  await unwrapValue(phone.progress.merge(await unwrapValue(progress.events())));
  expect((await unwrapValue(phone.progress.rows('ownCard'))).map(hasWritingConflict)).toEqual([false]);
});

test('after any edits, imports and undos, a card has the result of a three-way merge', async () => {
  const stepArbitrary = fc.record({
    // `edit` edits the card. The others import the file: `mine` and `file` say which version wins a conflict, and
    // `undo` imports with the file winning and then undoes the import.
    does: fc.constantFrom('edit', 'mine', 'file', 'undo'),
    // Whether the file's answer has changed since the last import.
    isChanged: fc.boolean(),
  });
  const checkSteps = async (steps: readonly { does: string; isChanged: boolean }[]) => {
    const services = await setUpLeaseCard();
    // The expected state: the file's answer at the last import, and the card's current answer.
    let importedAnswer = 'A lock';
    let cardAnswer = 'A lock';
    for (const [index, { does, isChanged }] of steps.entries()) {
      if (does === 'edit') await editCard(services, 'Lease?', { answer: (cardAnswer = `Mine ${index}`) });
      else {
        const answer = isChanged ? `Theirs ${index}` : importedAnswer;
        const plan = await importCards(services, buildLeaseFile({ answer }), does === 'mine' ? 'mine' : 'file');
        const isConflict = isChanged && cardAnswer !== importedAnswer;
        expect(plan.conflicts).toHaveLength(Number(isConflict));
        if (does === 'undo') await unwrapValue(undoImport(services, plan));
        else {
          // The card takes the file's answer if it has changed, unless the learner keeps their own in a conflict.
          [importedAnswer, cardAnswer] = [answer, isChanged && !(isConflict && does === 'mine') ? answer : cardAnswer];
        }
      }
      expect(await readCardLines(services)).toEqual([`Lease? → ${cardAnswer} #ops`]);
    }
  };
  await fc.assert(fc.property(fc.array(stepArbitrary, { maxLength: 8 }), checkSteps), { seed: 1, numRuns: 100 });
});
