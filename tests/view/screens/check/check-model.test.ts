import { beforeEach, expect, test } from 'vitest';
import type { CheckBank } from '#content/compiled.ts';
import type { Confidence } from '#study/assessment/response.ts';
import { getMajorRevision } from '#content/revision.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { createCheckModel, type CheckModel } from '#view/screens/check/check-model.ts';
import { responseToDraft } from '#view/features/item/answer-draft.ts';
import { buildReadingList } from '#study/assessment/reading-list.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { validDrillFamily } from '#tests/authoring/fixture.ts';
import { describeCardReturn } from '#study/planner/return-days.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { buildItemResponse } from '#tests/support/responses.ts';
import { unwrapValue } from '#tests/support/stores.ts';

let services: FakeServices;
let bank: CheckBank;
let model: CheckModel;

const load = async (fragment = '') => {
  const found = await services.content.check('9.1');
  if (!found) throw new Error('The fixture has no check.');
  bank = found;
  model = createCheckModel(services, bank);
  await model.load(fragment);
};
beforeEach(async () => {
  services = fakeServices();
  await load();
});

const openItem = () => {
  const { open } = model.state.value;
  if (!open) throw new Error('No item is open.');
  return open.item;
};
/** Waits until everything is saved, or until saving has failed. */
const settled = async () => {
  await expect.poll(() => services.journal.entries().length === 0 || model.state.value.error !== null).toBe(true);
  await new Promise((resolve) => setTimeout(resolve));
};
const give = async (isRight: boolean, confidence: Confidence = 'think') => {
  const item = openItem();
  model.change(responseToDraft(buildItemResponse(item, isRight)));
  model.answer(confidence);
  await settled();
  return item;
};
const answerAll = async (isRight: (index: number) => boolean) => {
  for (let index = 0; index < 10; index++) {
    await give(isRight(index));
    model.next();
  }
};
const log = () => unwrapValue(services.progress.events());
const kinds = async () => (await log()).map(({ kind }) => kind);

test('a check starts with ten items, and the log says which', async () => {
  model.begin();
  await settled();
  const [started] = await log();
  expect(started).toMatchObject({ kind: 'checkStarted', module: '9.1', items: model.state.value.attempt?.items });
  expect(model.state.value.attempt?.items).toHaveLength(10);
  expect(openItem().id).toBe(model.state.value.attempt?.items[0]);
});

test('an item cannot be answered before the learner has chosen an answer', async () => {
  services = fakeServices(
    fixtureContent((fixture) => void (fixture.items = fixture.items.filter(({ kind }) => kind === 'single'))),
  );
  await load();
  model.begin();
  model.answer('sure');
  await settled();
  expect(await kinds()).toEqual(['checkStarted']);
});

test('a wrong answer introduces the card, which comes back tomorrow', async () => {
  model.begin();
  const item = await give(false, 'sure');
  expect(describeCardReturn(await unwrapValue(readCollection(services)), item.card)).toBe('tomorrow');
  const row = await unwrapValue(services.progress.row('card', item.card));
  expect(row).toMatchObject({ dueDay: toStudyDay(services.clock.now()) + 1, isSureAndWrong: true, reps: 1 });
});

test('a right answer does not introduce a new card', async () => {
  model.begin();
  const item = await give(true, 'sure');
  expect((await log()).at(-1)).toMatchObject({ kind: 'checkAnswered', isRight: true, outcome: null });
  expect(await unwrapValue(services.progress.row('card', item.card))).toBeUndefined();
});

test('a right answer grades a due card Good, unless it was a guess', async () => {
  const { cards } = await services.content.deck();
  const card = cards.find(({ id }) => id === bank.items[0]?.card);
  if (!card) throw new Error('The item names no card.');
  const preview = await unwrapValue(previewGrades(services, card.id, getMajorRevision(card)));
  await services.progress.append([createCardGradedEvent(preview, 'good', 'recall', 1000)], services.clock.now());
  services.advanceTime({ days: 400 });
  model.begin();
  await give(true, 'guess');
  model.next();
  await give(true, 'think');
  const outcomes = (await log()).flatMap((event) => ('outcome' in event ? [event.outcome?.grade ?? null] : []));
  expect(outcomes).toEqual([null, 'good']);
});

test('the last answer and the end of the check are saved together', async () => {
  model.begin();
  await answerAll((index) => index !== 3);
  const written = await log();
  const [answer, end] = written.slice(-2);
  expect(answer?.kind).toBe('checkAnswered');
  expect(end).toMatchObject({ kind: 'checkFinished', right: 9, of: 10, passed: true, at: answer?.at });
  expect(model.state.value.attempt?.result).toMatchObject({ right: 9, passed: true });
  expect(model.state.value.open).toBeNull();
});

test('the link from Today opens the next question at once, or the first page if no attempt is open', async () => {
  await load('continue');
  expect(model.state.value.open).toBeNull();
  model.begin();
  await give(true);
  model.next();
  const before = model.state.value.open;
  await load('continue');
  expect(model.state.value.open).toEqual(before);
});

test('a result has an address of its own, and the address without a hash leads to the start of the check', async () => {
  model.begin();
  await answerAll(() => true);
  const place = model.fragment.value;
  await load();
  await model.load(place);
  expect(model.state.value.attempt?.result?.right).toBe(10);
  model.openFragment('');
  expect(model.state.value.attempt).toBeNull();
});

