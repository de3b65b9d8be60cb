/**
 * Drills that approve of storing an idempotency key in memory have been withdrawn, so every screen that picks a seed
 * must skip them.
 */
import { fireEvent, screen } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { findFollowUpItem } from '#study/assessment/follow-up.ts';
import { startCheckAttempt } from '#tests/support/attempts.ts';
import { buildDrillMetadata, type DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { CheckBank } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { buildDrillFromMetadata } from '#study/drills/build-drill.ts';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { responseToDraft } from '#view/features/item/answer-draft.ts';
import { buildCheck, findItemMetadata } from '#study/assessment/assessment.ts';
import { createAttemptModel } from '#view/screens/attempt/attempt-model.ts';
import { createLessonModel } from '#view/screens/lesson/lesson-model.ts';
import { SectionQuestions } from '#view/screens/lesson/section-questions.tsx';
import { createDrillModel } from '#view/screens/practise/drill-model.ts';
import { loadMixedQuiz } from '#view/screens/attempt/quiz/load-assessment.ts';
import { mixedScreen } from '#view/screens/attempt/quiz/mixed-screen.tsx';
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
  approvesKeyInMemory(buildDrillFromMetadata(buildDrillMetadata(family, level, seed)));
/** A seed whose drill is withdrawn at both levels 1 and 2. */
const WITHDRAWN_SEED = seeds.find((seed) => isWithdrawn(1, seed) && isWithdrawn(2, seed))!;
const isDrill = ({ id }: Pick<Item, 'id'>): boolean => id.startsWith(`${family.id}/`);

let services: FakeServices;
let bank: CheckBank;

beforeEach(async () => {
  const content = fixtureContent((fixture) => {
    fixture.drills.push(family);
    fixture.items = fixture.items.filter(({ kind }) => kind === 'single');
  });
  // Every screen gets the withdrawn seed, so it has to find another one itself.
  services = { ...fakeServices(content), newSeed: () => WITHDRAWN_SEED };
  bank = (await content.check('9.1'))!;
  await appendTestEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
});

/** Checks that this is a drill from the test's family, and that it hasn't been withdrawn. */
function expectNonWithdrawnDrill(drill: Item | null | undefined): void {
  expect(drill?.id).toMatch(/^fix-the-retry\//);
  expect(approvesKeyInMemory(drill!), drill?.id).toBe(false);
}

test('a new check stores the ID of a different drill', () => {
  const { items } = startCheckAttempt(bank, WITHDRAWN_SEED, { createDrill: buildDrillFromMetadata });
  expectNonWithdrawnDrill(
    buildDrillFromMetadata(items.map((id) => findItemMetadata(id, { banks: [bank] })!).find(isDrill)!),
  );
});

test('an open check and a missed question keep the drill that they stored', async () => {
  const { id } = buildDrillMetadata(family, 2, WITHDRAWN_SEED);
  await appendTestEvents(services, { kind: 'checkStarted', attempt: 'open', module: '9.1', items: [id] });
  const model = createAttemptModel(services, buildCheck(bank));
  await model.load('');
  model.resume();
  for (const drill of [model.state.value.open?.item, await loadQuestion(services.content, '9.1', id)]) {
    expect(drill?.id).toBe(id);
    expect(approvesKeyInMemory(drill as Item)).toBe(true);
  }
});

test('a miss in an attempt offers a different drill', async () => {
  const missedDrill = buildDrillFromMetadata(buildDrillMetadata(family, 2, 0));
  const openAttempt = { module: '9.1', items: [missedDrill.id], answers: [], startedAt: 0, result: null };
  // The follow-up question's seed comes from the attempt's ID, so find an ID that leads to a withdrawn drill.
  const attempt = seeds
    .map(String)
    .find((id) =>
      approvesKeyInMemory(
        buildDrillFromMetadata(
          findFollowUpItem(missedDrill, { ...openAttempt, attempt: id }, buildCheck(bank), new Set(), new Set())!,
        ),
      ),
    )!;
  await appendTestEvents(services, { kind: 'checkStarted', attempt, module: '9.1', items: openAttempt.items });
  const model = createAttemptModel(services, buildCheck(bank));
  await model.load('');
  model.resume();
  model.updateDraft(responseToDraft(buildItemResponse(missedDrill, false)));
  model.answer('sure');
  expectNonWithdrawnDrill(model.findOfferedVariant());
});

test('the mixed quiz asks a different drill', async () => {
  const model = createAttemptModel(services, await loadMixedQuiz(services, (await services.content.track()).modules));
  await model.load('');
  model.begin();
  expectNonWithdrawnDrill(model.state.value.attempt?.items.map((id) => model.findItem(id)!).find(isDrill));
});

test('a drill family’s page asks a different drill, and resumes it after a reload', async () => {
  const model = createDrillModel(services, family, bank);
  await model.load();
  model.next();
  expectNonWithdrawnDrill(model.state.value.open?.item);
  const reloadedModel = createDrillModel(services, family, bank);
  await reloadedModel.load();
  expect(reloadedModel.state.value.open).toEqual(model.state.value.open);
});

test('a review asks a different drill', async () => {
  for (const card of family.cards) await appendGrade(services, card, 'good');
  services.advanceTime({ days: 7 });
  const [drill] = await loadNewQuestion(services, await readReview(services));
  expectNonWithdrawnDrill(drill?.item);
});

test('a miss at the end of a deeper section offers a different drill', async () => {
  const content = (await services.content.module('9.1'))!;
  const model = { ...createLessonModel(services, content, content.sections[0]!), quizItems: bank.items.slice(0, 2) };
  const View = () => <SectionQuestions bank={{ ...bank, drills: [] }} model={model} />;
  await renderScreen({ ...mixedScreen, View }, {}, services);
  fireEvent.click(await screen.findByRole('radio', { name: /Engines astern now/ }));
  services.advanceTime({ ms: MIN_READING_MS });
  fireEvent.click(await screen.findByRole('button', { name: 'Submit' }));
  await screen.findByRole('button', { name: 'Try a similar question' });
  expectNonWithdrawnDrill(model.state.value.questions?.drill);
});
