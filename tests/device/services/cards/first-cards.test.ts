import { expect, test, vi } from 'vitest';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { readCardList } from '#device/services/cards/card-list.ts';
import { readFirstCardPage } from '#device/services/cards/first-cards.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { deleteCard, importCards, numberedCards } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';

test('the top of a long list is read without the rest, and is what the whole list begins with', async () => {
  const services = fakeServices();
  expect(await readFirstCardPage(services)).toBeNull();
  await importCards(services, numberedCards(1001));
  await deleteCard(services, 'Mine 3?');
  services.advanceTime({ days: 1 });
  const written = buildTextsWrittenEvents(
    'ownCard',
    [{ key: 'typed', texts: { prompt: '{{c1::a}} {{c2::b}}' } }],
    'typed',
  );
  await unwrapValue(services.progress.append(written, services.clock.now()));
  const rows = vi.spyOn(services.progress, 'rows');
  const first = await readFirstCardPage(services);
  expect(rows).not.toHaveBeenCalled();
  const whole = (await unwrapValue(readCardList(services))).own.filter(({ isDeleted }) => !isDeleted);
  expect(first?.count).toBe(whole.length);
  expect(first?.own.map(({ card }) => card.id)).toEqual(whole.slice(0, 20).map(({ card }) => card.id));
});