test('after a wrong answer, the learner can try a similar item, which is not saved', async () => {
  model.begin();
  const missed = await give(false);
  const before = await kinds();
  const variant = model.variant();
  if (!variant) throw new Error('No variant was offered.');
  expect(variant.concept).toBe(missed.concept);
  expect(model.state.value.attempt?.items).not.toContain(variant.id);
  model.askVariant(variant);
  model.change(responseToDraft(buildItemResponse(variant, false)));
  model.answer('sure');
  model.answerVariant();
  await settled();
  expect(model.state.value.open?.given?.isRight).toBe(false);
  expect(model.variant()?.id).not.toBe(variant.id);
  model.next();
  expect(openItem().id).toBe(model.state.value.attempt?.items[1]);
  expect(await kinds()).toEqual(before);
});

test('after a right answer, there is no similar item', async () => {
  model.begin();
  await give(true);
  expect(model.variant()).toBeNull();
});

test('answers that could not be saved are kept, and are saved in order later', async () => {
  model.begin();
  await settled();
  services.breakStorage({ kind: 'quota' });
  const first = await give(true);
  model.next();
  const second = await give(false);
  expect(model.state.value).toMatchObject({ error: { kind: 'quota' }, unkept: 2 });
  services.breakStorage(null);
  await model.retry();
  expect(model.state.value).toMatchObject({ error: null, unkept: 0 });
  const answers = (await log()).flatMap((event) => ('item' in event ? [event.item] : []));
  expect(answers).toEqual([first.id, second.id]);
});

test('the check also works if nothing can be saved', async () => {
  services.breakStorage({ kind: 'denied' });
  await load();
  model.begin();
  await answerAll(() => true);
  expect(model.state.value.attempt?.result).toMatchObject({ right: 10, passed: true });
  expect(model.state.value.error).toEqual({ kind: 'denied' });
});

test('a second attempt begins with items that the first one did not have', async () => {
  model.begin();
  await answerAll(() => true);
  const first = new Set(model.state.value.attempt?.items);
  services.advanceTime({ days: 1 });
  model.begin();
  const again = model.state.value.attempt?.items ?? [];
  expect(model.state.value.attempt?.answers).toEqual([]);
  expect(again.filter((item) => first.has(item)).length).toBeLessThan(5);
});

test('if the remaining items were removed from the bank, the attempt ends with the answers so far', async () => {
  model.begin();
  const items = model.state.value.attempt?.items ?? [];
  await give(true);
  bank = { ...bank, items: bank.items.filter(({ id }) => id === items[0]) };
  model = createCheckModel(services, bank);
  await model.load('');
  model.resume();
  await settled();
  expect(model.state.value.attempt?.result).toMatchObject({ right: 1, of: 1, passed: false });
  expect((await kinds()).at(-1)).toBe('checkFinished');
});

test('if a newer version has upgraded the database, all answers are saved after the reload', async () => {
  model.begin();
  await give(true);
  model.next();
  // Another tab has installed a version with a newer database.
  services.breakStorage({ kind: 'newer', found: 3, known: 2 });
  for (let index = 1; index < 10; index++) {
    await give(index !== 4);
    model.next();
  }
  expect(model.state.value).toMatchObject({ error: { kind: 'newer' }, attempt: { result: { right: 9, of: 10 } } });
  services.breakStorage(null);
  services = services.reloaded();
  await load();
  expect(model.state.value.attempts).toMatchObject([{ result: { right: 9, of: 10, passed: true } }]);
  expect(model.state.value.attempts?.[0]?.answers).toHaveLength(10);
  expect((await kinds()).filter((kind) => kind === 'checkAnswered')).toHaveLength(10);
});

test('a drill is the same after a reload, and missing it has the same consequences as missing a written item', async () => {
  services = fakeServices(fixtureContent(({ drills }) => drills.push(validDrillFamily())));
  await load();
  model.begin();
  while (!openItem().id.startsWith('compare-vectors/')) {
    await give(true);
    model.next();
  }
  await settled();
  const { open } = model.state.value;
  await load();
  model.resume();
  expect(model.state.value.open).toEqual(open);
  const drill = await give(false);
  expect(await log()).toContainEqual(
    expect.objectContaining({ item: drill.id, objective: 'keep-the-log', card: 'reply-is-lost' }),
  );
  expect(model.variant()?.id).toMatch(/^compare-vectors\/1\//);
  await load();
  model.openFragment(drill.id);
  expect(openItem()).toEqual(drill);
  const { attempt } = model.state.value;
  expect(attempt && buildReadingList(attempt, bank, [{ id: 'two-harbours', title: '' }]).toRead).toMatchObject([
    { missed: 1 },
  ]);
});

/** Leaves the model as a tab that hears of no change, and returns a function that goes back to it. */
async function continueInAnotherTab() {
  const forgotten = model;
  await load('continue');
  return () => void (model = forgotten);
}

test.each([true, false])(
  'a tab that has missed the end of its attempt (passed: %s) writes nothing, and moves to the result',
  async (isRight) => {
    model.begin();
    await give(true);
    model.next();
    const goBack = await continueInAnotherTab();
    for (let index = 1; index < 10; index++) {
      await give(isRight);
      model.next();
    }
    const before = await log();
    goBack();
    await give(!isRight);
    await expect.poll(() => model.state.value.open).toBeNull();
    expect(model.state.value.attempt?.result).toMatchObject({ right: isRight ? 10 : 1, passed: isRight });
    expect(await log()).toEqual(before);
  },
);

test('a tab that has missed some answers cannot give them again, and goes on after them', async () => {
  model.begin();
  await settled();
  const goBack = await continueInAnotherTab();
  await give(false);
  goBack();
  await give(true);
  await expect.poll(() => openItem().id).toBe(model.state.value.attempt?.items[1]);
  expect(model.state.value.attempt?.answers).toMatchObject([{ isRight: false }]);
  expect(await kinds()).toEqual(['checkStarted', 'checkAnswered']);
});
