import { beforeEach, expect, test } from 'vitest';
import type { CheckBank } from '#content/compiled.ts';
import type { Confidence } from '#study/assessment/response.ts';
import { getMajorRevision } from '#content/revision.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { buildCheck } from '#study/assessment/assessment.ts';
import { isOpenQuestion } from '#view/screens/attempt/attempt-item.ts';
import { createAttemptModel, type AttemptModel } from '#view/screens/attempt/attempt-model.ts';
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
let model: AttemptModel;

/** Replaces `bank` and `model` with fresh ones, as if the page had been opened with this URL fragment. */
const loadModel = async (fragment = '') => {
  const loadedBank = await services.content.check('9.1');
  if (!loadedBank) throw new Error('The fixture has no check.');
  bank = loadedBank;
  model = createAttemptModel(services, buildCheck(bank));
  await model.load(fragment);
};
beforeEach(async () => {
  services = fakeServices();
  await loadModel();
});

const getOpenItem = () => {
  const { open } = model.state.value;
  if (!open || !isOpenQuestion(open)) throw new Error('No question is open.');
  return open.item;
};
/** Waits until everything is saved, or until saving has failed. */
const waitForSave = async () => {
  await expect.poll(() => services.journal.entries().length === 0 || model.state.value.error !== null).toBe(true);
  await new Promise((resolve) => setTimeout(resolve));
};
/** Answers the open item, waits for the save, and returns the item. */
const answerOpenItem = async (isRight: boolean, confidence: Confidence = 'think') => {
  const item = getOpenItem();
  model.updateDraft(responseToDraft(buildItemResponse(item, isRight)));
  model.answer(confidence);
  await waitForSave();
  return item;
};
/** Answers all ten items of a new attempt. `shouldBeRight` says which ones to answer correctly. */
const answerAll = async (shouldBeRight: (index: number) => boolean) => {
  for (let index = 0; index < 10; index++) {
    await answerOpenItem(shouldBeRight(index));
    model.next();
  }
};
const readLog = () => unwrapValue(services.progress.events());
const readEventKinds = async () => (await readLog()).map(({ kind }) => kind);

test('a check starts with ten items, and the log records which ones', async () => {
  model.begin();
  await waitForSave();
  const [startEvent] = await readLog();
  expect(startEvent).toMatchObject({ kind: 'checkStarted', module: '9.1', items: model.state.value.attempt?.items });
  expect(model.state.value.attempt?.items).toHaveLength(10);
  expect(getOpenItem().id).toBe(model.state.value.attempt?.items[0]);
});

test('an item can’t be submitted before the learner has chosen an answer', async () => {
  services = fakeServices(
    fixtureContent((fixture) => void (fixture.items = fixture.items.filter(({ kind }) => kind === 'single'))),
  );
  await loadModel();
  model.begin();
  model.answer('sure');
  await waitForSave();
  expect(await readEventKinds()).toEqual(['checkStarted']);
});

test('a wrong answer introduces the card, which comes back tomorrow', async () => {
  model.begin();
  const item = await answerOpenItem(false, 'sure');
  expect(describeCardReturn(await unwrapValue(readCollection(services)), item.card)).toBe('tomorrow');
  const row = await unwrapValue(services.progress.row('card', item.card));
  expect(row).toMatchObject({ dueDay: toStudyDay(services.clock.now()) + 1, isSureAndWrong: true, reps: 1 });
});

test('a correct answer doesn’t introduce a new card', async () => {
  model.begin();
  const item = await answerOpenItem(true, 'sure');
  expect((await readLog()).at(-1)).toMatchObject({ kind: 'checkAnswered', isRight: true, outcome: null });
  expect(await unwrapValue(services.progress.row('card', item.card))).toBeUndefined();
});

test('a correct answer grades a due card as Good, unless it was a guess', async () => {
  const { cards } = await services.content.deck();
  const card = cards.find(({ id }) => id === bank.items[0]?.card);
  if (!card) throw new Error('The item names no card.');
  const preview = await unwrapValue(previewGrades(services, card.id, getMajorRevision(card)));
  await services.progress.append([createCardGradedEvent(preview, 'good', 'recall', 1000)], services.clock.now());
  // Skip far enough ahead for the card to be due.
  services.advanceTime({ days: 400 });
  model.begin();
  await answerOpenItem(true, 'guess');
  model.next();
  await answerOpenItem(true, 'think');
  const outcomes = (await readLog()).flatMap((event) => ('outcome' in event ? [event.outcome?.grade ?? null] : []));
  // Only the second answer grades the card, because the first was a guess.
  expect(outcomes).toEqual([null, 'good']);
});

