import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ok } from '#base/result.ts';
import { getOwnCardKey } from '#content/own-cards/own-card-id.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { grades } from '#study/scheduling/memory.ts';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { createReviewModel, type ReviewModel } from '#view/screens/review/review-model.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { Services } from '#device/services/services.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { holdWrites } from '#tests/support/held-writes.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const sectionRead: EventBody = { kind: 'sectionRead', section: 'two-harbours', module: '9.1' };
/** Waits until all reads and writes that have begun are done. */
const settle = async () => {
  for (let turn = 0; turn < 5; turn++) await new Promise((resolve) => setImmediate(resolve));
};

async function reviewOf(cards: number) {
  const services = fakeServices(fixtureContent(withManyCards(cards)));
  await services.progress.append([sectionRead], services.clock.now());
  return { services, model: await opened(services) };
}

/** A review by somebody who takes the time to read each answer. */
async function opened(services: Services & Pick<FakeServices, 'advanceTime'>): Promise<ReviewModel> {
  const model = createReviewModel(services);
  await model.load();
  await settle();
  const show = () => {
    model.show();
    services.advanceTime({ ms: MIN_READING_MS });
  };
  return { ...model, show };
}

const answer = async (model: ReviewModel, grade: (typeof grades)[number]) => {
  model.show();
  await model.grade(grade);
  await settle();
};
const open = (model: ReviewModel) => model.card.value?.id;
const waiting = (model: ReviewModel) => model.state.value.session.waiting.map(({ card }) => card);
const rows = async (services: FakeServices) =>
  new Map((await unwrapValue(services.progress.rows('card'))).map((row) => [row.card, row]));
const kinds = async (services: FakeServices) =>
  (await unwrapValue(services.progress.events())).map(({ kind }) => kind).filter((kind) => kind !== 'sectionRead');

test('if the learner leaves before a card that was graded Again returns, it is due the next study day', async () => {
  const { services, model } = await reviewOf(6);
  const first = open(model) ?? '';
  await answer(model, 'again');
  expect((await rows(services)).get(first)?.dueDay).toBe(toStudyDay(services.clock.now()) + 1);
  services.advanceTime({ days: 1 });
  expect(waiting(await opened(services))[0]).toBe(first);
});

test('each undo restores the rows and the session exactly as they were before the step, back to the start', async () => {
  const step = fc.constantFrom(...grades, 'bury' as const, 'suspend' as const);
  await fc.assert(
    fc.asyncProperty(fc.array(step, { minLength: 1, maxLength: 8 }), fc.nat(2), async (steps, daysBefore) => {
      const { services, model: before } = await reviewOf(4);
      for (let day = 0; day < daysBefore; day++) {
        for (const grade of grades) await answer(before, grade);
        services.advanceTime({ days: 1 });
      }
      const model = await opened(services);
      const states = [{ rows: await rows(services), session: model.state.value.session }];
      for (const taken of steps) {
        if (!open(model)) break;
        if (taken === 'bury' || taken === 'suspend') await model[taken]();
        else await answer(model, taken);
        await settle();
        states.push({ rows: await rows(services), session: model.state.value.session });
      }
      for (const state of states.toReversed().slice(1)) {
        services.advanceTime({ ms: 60_000 });
        await model.undo();
        await settle();
        expect(model.state.value.session).toEqual(state.session);
        // A card that was buried once keeps an empty row, which means the same as no row.
        for (const [card, row] of await rows(services)) {
          expect(row).toEqual(
            state.rows.get(card) ?? {
              ...row,
              memory: null,
              dueDay: null,
              isSuspended: false,
              buriedUntil: null,
              reps: 0,
            },
          );
        }
        expect(model.state.value.preview?.card).toBe(open(model));
      }
    }),
    { numRuns: 25 },
  );
});

test('undo never takes back an answer from an earlier review', async () => {
  const { services, model } = await reviewOf(2);
  const [first, second] = waiting(model);
  await answer(model, 'good');
  const later = await opened(services);
  await later.undo();
  await settle();
  expect(waiting(later)).toEqual([second]);
  expect(later.state.value.counts).toEqual({ at: 1, of: 1, retry: 0 });
  await answer(later, 'easy');
  await later.undo();
  await settle();
  await later.undo();
  await settle();
  expect(waiting(later)).toEqual([second]);
  expect((await rows(services)).get(first ?? '')?.reps).toBe(1);
});

test('an undo after the study day has ended still removes the grade from the day on which it was given', async () => {
  const { services, model } = await reviewOf(1);
  // The clock starts at noon in Berlin, and the study day ends sixteen hours later.
  services.advanceTime({ ms: 16 * 3_600_000 - 1000 });
  const late = await opened(services);
  await answer(late, 'good');
  services.advanceTime({ ms: 2000 });
  await late.undo();
  await settle();
  expect((await rows(services)).get('watch-1')?.memory ?? null).toBeNull();
  expect((await unwrapValue(services.progress.rows('day'))).every(({ graded }) => graded === 0)).toBe(true);
  expect(model.state.value.error).toBeNull();
});

test('two quick taps on Undo never undo the same grade twice', async () => {
  const { services, model } = await reviewOf(2);
  await answer(model, 'good');
  void model.undo();
  void model.undo();
  await settle();
  expect((await kinds(services)).filter((kind) => kind === 'gradeUndone')).toHaveLength(1);
});

test('until an answer is saved, the counter does not move and further answers are ignored', async () => {
  const { services: inner } = await reviewOf(3);
  const held = holdWrites(inner);
  const model = await opened(held.services);
  const [first, second] = waiting(model);
  held.hold();
  model.show();
  void model.grade('good');
  await settle();
  expect(open(model)).toBe(second);
  expect(model.state.value.counts.at).toBe(1);
  model.show();
  await model.grade('good');
  await model.bury();
  await model.undo();
  expect(open(model)).toBe(second);
  held.letThrough();
  await settle();
  expect(model.state.value.counts.at).toBe(2);
  expect([...(await rows(inner)).keys()]).toEqual([first]);
});

