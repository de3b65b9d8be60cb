/** A case, alone or at the end of the exam, through the model that its screens use. */
import { beforeEach, describe, expect, test } from 'vitest';
import { failed } from '#base/result.ts';
import type { Assessment } from '#study/assessment/assessment.ts';
import { isWaitingToReturn } from '#study/assessment/cases/case-record.ts';
import { buildCasePractice } from '#study/progress/course/build-quizzes.ts';
import type { Services } from '#device/services/services.ts';
import { createAttemptModel, type AttemptModel } from '#view/screens/attempt/attempt-model.ts';
import { answerOpenItem, settle, takeAttempt } from '#tests/support/attempt-taker.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { loadAssessments } from '#tests/support/load-assessments.ts';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const content = createPinnedContent();
const { exam } = await loadAssessments(content);
const bank = exam.caseBank!;
const practice = buildCasePractice(bank);
const QUESTION_COUNT = 20;
const allQuestionsRight = Array.from({ length: QUESTION_COUNT }, () => true);
let services: FakeServices;

beforeEach(() => {
  services = fakeServices(content);
});

async function openTab(device: Services, assessment: Assessment, fragment = ''): Promise<AttemptModel> {
  const model = createAttemptModel(device, assessment);
  await model.load(fragment);
  return model;
}

/** Continues or starts an attempt in a tab of its own, and gives these answers. */
async function answer(device: Services, assessment: Assessment, marks: readonly boolean[]): Promise<AttemptModel> {
  const model = await openTab(device, assessment);
  model.resumeOrBegin();
  for (const isRight of marks) await answerOpenItem(model, isRight);
  await settle(model);
  return model;
}

function createLaptop(): Services {
  let tokenCount = 0;
  return { ...services, progress: createMemoryStore(() => `laptop${++tokenCount}`) };
}

const copyLog = async (from: Services, to: Services) =>
  unwrapValue(to.progress.merge(await unwrapValue(from.progress.events())));
const readRecords = async () => (await unwrapValue(services.progress.row('practice', 'all')))?.cases ?? [];
const readEventKinds = async () => (await unwrapValue(services.progress.events())).map(({ kind }) => kind);
const getOpenId = (model: AttemptModel) => model.state.value.open!.item.id;
const withCases = (assessment: Assessment, isKept: (id: string) => boolean): Assessment => ({
  ...assessment,
  caseBank: { ...bank, cases: bank.cases.filter(({ id }) => isKept(id)) },
});

/** Makes every write fail, and returns a function that frees the disk again. */
function fillDisk(): () => void {
  const { progress } = services;
  services = { ...services, progress: { ...progress, append: async () => failed({ kind: 'quota' }) } };
  return () => void (services = { ...services, progress });
}

describe('a case on its own', () => {
  test('a miss offers no follow-up, and its link reopens the verdict', async () => {
    const model = await answer(services, practice, [false]);
    expect(model.findOfferedVariant()).toBeNull();
    expect(await readEventKinds()).toEqual(['caseStarted', 'caseAnswered']);
    const reopened = await openTab(services, practice, getOpenId(model));
    const { item, draft } = model.state.value.open!;
    expect(reopened.state.value.open).toMatchObject({ item, draft, given: { isRight: false } });
  });

  test('an open case that has left the course makes way for another', async () => {
    const removedId = getOpenId(await answer(services, practice, []));
    const updated = withCases(practice, (id) => id !== removedId);
    const id = getOpenId(await answer(services, updated, [true]));
    expect(await readRecords()).toMatchObject([{ latest: { case: id } }]);
  });

  test('a tab that has missed its case’s answer can’t answer it again', async () => {
    const staleTab = await answer(services, practice, []);
    await answer(services, practice, [false]);
    await answerOpenItem(staleTab, true);
    await expect.poll(() => staleTab.state.value.interruption).toBe('continued');
    expect(staleTab.state.value.attempt?.result?.right).toBe(0);
    expect(await readEventKinds()).toEqual(['caseStarted', 'caseAnswered']);
  });

  test.each([
    ['question', []],
    ['verdict', [true]],
  ])('its %s stays on screen when another device’s attempt at it arrives', async (_, marks) => {
    const model = await answer(services, practice, marks);
    const { open } = model.state.value;
    const stopWatching = model.watch();
    const laptop = createLaptop();
    services.advanceTime({ ms: 60_000 });
    await answer(
      laptop,
      withCases(practice, (id) => id === open!.item.id),
      marks,
    );
    await copyLog(laptop, services);
    await settle(model);
    expect(model.state.value.open).toEqual(open);

    await services.progress.deleteEverything();
    await expect.poll(() => model.state.value.open).toBeNull();
    stopWatching();
  });

  test('on a full disk, a reopened case keeps its verdict, and the answer is saved once there’s room', async () => {
    const freeDisk = fillDisk();
    const id = getOpenId(await answer(services, practice, []));
    expect(getOpenId(await answer(services, practice, [false]))).toBe(id);
    expect((await openTab(services, practice, id)).state.value).toMatchObject({
      open: { given: { isRight: false } },
      error: { kind: 'quota' },
    });
    freeDisk();
    await openTab(services, practice);
    expect(await readEventKinds()).toEqual(['caseStarted', 'caseAnswered']);
  });
});