test('the last answer and the end of the check are saved together', async () => {
  model.begin();
  await answerAll((index) => index !== 3);
  const events = await readLog();
  const [answerEvent, finishEvent] = events.slice(-2);
  expect(answerEvent?.kind).toBe('checkAnswered');
  expect(finishEvent).toMatchObject({ kind: 'checkFinished', right: 9, of: 10, passed: true, at: answerEvent?.at });
  expect(model.state.value.attempt?.result).toMatchObject({ right: 9, passed: true });
  expect(model.state.value.open).toBeNull();
});

test('the link from Today opens the next question directly, or the start page if no attempt is open', async () => {
  await loadModel('continue');
  expect(model.state.value.open).toBeNull();
  model.begin();
  await answerOpenItem(true);
  model.next();
  const openBeforeReload = model.state.value.open;
  await loadModel('continue');
  expect(model.state.value.open).toEqual(openBeforeReload);
});

test('a result has its own URL, and the URL without a fragment leads to the check’s start page', async () => {
  model.begin();
  await answerAll(() => true);
  const resultFragment = model.fragment.value;
  await loadModel();
  await model.load(resultFragment);
  expect(model.state.value.attempt?.result?.right).toBe(10);
  model.openFragment('');
  expect(model.state.value.attempt).toBeNull();
});

test('after a wrong answer, the learner can try a similar item, whose answer isn’t saved', async () => {
  model.begin();
  const missedItem = await answerOpenItem(false);
  const kindsBefore = await readEventKinds();
  const variant = model.findOfferedVariant();
  if (!variant) throw new Error('No variant was offered.');
  expect(variant.concept).toBe(missedItem.concept);
  expect(model.state.value.attempt?.items).not.toContain(variant.id);
  model.askVariant(variant);
  model.updateDraft(responseToDraft(buildItemResponse(variant, false)));
  // `answer` must be ignored for a variant, which is submitted with `answerVariant` instead.
  model.answer('sure');
  model.answerVariant();
  await waitForSave();
  expect(model.state.value.open?.given?.isRight).toBe(false);
  expect(model.findOfferedVariant()?.id).not.toBe(variant.id);
  model.next();
  expect(getOpenItem().id).toBe(model.state.value.attempt?.items[1]);
  expect(await readEventKinds()).toEqual([...kindsBefore, 'questionSeen']);
});

test('after a correct answer, no similar item is offered', async () => {
  model.begin();
  await answerOpenItem(true);
  expect(model.findOfferedVariant()).toBeNull();
});

test('answers that could not be saved are kept, and are saved in order later', async () => {
  model.begin();
  await waitForSave();
  services.breakStorage({ kind: 'quota' });
  const firstItem = await answerOpenItem(true);
  model.next();
  const secondItem = await answerOpenItem(false);
  expect(model.state.value).toMatchObject({ error: { kind: 'quota' }, unsavedCount: 2 });
  services.breakStorage(null);
  await model.retry();
  expect(model.state.value).toMatchObject({ error: null, unsavedCount: 0 });
  const answeredItemIds = (await readLog()).flatMap((event) => ('item' in event ? [event.item] : []));
  expect(answeredItemIds).toEqual([firstItem.id, secondItem.id]);
});

test('the check also works if nothing can be saved', async () => {
  services.breakStorage({ kind: 'denied' });
  await loadModel();
  model.begin();
  await answerAll(() => true);
  expect(model.state.value.attempt?.result).toMatchObject({ right: 10, passed: true });
  expect(model.state.value.error).toEqual({ kind: 'denied' });
});

test('a second attempt mostly draws items that the first attempt didn’t have', async () => {
  model.begin();
  await answerAll(() => true);
  const firstItemIds = new Set(model.state.value.attempt?.items);
  services.advanceTime({ days: 1 });
  model.begin();
  const secondItemIds = model.state.value.attempt?.items ?? [];
  expect(model.state.value.attempt?.answers).toEqual([]);
  expect(secondItemIds.filter((item) => firstItemIds.has(item)).length).toBeLessThan(5);
});