test('an answer that could not be saved is reported, and is saved exactly once when the learner tries again', async () => {
  const { services, model } = await reviewOf(3);
  const [first, second] = waiting(model);
  model.show();
  const { at } = services.clock.now();
  services.breakStorage({ kind: 'quota' });
  await model.grade('good');
  await settle();
  expect(model.state.value.error).toEqual({ kind: 'quota' });
  expect(model.state.value.counts.at).toBe(1);
  expect(open(model)).toBe(second);
  services.advanceTime({ ms: 5000 });
  await model.retry();
  expect(model.state.value.error).toEqual({ kind: 'quota' });
  services.breakStorage(null);
  void model.retry();
  void model.retry();
  await settle();
  expect(model.state.value).toMatchObject({ error: null, isWriting: false, counts: { at: 2 } });
  const graded = (await unwrapValue(services.progress.events())).filter(({ kind }) => kind === 'cardGraded');
  expect(graded).toMatchObject([{ card: first, at }]);
  expect(model.state.value.preview?.card).toBe(second);
});

test('if the due days for the buttons cannot be read, the learner can try again, and the error disappears', async () => {
  const { services, model } = await reviewOf(2);
  const failing = { on: false };
  const dueCounts: typeof services.progress.dueCounts = async (...span) =>
    failing.on ? { ok: false, error: { kind: 'lost' } } : services.progress.dueCounts(...span);
  const shaky = await opened({ ...services, progress: { ...services.progress, dueCounts } });
  failing.on = true;
  await answer(shaky, 'good');
  expect(shaky.state.value).toMatchObject({ preview: null, error: { kind: 'lost' }, counts: { at: 2 } });
  failing.on = false;
  await shaky.retry();
  await settle();
  expect(shaky.state.value.error).toBeNull();
  await answer(shaky, 'good');
  expect(open(shaky)).toBeUndefined();
  expect(model.state.value.error).toBeNull();
});

test.each([1, 3])('a card that stayed open for %i days counts its interval from the tap', async (days) => {
  const { services, model } = await reviewOf(1);
  const promised = model.state.value.preview?.dueDays.good ?? NaN;
  services.advanceTime({ days });
  await answer(model, 'good');
  expect((await rows(services)).get('watch-1')?.dueDay).toBe(promised + days);
});

test('on a new day, the open card stays and its buttons count from that day', async () => {
  const { services, model } = await reviewOf(2);
  const card = open(model);
  model.show();
  services.advanceTime({ days: 3 });
  await model.catchUp();
  expect(open(model)).toBe(card);
  expect(model.state.value).toMatchObject({ isShown: true, preview: { today: toStudyDay(services.clock.now()) } });
});

test('a finished review stays for its day, and then makes way for the cards that have become due', async () => {
  const { services, model } = await reviewOf(1);
  await answer(model, 'hard');
  await model.catchUp();
  expect(open(model)).toBeUndefined();
  services.advanceTime({ days: 3 });
  await model.catchUp();
  expect(open(model)).toBe('watch-1');
  expect(model.state.value.undos).toEqual([]);
});

test('a retry stays when the learner returns, unless it was done in another tab', async () => {
  const { services, model } = await reviewOf(2);
  const [missed, other] = waiting(model);
  await answer(model, 'again');
  await model.catchUp();
  expect(waiting(model)).toEqual([other, missed]);
  const otherTab = await opened(services);
  expect(waiting(otherTab)).toEqual([other, missed]);
  const idleTab = await opened(services);
  for (const _ of [other, missed]) await answer(otherTab, 'good');
  for (const tab of [model, idleTab]) {
    await tab.catchUp();
    expect(waiting(tab)).toEqual([]);
  }
});

/** A device with five own cards, on which `read` stands between the review and the text of each. */
async function withOwnCards(read: (key: string, row: () => Promise<unknown>) => Promise<unknown>) {
  const services = fakeServices(fixtureContent(withManyCards(0)));
  const edits = [...'abcde'].map((key) => ({ key, texts: { prompt: `Question ${key}`, answer: 'Answer' } }));
  await services.progress.append(buildTextsWrittenEvents('ownCard', edits, 'first'), services.clock.now());
  const row = (kind: 'ownCard', key: string) =>
    kind === 'ownCard' ? read(key, () => services.progress.row(kind, key)) : services.progress.row(kind, key);
  return { ...services, progress: { ...services.progress, row } as Services['progress'] };
}

test('the first own card does not wait for the texts of the later ones, and no card is ever open without its text', async () => {
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  let reads = 0;
  const services = await withOwnCards((_key, row) => (++reads > 2 ? released.then(row) : row()));
  const model = createReviewModel(services);
  void model.load();
  await settle();
  const order = waiting(model);
  expect(order).toHaveLength(5);
  expect(open(model)).toBe(order[0]);
  void model.bury();
  void model.bury();
  expect(open(model)).toBe(order[1]);
  release();
  await settle();
  await model.bury();
  expect(open(model)).toBe(order[2]);
});

test.each(['a', 'e'])('an own card whose text is gone by the time it is read leaves the review: %s', async (gone) => {
  const model = await opened(await withOwnCards(async (key, row) => (key === gone ? ok(undefined) : row())));
  expect(model.state.value.counts).toEqual({ at: 1, of: 4, retry: 0 });
  expect(waiting(model).map(getOwnCardKey)).not.toContain(gone);
  expect(model.state.value.preview?.card).toBe(waiting(model)[0]);
});
