import { expect, test, vi } from 'vitest';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { readFirstCardPage } from '#device/services/cards/first-cards.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { deleteCard, importCards, numberedCards } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';

test('the first page of a long list is read without loading the rest, and matches the start of the full list', async () => {
  const services = fakeServices();
  expect(await readFirstCardPage(services)).toBeNull();
  await importCards(services, numberedCards(1001));
  await deleteCard(services, 'Mine 3?');
  services.advanceTime({ days: 1 });
  const events = buildTextsWrittenEvents(
    'ownCard',
    [{ key: 'typed', texts: { prompt: '{{c1::a}} {{c2::b}}' } }],
    'typed',
  );
  await unwrapValue(services.progress.append(events, services.clock.now()));
  const rowsSpy = vi.spyOn(services.progress, 'rows');
  const firstPage = await readFirstCardPage(services);
  expect(rowsSpy).not.toHaveBeenCalled();
  // `own` is the learner's own cards. The first page has 20 of them.
  const allCards = (await unwrapValue(readCardList(services))).own.filter(({ isDeleted }) => !isDeleted);
  expect(firstPage?.count).toBe(allCards.length);
  expect(firstPage?.own.map(({ card }) => card.id)).toEqual(allCards.slice(0, 20).map(({ card }) => card.id));
});