describe('the exam’s cases', () => {
  test.each([true, false])('come last, and aren’t part of the score (right: %s)', async (isRight) => {
    const attempt = await takeAttempt(services, exam, ({ kind }) => (kind === 'case') === isRight);
    expect(attempt.items.slice(QUESTION_COUNT)).toEqual(attempt.cases);
    expect(attempt.result).toMatchObject({ right: isRight ? 0 : QUESTION_COUNT, of: QUESTION_COUNT });
    expect(await readRecords()).toMatchObject(
      attempt.cases!.map((id) => ({ first: { isRight }, latest: { case: id } })),
    );
  });

  test('have no result or verdict until the exam is finished, and count as of that day', async () => {
    const [heldId] = (await answer(services, exam, [...allQuestionsRight, false])).state.value.attempt!.cases!;
    expect(await readRecords()).toEqual([]);
    expect((await openTab(services, practice, heldId)).state.value.open).toBeNull();
    services.advanceTime({ days: 3 });
    const { day } = (await answer(services, exam, [true])).state.value.attempt!;
    expect((await readRecords()).map(({ first }) => first)).toEqual([
      { isRight: false, day },
      { isRight: true, day },
    ]);
    expect((await openTab(services, practice, heldId)).state.value.open?.given?.isRight).toBe(false);
  });

  test('never count if the exam is left for a new one', async () => {
    await answer(services, exam, [...allQuestionsRight, false]);
    const { cases } = await takeAttempt(services, exam, () => true);
    expect((await readRecords()).map(({ latest }) => latest.case)).toEqual(cases);
  });

  test('can’t be answered again, or finish the exam twice, in a tab that has missed its end', async () => {
    const staleTab = await answer(services, exam, [...allQuestionsRight, true]);
    await answer(services, exam, [false]);
    const kinds = await readEventKinds();
    await answerOpenItem(staleTab, true);
    await expect.poll(() => staleTab.state.value.attempt?.answers.at(-1)?.isRight).toBe(false);
    expect(await readEventKinds()).toEqual(kinds);
  });

  test('still come back if two devices miss them and finish the exam on different days', async () => {
    await answer(services, exam, allQuestionsRight);
    const laptop = createLaptop();
    await copyLog(services, laptop);
    await answer(services, exam, [false, false]);
    services.advanceTime({ days: 1 });
    await answer(laptop, exam, [false, false]);
    await copyLog(laptop, services);
    expect((await readRecords()).map(isWaitingToReturn)).toEqual([true, true]);
  });

  test.each([1, 2])('aren’t replaced if %d of them leave the course, and the exam can be finished', async (count) => {
    const cases = (await answer(services, exam, allQuestionsRight)).state.value.attempt!.cases!;
    const updated = withCases(exam, (id) => !cases.slice(0, count).includes(id));
    const marks = cases.slice(count).map(() => true);
    const { answers, result } = (await answer(services, updated, marks)).state.value.attempt!;
    expect(answers.slice(QUESTION_COUNT).map(({ item }) => item)).toEqual(cases.slice(count));
    expect(result).toMatchObject({ right: QUESTION_COUNT, of: QUESTION_COUNT });
  });

  test('aren’t added to an exam that was started without them', async () => {
    await answer(services, { ...exam, caseBank: undefined }, allQuestionsRight.slice(1));
    const { items, result } = (await answer(services, exam, [true])).state.value.attempt!;
    expect([items.length, result?.right]).toEqual([QUESTION_COUNT, QUESTION_COUNT]);
  });

  test('can be answered across a reload on a full disk, and are saved once there’s room', async () => {
    await answer(services, exam, allQuestionsRight);
    const freeDisk = fillDisk();
    await answer(services, exam, [false]);
    expect((await answer(services, exam, [true])).state.value.attempt?.result?.right).toBe(QUESTION_COUNT);
    freeDisk();
    await openTab(services, exam);
    expect((await readRecords()).map(({ first }) => first.isRight)).toEqual([false, true]);
  });
});
