// @vitest-environment happy-dom
/** Every screen that picks a seed skips the drills that approve of an idempotency key in memory. */
import { fireEvent, screen } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { findItemMetadata, startAttempt, findFollowUpItem } from '#study/assessment/check-attempt.ts';
import { buildDrillMetadata, type DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { CheckBank } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { buildDrillFromHead } from '#study/drills/build-drill.ts';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { responseToDraft } from '#view/features/item/answer-draft.ts';
import { createCheckModel } from '#view/screens/check/check-model.ts';
import { createLessonModel } from '#view/screens/lesson/lesson-model.ts';
import { SectionQuestions } from '#view/screens/lesson/section-questions.tsx';
import { createDrillModel } from '#view/screens/practise/drill-model.ts';
import { createMixedModel } from '#view/screens/practise/mixed-model.ts';
import { mixedScreen } from '#view/screens/practise/mixed-screen.tsx';
import { loadNewQuestion } from '#view/screens/review/load-questions.ts';
import { loadQuestion } from '#device/services/study/load-question.ts';
import { validDrillFamily } from '#tests/authoring/fixture.ts';
import { approvesKeyInMemory } from '#tests/study/drills/key-in-memory.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { readReview } from '#tests/support/read-review.ts';
import { buildItemResponse } from '#tests/support/responses.ts';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';

const family = {
  ...validDrillFamily(),
  id: 'fix-the-retry',
  concept: 'bridge',
  cards: ['reply-is-lost', 'ferry-needs-two', 'water-is-between'],
} as const;
const seeds = Array.from({ length: 2000 }, (_, seed) => seed);
const isWithdrawn = (level: DrillLevel, seed: number): boolean =>
  approvesKeyInMemory(buildDrillFromHead(buildDrillMetadata(family, level, seed)));
const SEED = seeds.find((seed) => isWithdrawn(1, seed) && isWithdrawn(2, seed))!;
const isDrill = ({ id }: Pick<Item, 'id'>): boolean => id.startsWith(`${family.id}/`);

let services: FakeServices;
let bank: CheckBank;

beforeEach(async () => {
  const content = fixtureContent((fixture) => {
    fixture.drills.push(family);
    fixture.items = fixture.items.filter(({ kind }) => kind === 'single');
  });
  services = { ...fakeServices(content), newSeed: () => SEED };
  bank = (await content.check('9.1'))!;
  await appendTestEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
});

function expectSoundDrill(drill: Item | null | undefined): void {
  expect(drill?.id).toMatch(/^fix-the-retry\//);
  expect(approvesKeyInMemory(drill!), drill?.id).toBe(false);
}

test('a new check stores the id of another drill', () => {
  const { items } = startAttempt(bank, [], SEED, 0, buildDrillFromHead);
  expectSoundDrill(buildDrillFromHead(items.map((id) => findItemMetadata(id, bank)!).find(isDrill)!));
});

test('an open check and a missed question keep the drill that they stored', async () => {
  const { id } = buildDrillMetadata(family, 2, SEED);
  await appendTestEvents(services, { kind: 'checkStarted', attempt: 'open', module: '9.1', items: [id] });
  const model = createCheckModel(services, bank);
  await model.load('');
  model.resume();
  for (const drill of [model.state.value.open?.item, await loadQuestion(services.content, '9.1', id)]) {
    expect(drill?.id).toBe(id);
    expect(approvesKeyInMemory(drill!)).toBe(true);
  }
});

test('a miss in a check offers another drill', async () => {
  const missed = buildDrillFromHead(buildDrillMetadata(family, 2, 0));
  const open = { module: '9.1', items: [missed.id], answers: [], startedAt: 0, result: null };
  // The seed of the extra question comes from the attempt's id.
  const attempt = seeds
    .map(String)
    .find((id) =>
      approvesKeyInMemory(buildDrillFromHead(findFollowUpItem(missed, { ...open, attempt: id }, bank, new Set())!)),
    )!;
  await appendTestEvents(services, { kind: 'checkStarted', attempt, module: '9.1', items: open.items });
  const model = createCheckModel(services, bank);
  await model.load('');
  model.resume();
  model.change(responseToDraft(buildItemResponse(missed, false)));
  model.answer('sure');
  expectSoundDrill(model.variant());
});

test('the mixed quiz asks another drill, and offers another after a miss', async () => {
  const model = createMixedModel(services, (await services.content.track()).modules);
  await model.load();
  const question = model.state.value.questions?.find(({ item }) => isDrill(item));
  expectSoundDrill(question?.item);
  model.missed(question!, 0);
  expectSoundDrill(model.state.value.extra?.item);
});

test('the page of a family asks another drill, and resumes it after a reload', async () => {
  const model = createDrillModel(services, family, bank);
  await model.load();
  model.next();
  expectSoundDrill(model.state.value.open?.item);
  const reloaded = createDrillModel(services, family, bank);
  await reloaded.load();
  expect(reloaded.state.value.open).toEqual(model.state.value.open);
});

test('a review asks another drill', async () => {
  for (const card of family.cards) await appendGrade(services, card, 'good');
  services.advanceTime({ days: 4 });
  const [drill] = await loadNewQuestion(services, await readReview(services));
  expectSoundDrill(drill?.item);
});

test('a miss at the end of a deeper section offers another drill', async () => {
  const content = (await services.content.module('9.1'))!;
  const model = { ...createLessonModel(services, content, content.sections[0]!), items: bank.items.slice(0, 2) };
  const View = () => <SectionQuestions bank={{ ...bank, drills: [] }} model={model} />;
  await renderScreen({ ...mixedScreen, View }, {}, services);
  fireEvent.click(await screen.findByRole('radio', { name: /Engines astern now/ }));
  services.advanceTime({ ms: MIN_READING_MS });
  fireEvent.click(await screen.findByRole('button', { name: 'Submit' }));
  await screen.findByRole('button', { name: 'Try a similar question' });
  expectSoundDrill(model.state.value.questions?.drill);
});
