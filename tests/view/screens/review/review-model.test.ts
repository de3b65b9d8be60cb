import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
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
/** Waits five turns of the event loop, so that pending reads and writes can finish. */
const settle = async () => {
  for (let tick = 0; tick < 5; tick++) await new Promise((resolve) => setImmediate(resolve));
};

async function setUpReview(cardCount: number) {
  const services = fakeServices(fixtureContent(withManyCards(cardCount)));
  await services.progress.append([sectionRead], services.clock.now());
  return { services, model: await openReview(services) };
}

/** Loads a review whose `revealAnswer` also advances the clock, as if the learner took time to read each answer. */
async function openReview(services: Services & Pick<FakeServices, 'advanceTime'>): Promise<ReviewModel> {
  const model = createReviewModel(services);
  await model.load();
  await settle();
  const revealAnswer = () => {
    model.revealAnswer();
    services.advanceTime({ ms: MIN_READING_MS });
  };
  return { ...model, revealAnswer };
}

const revealAndGrade = async (model: ReviewModel, grade: (typeof grades)[number]) => {
  model.revealAnswer();
  await model.grade(grade);
  await settle();
};
const getOpenCardId = (model: ReviewModel) => model.openCard.value?.id;
const listWaitingCards = (model: ReviewModel) => model.state.value.session.waiting.map(({ card }) => card);
const readCardRows = async (services: FakeServices) =>
  new Map((await unwrapValue(services.progress.rows('card'))).map((row) => [row.card, row]));
/** Lists the kinds of the logged events, leaving out the `sectionRead` event from the setup. */
const readEventKinds = async (services: FakeServices) =>
  (await unwrapValue(services.progress.events())).map(({ kind }) => kind).filter((kind) => kind !== 'sectionRead');

test('if the learner leaves before a card that was graded Again returns, it is due the next study day', async () => {
  const { services, model } = await setUpReview(6);
  const firstCard = getOpenCardId(model) ?? '';
  await revealAndGrade(model, 'again');
  expect((await readCardRows(services)).get(firstCard)?.dueDay).toBe(toStudyDay(services.clock.now()) + 1);
  services.advanceTime({ days: 1 });
  expect(listWaitingCards(await openReview(services))).toContain(firstCard);
});

test('each undo restores the rows and the session exactly as they were before the step, back to the start', async () => {
  const anyStep = fc.constantFrom(...grades, 'bury' as const, 'suspend' as const);
  await fc.assert(
    fc.property(fc.array(anyStep, { minLength: 1, maxLength: 8 }), fc.nat(2), async (steps, earlierDayCount) => {
      const { services, model: earlierReview } = await setUpReview(4);
      for (let day = 0; day < earlierDayCount; day++) {
        for (const grade of grades) await revealAndGrade(earlierReview, grade);
        services.advanceTime({ days: 1 });
      }
      const model = await openReview(services);
      const snapshots = [{ rows: await readCardRows(services), session: model.state.value.session }];
      for (const step of steps) {
        if (!getOpenCardId(model)) break;
        if (step === 'bury' || step === 'suspend') await model[step]();
        else await revealAndGrade(model, step);
        await settle();
        snapshots.push({ rows: await readCardRows(services), session: model.state.value.session });
      }
      // The last snapshot is the current state, so the first undo restores the one before it.
      for (const snapshot of snapshots.toReversed().slice(1)) {
        services.advanceTime({ ms: 60_000 });
        await model.undo();
        await settle();
        expect(model.state.value.session).toEqual(snapshot.session);
        // A card that was buried once keeps an empty row, which means the same as no row.
        for (const [card, row] of await readCardRows(services)) {
          expect(row).toEqual(
            snapshot.rows.get(card) ?? {
              ...row,
              memory: null,
              dueDay: null,
              isSuspended: false,
              buriedUntil: null,
              reps: 0,
            },
          );
        }
        expect(model.state.value.preview?.card).toBe(getOpenCardId(model));
      }
    }),
    { numRuns: 25 },
  );
});

test('undo never reverts an answer from an earlier review', async () => {
  const { services, model } = await setUpReview(2);
  const [firstCard, secondCard] = listWaitingCards(model);
  await revealAndGrade(model, 'good');
  const laterReview = await openReview(services);
  await laterReview.undo();
  await settle();
  expect(listWaitingCards(laterReview)).toEqual([secondCard]);
  expect(laterReview.state.value.counts).toEqual({ at: 2, of: 2, retry: 0 });
  await revealAndGrade(laterReview, 'easy');
  await laterReview.undo();
  await settle();
  await laterReview.undo();
  await settle();
  expect(listWaitingCards(laterReview)).toEqual([secondCard]);
  expect((await readCardRows(services)).get(firstCard ?? '')?.reps).toBe(1);
});

