import { beforeEach, expect, test } from 'vitest';
import type { CheckBank } from '#content/compiled.ts';
import { responseToDraft, emptyAnswerDraft } from '#view/features/item/answer-draft.ts';
import { buildCheck } from '#study/assessment/assessment.ts';
import { createAttemptModel, type AttemptModel } from '#view/screens/attempt/attempt-model.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { buildItemResponse } from '#tests/support/responses.ts';

const bank = (await fixtureContent().check('9.1'))!;

let services: FakeServices;
beforeEach(() => {
  services = fakeServices();
});

/** Simulates reloading the page, which keeps its history entry. */
async function reloadCheck(fragment = '', checkBank: CheckBank = bank): Promise<AttemptModel> {
  const model = createAttemptModel(services.reloaded(), buildCheck(checkBank));
  await model.load(fragment);
  return model;
}

/** Simulates opening the check again after a restart, with no history state. */
function reopenCheck(fragment = '', checkBank: CheckBank = bank): Promise<AttemptModel> {
  history.replaceState(null, '', '/check/9.1/');
  return reloadCheck(fragment, checkBank);
}

const getOpenQuestion = (model: AttemptModel) => model.state.value.open;
const enterWrongAnswer = (model: AttemptModel) =>
  model.updateDraft(responseToDraft(buildItemResponse(getOpenQuestion(model)!.item, false)));

/** Starts a check and enters a wrong answer, without submitting it. */
async function startWithDraft(): Promise<AttemptModel> {
  const model = await reopenCheck();
  model.begin();
  enterWrongAnswer(model);
  // `retry` flushes the write queue, so this waits for any pending writes.
  await model.retry();
  return model;
}

test('a reload shows the open question as it was, and so does Continue after a restart', async () => {
  const openQuestion = getOpenQuestion(await startWithDraft());
  expect(getOpenQuestion(await reloadCheck())).toEqual(openQuestion);
  const restartedModel = await reopenCheck();
  expect(getOpenQuestion(restartedModel)).toBeNull();
  restartedModel.resume();
  expect(getOpenQuestion(restartedModel)).toEqual(openQuestion);
});

test('a verdict and an extra question are restored after a reload or a restart', async () => {
  const model = await startWithDraft();
  model.answer('sure');
  await model.retry();
  expect(getOpenQuestion(await reopenCheck('continue'))).toMatchObject({
    item: getOpenQuestion(model)!.item,
    given: { isRight: false },
  });
  model.askVariant(model.findOfferedVariant()!);
  enterWrongAnswer(model);
  expect(getOpenQuestion(await reloadCheck(model.fragment.value))).toEqual(getOpenQuestion(model));
  expect(getOpenQuestion(await reopenCheck('continue'))).toEqual(getOpenQuestion(model));
});

test('if a question has changed, only the typed text of its draft answer is kept', async () => {
  (await startWithDraft()).updateDraft({ typed: '12' });
  const editedBank = { ...bank, items: bank.items.map((item) => ({ ...item, prompt: `Now: ${item.prompt}` })) };
  expect(getOpenQuestion(await reopenCheck('continue', editedBank))?.draft).toEqual({
    ...emptyAnswerDraft,
    typed: '12',
  });
});

test('an answer from another device discards the draft on this device', async () => {
  const model = await startWithDraft();
  const storageKey = 'quorum.visit.check 9.1';
  const savedVisit = localStorage.getItem(storageKey)!;
  model.answer('sure');
  await model.retry();
  // Put back the visit from before the answer, so that the answer seems to have come from another device.
  localStorage.setItem(storageKey, savedVisit);
  const openQuestion = getOpenQuestion(await reopenCheck('continue'));
  expect(openQuestion?.item.id).not.toBe(getOpenQuestion(model)?.item.id);
  expect(openQuestion?.draft).toEqual(emptyAnswerDraft);
});
