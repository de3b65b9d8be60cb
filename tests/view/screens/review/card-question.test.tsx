// @vitest-environment happy-dom
import { fireEvent, screen, waitFor } from '@testing-library/preact';
import { expect, test, vi } from 'vitest';
import { SHORTEST_READING_MS } from '#features/cards/double-tap.ts';
import type { EventBody, EventOf } from '#progress/log/event.ts';
import { studyDayOf } from '#scheduling/study-day.ts';
import { loadCardQuestion } from '#screens/review/load-card-drills.ts';
import { reviewScreen } from '#screens/review/review-screen.tsx';
import { ContentUnavailable } from '#services/content/content-service.ts';
import { cardGraded, previewGrades } from '#services/study/grading.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { readReview } from '#tests/support/read-review.ts';
import { valueOf } from '#tests/support/stores.ts';
import { append } from '#tests/support/studying.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';

const cards = ['watch-1', 'watch-2', 'watch-3'];
let services: FakeServices;

/** Each of three due cards has the questions `a` and `b`, and one from another step. `watch-2-b` has a twin on `watch-1`. */
async function study({ daysKnown = 2, passed = true } = {}) {
  const content = fixtureContent(withManyCards(3));
  const bank = (await fixtureContent().check('9.1'))!;
  const single = bank.items.find(({ kind }) => kind === 'single')!;
  const items = (await content.deck()).cards.flatMap(({ id, paragraph }) =>
    ['other', 'a', 'b'].map((name) => ({
      ...single,
      id: `${id}-${name}`,
      card: id,
      teaches: name === 'other' ? 'other#step' : paragraph,
    })),
  );
  const withTwin = items.map((item) =>
    item.id === 'watch-2-b' ? { ...item, twin: { id: 'watch-1-b', answer: 'Other' } } : item,
  );
  const check = async () => ({ ...bank, items: withTwin });
  services = fakeServices({ ...content, check });
  await append(services, { kind: 'checkFinished', attempt: 'one', module: '9.1', right: 8, of: 10, passed });
  for (let day = 0; day < daysKnown; day++) {
    for (const card of cards)
      await append(services, {
        ...cardGraded(await valueOf(previewGrades(services, card, 1)), 'good', 'review', 0),
        dueDay: studyDayOf(services.clock.now()) + 1,
      });
    services.pass({ days: 1 });
  }
}

const asked = async () =>
  (await loadCardQuestion(services, await readReview(services))).flatMap(({ items }) => items.map(({ id }) => id));
const miss = (card: string): EventBody => ({
  kind: 'questionAnswered',
  item: `${card}-b`,
  module: '9.1',
  card,
  isRight: false,
});

test.each([
  [0, []],
  [1, []],
  [2, ['watch-2-b']],
  [3, []],
  [4, ['watch-2-a']],
])('after %d known days, the review asks %j, and never for its first card', async (daysKnown, ids) => {
  await study({ daysKnown });
  expect(await asked()).toEqual(ids);
});

test.each<[string, EventBody[], string[]]>([
  ['a reworded card', [{ kind: 'cardReworded', card: 'watch-2', prompt: 'Mine?', answer: 'Yes' }], ['watch-3-b']],
  ['a card with a missed question', [miss('watch-2')], ['watch-3-b']],
  ['the twin of a missed question', [miss('watch-1')], ['watch-2-a']],
  [
    'a module with an open attempt',
    [
      { kind: 'checkStarted', attempt: 'two', module: '9.1', items: ['one', 'two'] },
      {
        ...{
          kind: 'checkAnswered',
          attempt: 'two',
          module: '9.1',
          item: 'one',
          objective: 'one',
          card: 'one',
          major: 1,
        },
        ...{ isRight: true, score: 1, outcome: null, response: { kind: 'single', chosen: 'a' }, confidence: 'sure' },
      },
    ],
    [],
  ],
])('it leaves out %s', async (_what, events, ids) => {
  await study();
  await append(services, ...events);
  expect(await asked()).toEqual(ids);
});

test('there is no question before a pass, or without the bank', async () => {
  await study({ passed: false });
  expect(await asked()).toEqual([]);
  await study();
  services = {
    ...services,
    content: { ...services.content, check: () => Promise.reject(new ContentUnavailable('check')) },
  };
  expect(await asked()).toEqual([]);
});

async function press(name: string | RegExp) {
  const button = await screen.findByRole('button', { name });
  await waitFor(() => expect(button.getAttribute('aria-disabled')).toBeNull());
  services.pass({ ms: SHORTEST_READING_MS });
  fireEvent.click(button);
}

test.each([
  ['right answer counts as Good', /Engines ahead/, ['watch-1 easy', 'watch-2 good', 'watch-3 hard']],
  ['wrong answer stores nothing, and is followed by the card', /Engines astern/, ['watch-1 easy', 'watch-2 hard']],
])('a %s', async (_what, name, stored) => {
  await study();
  const events = () => valueOf(services.progress.events());
  const { length } = await events();
  await renderScreen(reviewScreen, {}, services);
  await press('Show answer');
  await vi.dynamicImportSettled();
  await press(/^Easy/);
  fireEvent.click(await screen.findByRole('radio', { name }));
  for (const label of ['Submit', 'Next', 'Show answer', /^Hard/]) await press(label);
  const added = async () =>
    ((await events()).slice(length) as EventOf<'cardGraded'>[]).map((event) => `${event.card} ${event.grade}`);
  await expect.poll(added).toEqual(stored);
});