test('an undo after the study day has ended still removes the grade from the day on which it was given', async () => {
  const { services } = await setUpReview(1);
  // The clock starts at noon in Berlin, and the study day ends sixteen hours later.
  services.advanceTime({ ms: 16 * 3_600_000 - 1000 });
  const lateReview = await openReview(services);
  await revealAndGrade(lateReview, 'good');
  services.advanceTime({ ms: 2000 });
  await lateReview.undo();
  await settle();
  expect((await readCardRows(services)).get('watch-1')?.memory ?? null).toBeNull();
  expect((await unwrapValue(services.progress.rows('day'))).every(({ graded }) => graded === 0)).toBe(true);
  expect(lateReview.state.value.error).toBeNull();
});

test('two quick taps on Undo never undo the same grade twice', async () => {
  const { services, model } = await setUpReview(2);
  await revealAndGrade(model, 'good');
  void model.undo();
  void model.undo();
  await settle();
  expect((await readEventKinds(services)).filter((kind) => kind === 'gradeUndone')).toHaveLength(1);
});

test('until an answer is saved, the counter doesn’t move and further answers are ignored', async () => {
  const { services } = await setUpReview(3);
  const writeGate = holdWrites(services);
  const model = await openReview(writeGate.services);
  const [firstCard, secondCard] = listWaitingCards(model);
  writeGate.hold();
  model.revealAnswer();
  void model.grade('good');
  await settle();
  expect(getOpenCardId(model)).toBe(secondCard);
  expect(model.state.value.counts.at).toBe(1);
  model.revealAnswer();
  await model.grade('good');
  await model.bury();
  await model.undo();
  expect(getOpenCardId(model)).toBe(secondCard);
  writeGate.letThrough();
  await settle();
  expect(model.state.value.counts.at).toBe(2);
  expect([...(await readCardRows(services)).keys()]).toEqual([firstCard]);
});

test('an answer that couldn’t be saved is reported, and is saved exactly once when the learner tries again', async () => {
  const { services, model } = await setUpReview(3);
  const [firstCard, secondCard] = listWaitingCards(model);
  model.revealAnswer();
  const { at } = services.clock.now();
  services.breakStorage({ kind: 'quota' });
  await model.grade('good');
  await settle();
  expect(model.state.value.error).toEqual({ kind: 'quota' });
  expect(model.state.value.counts.at).toBe(1);
  expect(getOpenCardId(model)).toBe(secondCard);
  services.advanceTime({ ms: 5000 });
  await model.retry();
  expect(model.state.value.error).toEqual({ kind: 'quota' });
  services.breakStorage(null);
  void model.retry();
  void model.retry();
  await settle();
  expect(model.state.value).toMatchObject({ error: null, unsavedCount: 0, isSummaryLoading: false, counts: { at: 2 } });
  const gradeEvents = (await unwrapValue(services.progress.events())).filter(({ kind }) => kind === 'cardGraded');
  expect(gradeEvents).toMatchObject([{ card: firstCard, at }]);
  expect(model.state.value.preview?.card).toBe(secondCard);
});

test('if the buttons’ due days can’t be read, the learner can try again, and the error disappears', async () => {
  const { services } = await setUpReview(2);
  const fault = { on: false };
  const dueCounts: typeof services.progress.dueCounts = async (...dayRange) =>
    fault.on ? { ok: false, error: { kind: 'lost' } } : services.progress.dueCounts(...dayRange);
  const flakyReview = await openReview({ ...services, progress: { ...services.progress, dueCounts } });
  fault.on = true;
  await revealAndGrade(flakyReview, 'good');
  expect(flakyReview.state.value).toMatchObject({ preview: null, error: { kind: 'lost' }, counts: { at: 2 } });
  fault.on = false;
  await flakyReview.retry();
  await settle();
  expect(flakyReview.state.value.error).toBeNull();
  await revealAndGrade(flakyReview, 'good');
  expect(getOpenCardId(flakyReview)).toBeUndefined();
  expect(flakyReview.state.value.error).toBeNull();
});

test.each([1, 3])('a card that stayed open for %i days counts its interval from the tap', async (days) => {
  const { services, model } = await setUpReview(1);
  // Unlike longer intervals, this one isn't moved to a quieter day.
  const promisedDueDay = model.state.value.preview?.dueDays.again ?? NaN;
  services.advanceTime({ days });
  await revealAndGrade(model, 'again');
  expect((await readCardRows(services)).get('watch-1')?.dueDay).toBe(promisedDueDay + days);
});