test('if the remaining items were removed from the bank, the attempt ends with the answers so far', async () => {
  model.begin();
  const items = model.state.value.attempt?.items ?? [];
  await answerOpenItem(true);
  bank = { ...bank, items: bank.items.filter(({ id }) => id === items[0]) };
  model = createAttemptModel(services, buildCheck(bank));
  await model.load('');
  model.resume();
  await waitForSave();
  expect(model.state.value.attempt?.result).toMatchObject({ right: 1, of: 1, passed: false });
  expect((await readEventKinds()).at(-1)).toBe('checkFinished');
});

test('if a newer version has upgraded the database, all answers are saved after the reload', async () => {
  model.begin();
  await answerOpenItem(true);
  model.next();
  // Another tab has installed a version with a newer database.
  services.breakStorage({ kind: 'newer', found: 3, known: 2 });
  for (let index = 1; index < 10; index++) {
    await answerOpenItem(index !== 4);
    model.next();
  }
  expect(model.state.value).toMatchObject({ error: { kind: 'newer' }, attempt: { result: { right: 9, of: 10 } } });
  services.breakStorage(null);
  services = services.reloaded();
  await loadModel();
  expect(model.state.value.attempts).toMatchObject([{ result: { right: 9, of: 10, passed: true } }]);
  expect(model.state.value.attempts?.[0]?.answers).toHaveLength(10);
  expect((await readEventKinds()).filter((kind) => kind === 'checkAnswered')).toHaveLength(10);
});

test('a drill is the same after a reload, and missing it has the same consequences as missing a written item', async () => {
  services = fakeServices(fixtureContent(({ drills }) => drills.push(validDrillFamily())));
  await loadModel();
  model.begin();
  while (!getOpenItem().id.startsWith('compare-vectors/')) {
    await answerOpenItem(true);
    model.next();
  }
  await waitForSave();
  const { open: openBeforeReload } = model.state.value;
  await loadModel();
  model.resume();
  expect(model.state.value.open).toEqual(openBeforeReload);
  const drill = await answerOpenItem(false);
  expect(await readLog()).toContainEqual(
    expect.objectContaining({ item: drill.id, objective: 'keep-the-log', card: 'reply-is-lost' }),
  );
  expect(model.findOfferedVariant()?.id).toMatch(/^compare-vectors\/1\//);
  await loadModel();
  model.openFragment(drill.id);
  expect(getOpenItem()).toEqual(drill);
  const { attempt } = model.state.value;
  expect(attempt && buildReadingList(attempt, buildCheck(bank), [{ id: 'two-harbours', title: '' }])).toMatchObject([
    { missed: 1 },
  ]);
});

/**
 * Continues the attempt in a new model, as if in another tab. The old model isn't told about any changes. Returns a
 * function that switches back to the old model.
 */
async function continueInAnotherTab() {
  const staleModel = model;
  await loadModel('continue');
  return () => void (model = staleModel);
}

test.each([true, false])(
  'a tab that has missed the end of its attempt (passed: %s) writes nothing, and moves to the result',
  async (isRight) => {
    model.begin();
    await answerOpenItem(true);
    model.next();
    const returnToStaleTab = await continueInAnotherTab();
    for (let index = 1; index < 10; index++) {
      await answerOpenItem(isRight);
      model.next();
    }
    const logBefore = await readLog();
    returnToStaleTab();
    await answerOpenItem(!isRight);
    await expect.poll(() => model.state.value.open).toBeNull();
    expect(model.state.value.attempt?.result).toMatchObject({ right: isRight ? 10 : 1, passed: isRight });
    expect(await readLog()).toEqual(logBefore);
  },
);

test('a tab that has missed some answers can’t answer those items again, and continues after them', async () => {
  model.begin();
  await waitForSave();
  const returnToStaleTab = await continueInAnotherTab();
  await answerOpenItem(false);
  returnToStaleTab();
  await answerOpenItem(true);
  await expect.poll(() => getOpenItem().id).toBe(model.state.value.attempt?.items[1]);
  expect(model.state.value.attempt?.answers).toMatchObject([{ isRight: false }]);
  expect(await readEventKinds()).toEqual(['checkStarted', 'checkAnswered']);
});

test('an attempt closes if another tab deletes everything, so its deleted answers can’t be scored', async () => {
  const stopWatching = model.watch();
  model.begin();
  await answerOpenItem(true);
  await services.progress.deleteEverything();
  await expect.poll(() => model.state.value).toMatchObject({ attempt: null, open: null, attempts: [] });
  stopWatching();
});
