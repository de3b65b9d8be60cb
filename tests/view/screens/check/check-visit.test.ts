// @vitest-environment happy-dom
import { beforeEach, expect, test } from 'vitest';
import type { CheckBank } from '#content/compiled.ts';
import { responseToDraft, emptyAnswerDraft } from '#view/features/item/answer-draft.ts';
import { createCheckModel, type CheckModel } from '#view/screens/check/check-model.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { buildItemResponse } from '#tests/support/responses.ts';

const bank = (await fixtureContent().check('9.1'))!;

let services: FakeServices;
beforeEach(() => {
  services = fakeServices();
});

async function reloaded(fragment = '', from: CheckBank = bank): Promise<CheckModel> {
  const model = createCheckModel(services.reloaded(), from);
  await model.load(fragment);
  return model;
}

function openedAnew(fragment = '', from: CheckBank = bank): Promise<CheckModel> {
  history.replaceState(null, '', '/check/9.1/');
  return reloaded(fragment, from);
}

const openIn = (model: CheckModel) => model.state.value.open;
const enterWrong = (model: CheckModel) => model.change(responseToDraft(buildItemResponse(openIn(model)!.item, false)));

async function begun(): Promise<CheckModel> {
  const model = await openedAnew();
  model.begin();
  enterWrong(model);
  await model.retry();
  return model;
}

test('a reload shows the open question as it was, and so does Continue after a restart', async () => {
  const open = openIn(await begun());
  expect(openIn(await reloaded())).toEqual(open);
  const restarted = await openedAnew();
  expect(openIn(restarted)).toBeNull();
  restarted.resume();
  expect(openIn(restarted)).toEqual(open);
});

test('a verdict and an extra question come back', async () => {
  const model = await begun();
  model.answer('sure');
  await model.retry();
  expect(openIn(await openedAnew('continue'))).toMatchObject({ item: openIn(model)!.item, given: { isRight: false } });
  model.askVariant(model.variant()!);
  enterWrong(model);
  expect(openIn(await reloaded(model.fragment.value))).toEqual(openIn(model));
  expect(openIn(await openedAnew('continue'))).toEqual(openIn(model));
});

test('of the answer to a question that has changed, only typed text is left', async () => {
  (await begun()).change({ typed: '12' });
  const edited = { ...bank, items: bank.items.map((item) => ({ ...item, prompt: `Now: ${item.prompt}` })) };
  expect(openIn(await openedAnew('continue', edited))?.draft).toEqual({ ...emptyAnswerDraft, typed: '12' });
});

test('an answer on another device drops what was entered here', async () => {
  const model = await begun();
  const key = 'quorum.visit.check 9.1';
  const onThisDevice = localStorage.getItem(key)!;
  model.answer('sure');
  await model.retry();
  localStorage.setItem(key, onThisDevice);
  const open = openIn(await openedAnew('continue'));
  expect(open?.item.id).not.toBe(openIn(model)?.item.id);
  expect(open?.draft).toEqual(emptyAnswerDraft);
});
