// @vitest-environment happy-dom
/** What extra steps bring, and where they are offered, outside their lesson. */
import { act, screen, waitFor } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { getReviewQueue } from '#study/planner/review.ts';
import { buildOutlookInput } from '#study/planner/outlook-input.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { createConceptModel } from '#view/screens/concepts/concept-model.ts';
import { learnScreen } from '#view/screens/learn/learn-screen.tsx';
import { moduleScreen } from '#view/screens/module/module-screen.tsx';
import { createMixedModel } from '#view/screens/practise/mixed-model.ts';
import { loadNewQuestion } from '#view/screens/review/load-questions.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { readToday } from '#device/services/study/read-day.ts';
import { filterCards, emptyCardFilter } from '#device/services/cards/card-filter.ts';
import { readCardList } from '#device/services/cards/card-list.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { validDrillFamily, validFixture } from '#tests/authoring/fixture.ts';
import { convertToStepsWithExtras } from '#tests/authoring/steps-fixture.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { readReview } from '#tests/support/read-review.ts';
import { unwrapValue } from '#tests/support/stores.ts';

let services: FakeServices;
beforeEach(() => {
  services = fakeServices(
    fixtureContent((fixture) => {
      convertToStepsWithExtras(fixture);
      fixture.drills.push({ ...validDrillFamily(), cards: ['ferry-needs-two'] });
      fixture.items = fixture.items.filter(({ id }, index) => index === 0 || id === 'who-reads-the-letter');
    }),
  );
});

const append = (...bodies: readonly EventBody[]) =>
  act(async () => void (await unwrapValue(services.progress.append(bodies, services.clock.now()))));
const grade = async (card: string) =>
  append(createCardGradedEvent(await unwrapValue(previewGrades(services, card, 1)), 'good', 'review', 3000));
const asked = async () => getReviewQueue(await unwrapValue(readCollection(services))).entries.map(({ card }) => card);
const answer = (name: string): EventBody => ({
  kind: 'promptAnswered',
  prompt: `two-harbours#${name}`,
  choice: 'a',
  isRight: false,
});

const place = { section: 'two-harbours', module: '9.1' };
const read: readonly EventBody[] = [{ kind: 'sectionRead', ...place }];
const skipped: readonly EventBody[] = [{ kind: 'sectionMarked', ...place, isKnown: true }];
const passed: readonly EventBody[] = [
  { kind: 'checkStarted', attempt: 'one', module: '9.1', items: [] },
  { kind: 'checkFinished', attempt: 'one', module: '9.1', right: 9, of: 10, passed: true },
];
const playedOne = answer('step:letter-and-reply');
const playedOthers = [answer('seen:lose-the-receipt'), answer('why-wait')];

async function today(): Promise<DayOverview> {
  const { dayAt } = await unwrapValue(readToday(services, (await services.content.track()).modules));
  return dayAt(services.clock.now())!;
}

test.each(Object.entries({ read, skipped, passed }))(
  'once a section is %s, the card of an extra step waits for that step, and counts for no deadline',
  async (_how, events) => {
    await append(...events);
    expect(await asked()).toContain('ferry-needs-two');
    expect(await asked()).not.toContain('reply-is-lost');
    const { toLearn } = buildOutlookInput(await unwrapValue(readCollection(services)));
    await append(playedOne);
    expect(await asked()).toContain('reply-is-lost');
    expect(buildOutlookInput(await unwrapValue(readCollection(services))).toLearn).toBe(toLearn + 2);
  },
);

test('a card that was begun stays in the reviews, although its step is extra now and not played', async () => {
  await grade('reply-is-lost');
  services.advanceTime({ days: 30 });
  expect(await asked()).toEqual(['reply-is-lost']);
});

test('the list of cards calls the card of an extra step optional', async () => {
  const found = filterCards(await unwrapValue(readCardList(services)), { ...emptyCardFilter, from: 'optional' });
  expect(found.map(({ card }) => card.id)).toContain('reply-is-lost');
  expect(found.map(({ card }) => card.id)).not.toContain('ferry-needs-two');
});

test('the page of a key concept offers only the main cards that it lists, and counts only the questions of the check', async () => {
  const model = createConceptModel(services, validFixture().concepts[0]!);
  const stop = model.watch();
  await waitFor(() => expect(model.items.value).toBe(1));
  await waitFor(() => expect(model.state.value?.untaughtCardCount).toBe(model.state.value!.cards.length));
  await append(...read);
  await waitFor(() => expect(model.state.value?.untaughtCardCount).toBe(0));
  stop();
});

test('the mixed five ask the questions and drills of an extra step once it is played', async () => {
  const taughtIn = async (): Promise<ReadonlySet<string>> => {
    const model = createMixedModel(services, (await services.content.track()).modules);
    await model.load();
    const rounds = Array.from({ length: 10 }, () => (model.begin(), model.state.value.questions ?? []));
    return new Set(rounds.flat().map(({ item }) => item.teaches));
  };
  await append(...read);
  expect(await taughtIn()).toEqual(new Set(['two-harbours#two-are-enough']));
  await append(playedOne);
  expect(await taughtIn()).toContain('two-harbours#letter-and-reply');
});

test('no review has the drill of an extra step before it is played', async () => {
  await append(...read);
  await grade('ferry-needs-two');
  const drills = async (): Promise<number> => {
    const queue = await readReview(services);
    const entries = ['water-is-between', 'ferry-needs-two'].map((card) => ({ ...queue.entries[0]!, card }));
    const inReview = await loadNewQuestion(services, { ...queue, entries });
    return inReview.length;
  };
  expect(await drills()).toBe(0);
  await append(playedOne);
  expect(await drills()).toBe(1);
});

const linkEndingIn = (note: string) =>
  screen.findByRole('link', { name: (name) => name.replaceAll(/\s+/g, ' ').replaceAll(/ ?· /g, ' · ').endsWith(note) });

test.each([
  ['read', 'summary', read],
  ['known', 'summary', skipped],
  ['known', 'extra-steps', passed],
])('a section that is %s counts its unplayed steps in the list, and leads to #%s', async (mark, fragment, events) => {
  await renderScreen(moduleScreen, { module: '9.1' }, services);
  const linkOf = async (note: string) => (await linkEndingIn(note)).getAttribute('href');
  expect(screen.queryByText(/extra step/)).toBeNull();
  await append(...events);
  expect(await linkOf(`${mark} · go deeper: 3 steps`)).toBe(`/learn/9.1/two-harbours/#${fragment}`);
  await append(...playedOthers);
  await linkEndingIn(`${mark} · go deeper: 1 step`);
  await append(playedOne);
  expect(await linkOf(mark)).toBe('/learn/9.1/two-harbours/');
});

test('Learn counts them too', async () => {
  await append(...read);
  await renderScreen(learnScreen, {}, services);
  expect(await linkEndingIn('read · go deeper: 3 steps')).toBeTruthy();
});

test('a section is in progress once its first step is answered, but not if an older version has only opened it', async () => {
  await append({ kind: 'sectionReached', ...place, screen: 0, step: 'how-many', stepIndex: 0 });
  await renderScreen(moduleScreen, { module: '9.1' }, services);
  await act(async () => void (await today()));
  expect(screen.queryByText(/in progress/)).toBeNull();
  await append(answer('step:how-many'));
  expect(await screen.findByText('Next · in progress')).toBeTruthy();
});