test('on a new day, the open card stays and its buttons count from that day', async () => {
  const { services, model } = await setUpReview(2);
  const card = getOpenCardId(model);
  model.revealAnswer();
  services.advanceTime({ days: 3 });
  await model.catchUp();
  expect(getOpenCardId(model)).toBe(card);
  expect(model.state.value).toMatchObject({
    isAnswerRevealed: true,
    preview: { today: toStudyDay(services.clock.now()) },
  });
});

test('a finished review stays until its day ends, and is then replaced by the cards that have become due', async () => {
  const { services, model } = await setUpReview(1);
  await revealAndGrade(model, 'hard');
  await model.catchUp();
  expect(getOpenCardId(model)).toBeUndefined();
  services.advanceTime({ days: 3 });
  await model.catchUp();
  expect(getOpenCardId(model)).toBe('watch-1');
  expect(model.state.value.undos).toEqual([]);
});

test('a retry stays when the learner returns, unless it was done in another tab', async () => {
  const { services, model } = await setUpReview(2);
  const [missedCard, otherCard] = listWaitingCards(model);
  await revealAndGrade(model, 'again');
  await model.catchUp();
  expect(listWaitingCards(model)).toEqual([otherCard, missedCard]);
  const otherTab = await openReview(services);
  expect(listWaitingCards(otherTab)).toEqual([otherCard, missedCard]);
  const idleTab = await openReview(services);
  for (const _ of [otherCard, missedCard]) await revealAndGrade(otherTab, 'good');
  for (const tab of [model, idleTab]) {
    await tab.catchUp();
    expect(listWaitingCards(tab)).toEqual([]);
  }
});

test('a card that’s graded in another visible tab leaves this one, so that it isn’t graded twice', async () => {
  const { services, model } = await setUpReview(2);
  const [, secondCard] = listWaitingCards(model);
  onTestFinished(model.watchLog());
  model.revealAnswer();
  await revealAndGrade(await openReview(services), 'good');
  expect([listWaitingCards(model), model.state.value.isAnswerRevealed]).toEqual([[secondCard], false]);
  expect(model.state.value.counts).toEqual({ at: 2, of: 2, retry: 0 });
});

/** Creates services with five own cards. Every read of a card's text goes through `interceptRead`. */
async function createOwnCardServices(interceptRead: (key: string, row: () => Promise<unknown>) => Promise<unknown>) {
  const services = fakeServices(fixtureContent(withManyCards(0)));
  const edits = [...'abcde'].map((key) => ({ key, texts: { prompt: `Question ${key}`, answer: 'Answer' } }));
  await services.progress.append(buildTextsWrittenEvents('ownCard', edits, 'first'), services.clock.now());
  const row = (kind: 'ownCard', key: string) =>
    kind === 'ownCard' ? interceptRead(key, () => services.progress.row(kind, key)) : services.progress.row(kind, key);
  return { ...services, progress: { ...services.progress, row } as Services['progress'] };
}

test('the first own card doesn’t wait for the later cards’ text, and no card is ever open without its text', async () => {
  let release = () => {};
  const releasePromise = new Promise<void>((resolve) => (release = resolve));
  let readCount = 0;
  // The first two reads finish immediately, and the others wait for `release`.
  const services = await createOwnCardServices((_key, readRow) =>
    ++readCount > 2 ? releasePromise.then(readRow) : readRow(),
  );
  const model = createReviewModel(services);
  void model.load();
  await settle();
  const order = listWaitingCards(model);
  expect(order).toHaveLength(5);
  expect(getOpenCardId(model)).toBe(order[0]);
  void model.bury();
  void model.bury();
  expect(getOpenCardId(model)).toBe(order[1]);
  release();
  await settle();
  await model.bury();
  expect(getOpenCardId(model)).toBe(order[2]);
});

test.each(['a', 'e'])(
  'an own card whose text has been deleted by the time it’s read leaves the review: %s',
  async (deletedKey) => {
    const model = await openReview(
      await createOwnCardServices(async (key, readRow) => (key === deletedKey ? ok(undefined) : readRow())),
    );
    expect(model.state.value.counts).toEqual({ at: 1, of: 4, retry: 0 });
    expect(listWaitingCards(model).map(getOwnCardKey)).not.toContain(deletedKey);
    expect(model.state.value.preview?.card).toBe(listWaitingCards(model)[0]);
  },
);
