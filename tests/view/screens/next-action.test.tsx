/** Whatever the learner has done, all the screens must agree on their progress and on what comes next. */
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { getReviewQueue } from '#study/planner/review.ts';
import { readToday } from '#device/services/study/read-day.ts';
import { describeTask } from '#view/features/day/task-labels.ts';
import type { RouteParams, Screen } from '#view/features/page/screen.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { checkScreen } from '#view/screens/attempt/check/check-screen.tsx';
import { learnScreen } from '#view/screens/learn/learn-screen.tsx';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { moduleScreen } from '#view/screens/module/module-screen.tsx';
import { createReviewModel, type ReviewModel } from '#view/screens/review/review-model.ts';
import { isBusy } from '#view/screens/review/review-state.ts';
import { ReviewEnd } from '#view/screens/review/review-end.tsx';
import { courseEndScreen } from '#view/screens/progress/course-record-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import buttonStyles from '#view/ui/controls/button.module.css';
import { getCourseStepPath } from '#study/progress/course/next-step.ts';
import { todayScreen } from '#view/screens/today/today-screen.tsx';
import { createLessonModel } from '#view/screens/lesson/lesson-model.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { getDayBudget } from '#study/planner/day-budget.ts';
import { findOpenReviewTask } from '#study/planner/day-plan.ts';

const content = createPinnedContent();
const { modules } = await content.track();
const sectionRefs = modules.flatMap(({ id, sections }) =>
  sections.map((section) => ({ module: id, section: section.id })),
);
type SectionRef = (typeof sectionRefs)[number];
let services: FakeServices;

const readDayOverview = async (): Promise<DayOverview> =>
  (await unwrapValue(readToday(services, await services.content.track()))).getDayOverview(services.clock.now())!;
const queryMainButton = (): Element | null => document.querySelector(`[data-foot] .${buttonStyles.go}`);
const getMainPath = (): string | null | undefined => queryMainButton()?.getAttribute('href');
/** Returns the path of the link before the main button, which lets the learner carry on beyond the day's plan. */
const getAheadPath = () => queryMainButton()?.previousElementSibling?.getAttribute('href');
const getPageText = (): string => document.body.textContent;
/** Like `waitFor`, but polls more often and leaves the DOM out of its error message. */
const waitUntil = (assertion: () => void): Promise<void> =>
  waitFor(assertion, { interval: 5, onTimeout: (error) => error });

async function showScreen<Data>(screenToShow: Screen<Data>, params: RouteParams = {}, fragment = ''): Promise<void> {
  cleanup();
  history.replaceState(null, '', `/${fragment}`);
  await renderScreen(screenToShow, params, services);
}

/** Finishes a section and shows its wrap-up. */
async function finishSection(sectionRef: SectionRef): Promise<void> {
  cleanup();
  history.replaceState(null, '', '/');
  const data = (await lessonScreen.load(sectionRef, content))!;
  const model = createLessonModel(services, data.content, data.section);
  await model.load('');
  model.finish();
  await model.retry();
  await showScreen(lessonScreen, sectionRef, '#summary');
  await waitUntil(() => expect(getMainPath()).toBeTruthy());
}

async function logAMinuteLater(...events: readonly EventBody[]): Promise<void> {
  services.advanceTime({ ms: 60_000 });
  await appendTestEvents(services, ...events);
}

const chooseMinutes = (value: number): Promise<void> =>
  logAMinuteLater({ kind: 'settingChanged', name: 'minutesPerDay', value });

/** Logs a check attempt and returns its ID. Without `correctCount` (out of 10), the attempt stays open. */
async function takeCheck(module: string, correctCount?: number): Promise<string> {
  const attempt = `attempt-${services.newSeed()}`;
  await logAMinuteLater({ kind: 'checkStarted', attempt, module, items: ['one', 'two'] });
  const answer = { item: 'one', objective: 'one', card: 'one', major: 1, isRight: true, score: 1, outcome: null };
  await logAMinuteLater({
    kind: 'checkAnswered',
    attempt,
    module,
    ...answer,
    response: { kind: 'single', chosen: 'a' },
    confidence: 'sure',
  });
  if (correctCount !== undefined) {
    await logAMinuteLater({
      kind: 'checkFinished',
      attempt,
      module,
      right: correctCount,
      of: 10,
      passed: correctCount >= 8,
    });
  }
  return attempt;
}

const skipModule = (module: string): Promise<void> =>
  logAMinuteLater(
    ...sectionRefs
      .filter((sectionRef) => sectionRef.module === module)
      .map((sectionRef): EventBody => ({ kind: 'sectionMarked', ...sectionRef, isKnown: true })),
  );

const cardActions = ['good', 'again', 'bury', 'suspend', 'undo', 'reloadOwnCards'] as const;
type CardAction = (typeof cardActions)[number];

/**
 * Runs a review to its end, applying one of `actions` per turn and then grading the remaining cards `good`.
 * `reloadOwnCards` is what the app calls after the learner edits a card.
 */
async function runReview(actions: readonly CardAction[], maxCards?: number, answerMs = 5000): Promise<ReviewModel> {
  const model = createReviewModel(services);
  await model.load(maxCards);
  for (let turn = 0; model.openCard.value; turn++) {
    await model.retry();
    const action = actions[turn] ?? 'good';
    model.skipQuestion();
    model.revealAnswer();
    services.advanceTime({ ms: answerMs });
    await (action === 'good' || action === 'again' ? model.grade(action) : model[action]());
  }
  await waitUntil(() => expect(isBusy(model.state.value)).toBe(false));
  // The summary only appears after the day's prompt.
  const { collection } = model.state.value.review!;
  const [prompt] = findOpenReviewTask(collection)?.cards === 0 ? getDayBudget(collection).prompts : [];
  if (prompt) await model.saveStep({ kind: 'cardBuried', card: prompt.id, until: collection.today + 1 });
  return model;
}

const anySection = fc.constantFrom(...sectionRefs);
/**
 * Generates one day of a learner's history: the wait since the previous day, some course `work` on the section `place`
 * or its module, and then a review with these `actions`, limited to `mostCards` cards.
 */
const anyDay = fc.record({
  // Repeated values are more likely. A negative value means that the clock was put back.
  daysLater: fc.constantFrom(1, 1, 1, 1, 0, 4, 20, -1 / 24, -30),
  work: fc.constantFrom('none', 'none', 'read', 'begin', 'skip', 'pass', 'fail', 'leave'),
  place: anySection,
  actions: fc.array(fc.constantFrom(...cardActions), { maxLength: 5 }),
  mostCards: fc.constantFrom(undefined, undefined, 5),
});
const anyHistory = fc.array(anyDay, { minLength: 6, maxLength: 10 });

/** Logs the named work on a section or its module. 'leave' leaves a check unfinished, and 'none' logs nothing. */
function doWork(work: string, sectionRef: SectionRef): Promise<unknown> | undefined {
  const { module } = sectionRef;
  const tasksByName: Record<string, () => Promise<unknown>> = {
    read: () => logAMinuteLater({ kind: 'sectionRead', ...sectionRef }),
    begin: () => logAMinuteLater({ kind: 'sectionReached', ...sectionRef, screen: 1 }),
    skip: () => skipModule(module),
    pass: () => takeCheck(module, 9),
    fail: () => takeCheck(module, 6),
    leave: () => takeCheck(module),
  };
  return tasksByName[work]?.();
}

/** Checks the end of a review against Today's plan. Returns the kind of the first open task, or `done`. */
async function expectReviewToAgree(model: ReviewModel): Promise<string> {
  const View = () => <ReviewEnd model={model} review={model.state.value.review!} modules={modules} />;
  await showScreen({ load: async () => null, title: () => 'Review', View });
  const day = await readDayOverview();
  const [task] = day.plan.open;
  expect(getPageText().includes('Done for today')).toBe(day.isDone);
  if (getReviewQueue(day.collection!).entries.length + day.remainingCounts.due + day.remainingCounts.toRetry > 0) {
    expect(getPageText()).not.toMatch(/cards are done|Nothing is due/);
  }
  if (day.remainingCounts.due > 0) expect(getPageText()).toContain(`${day.remainingCounts.due} more card`);
  if (task?.kind === 'review') expect(queryMainButton()?.textContent).toContain(describeTask(task, day.rows).label);
  else expect(getMainPath()).toBe(task ? describeTask(task, day.rows).path : '/');
  return task?.kind ?? 'done';
}

/**
 * Finishes a section and checks its wrap-up against Today's plan. Returns 'first', or 'again' if the section was
 * already known.
 */
async function expectWrapUpToAgree(sectionRef: SectionRef): Promise<string> {
  const isReread = (await readDayOverview()).rows.known.has(sectionRef.section);
  await finishSection(sectionRef);
  const { plan, rows, isDone, remainingCounts } = await readDayOverview();
  for (const module of rows.passed) expect(getMainPath()).not.toContain(`/check/${module}/`);
  const nextSection = sectionRefs[sectionRefs.indexOf(sectionRef) + 1];
  const isAheadOfPlan = !isReread && plan.open.find(({ kind }) => kind !== 'review')?.kind !== 'course';
  const rereadingPath = isDone ? getAheadPath() : getMainPath();
  if (isDone) expect(getMainPath()).toBe('/');
  // A new section leads to the plan's next step. Unless it's a lesson's turn, that step is the secondary link, and the
  // main button is Today's. A reread leads to the next section, or to the check at the end of a module that hasn't
  // been passed.
  if (isAheadOfPlan) {
    expect(getMainPath()).toBe(isDone ? '/' : describeTask(plan.open[0]!, rows).path);
    expect(getAheadPath()).toContain(getCourseStepPath(plan.step!));
  } else if (!isReread) expect(getMainPath()).toContain(getCourseStepPath(plan.step!));
  else if (nextSection?.module !== sectionRef.module && !rows.passed.has(sectionRef.module)) {
    expect(rereadingPath).toContain(`/check/${sectionRef.module}/`);
  } else if (nextSection) expect(rereadingPath).toBe(`/learn/${nextSection.module}/${nextSection.section}/`);
  const doneLabel = remainingCounts.due + remainingCounts.toRetry > 0 ? 'Done for now' : 'Done for today';
  screen.getByRole('link', { name: isDone ? doneLabel : 'Stop here' });
  return isReread ? 'again' : 'first';
}

/**
 * Checks that Today, Learn, the module page and Progress all link to the plan's next section or check, if there is one.
 * Today only has to while it's a task, because its one suggestion may be something else.
 */
async function expectCourseToAgree(): Promise<void> {
  const { plan, rows } = await readDayOverview();
  if (!plan.step || rows.isCoursePassed) return;
  const path = getCourseStepPath(plan.step);
  if (plan.open.some(({ kind }) => kind === 'course')) {
    await showScreen(todayScreen);
    await waitUntil(() => expect(document.querySelector(`section li [href^="${path}"]`)).not.toBeNull());
  }
  await showScreen(learnScreen);
  await waitUntil(() => expect(document.querySelector('[data-next]')?.getAttribute('href')).toBe(path));
  await showScreen(moduleScreen, { module: plan.step.module.id });
  await waitUntil(() => expect(getMainPath()).toBe(path));
}

test('after any history, the wrap-ups, Learn and the module page lead to the same place as Today', async () => {
  const casesSeen = new Set<string>();
  await fc.assert(
    fc.property(anyHistory, anySection, fc.constantFrom(5, 10, 20), async (days, lastSection, minutes) => {
      services = fakeServices(content);
      await chooseMinutes(minutes);
      await logAMinuteLater({ kind: 'sectionRead', ...sectionRefs[0]! });
      for (const { daysLater, work, place, actions, mostCards } of days) {
        cleanup();
        services.advanceTime({ days: daysLater });
        await doWork(work, place);
        casesSeen.add(await expectReviewToAgree(await runReview(actions, mostCards)));
      }
      await expectCourseToAgree();
      casesSeen.add(await expectWrapUpToAgree(lastSection));
    }),
    { seed: 1, numRuns: chooseSweepSize(12, 40), endOnFailure: true },
  );
  // Make sure that the random histories reached every kind of ending.
  expect([...casesSeen]).toEqual(expect.arrayContaining(['done', 'course', 'practice', 'review', 'first', 'again']));
});

test('an open check in a half-read module comes next on every screen, until the learner reads on', async () => {
  services = fakeServices(content);
  await logAMinuteLater({ kind: 'sectionRead', ...sectionRefs[0]! });
  await takeCheck('5.1');
  await showScreen(moduleScreen, { module: '5.1' });
  await waitUntil(() => expect(getMainPath()).toBe('/check/5.1/'));
  await logAMinuteLater({ kind: 'sectionReached', ...sectionRefs.at(-1)!, screen: 0 });
  await expectCourseToAgree();
  await expectWrapUpToAgree(sectionRefs[1]!);
  await expectCourseToAgree();
  expect((await readDayOverview()).plan.step?.kind).toBe('section');
});

test('passing a check and finishing its module’s last section both lead to the next module, and the sections count as done', async () => {
  services = fakeServices(content);
  await chooseMinutes(5);
  const moduleSections = sectionRefs.filter(({ module }) => module === '5.2');
  const path = `/learn/5.3/${modules[2]!.sections[0]!.id}/`;
  await showScreen(checkScreen, { module: '5.2' }, `#${await takeCheck('5.2', 10)}`);
  await waitUntil(() => expect([getAheadPath(), getMainPath()]).toEqual([path, '/']));
  await finishSection(moduleSections.at(-1)!);
  expect([getAheadPath(), getMainPath()]).toEqual([path, '/']);
  const { known } = (await readDayOverview()).rows;
  expect(moduleSections.filter(({ section }) => !known.has(section))).toEqual([]);
});

test('the day’s section leads to the review if it’s still open, and otherwise ends the day', async () => {
  services = fakeServices(content);
  await chooseMinutes(8);
  await finishSection(sectionRefs[0]!);
  expect([getAheadPath(), queryMainButton()?.textContent]).toEqual([
    `/learn/5.1/${sectionRefs[1]!.section}/`,
    'Done for today',
  ]);
  services.advanceTime({ days: 1 });
  await finishSection(sectionRefs[1]!);
  expect([getAheadPath(), getMainPath()]).toEqual([`/learn/5.1/${sectionRefs[2]!.section}/`, '/review/']);
});

test('when it’s practice’s turn, a wrap-up leads to an open review first, as Today does', async () => {
  services = fakeServices(content);
  await chooseMinutes(45);
  await takeCheck('5.1', 9);
  services.advanceTime({ days: 1 });
  await expectWrapUpToAgree(sectionRefs.find(({ module }) => module === '5.2')!);
  expect((await readDayOverview()).plan.open.map(({ kind }) => kind)).toEqual(['review', 'practice', 'course']);
});

test('only the first section’s wrap-up asks for the minutes, even if the learner doesn’t answer', async () => {
  services = fakeServices(content);
  await finishSection(sectionRefs[0]!);
  expect(getMainPath()).toBe('/minutes/');
  await showScreen(lessonScreen, sectionRefs[1]!);
  fireEvent.click(await screen.findByRole('button', { name: 'Skip section' }));
  await waitUntil(() => expect(getMainPath()).toBe(`/learn/5.1/${sectionRefs[2]!.section}/`));
  await expectWrapUpToAgree(sectionRefs[2]!);
});

test('after the course, a module can be read again in order, without reopening the day', async () => {
  services = fakeServices(content);
  for (const { id } of modules) await takeCheck(id, 9);
  await finishSection(sectionRefs[2]!);
  expect([getAheadPath(), getMainPath()]).toEqual([`/learn/5.1/${sectionRefs[3]!.section}/`, '/']);
});

const limitNewCards = () => appendTestEvents(services, { kind: 'settingChanged', name: 'newCardsPerDay', value: 10 });

test('the end of a review and Today both ask for the remaining cards from yesterday’s passed check', async () => {
  services = fakeServices(content);
  await limitNewCards();
  await takeCheck('5.1', 9);
  services.advanceTime({ days: 1 });
  await expectReviewToAgree(await runReview([], 4));
  expect(getPageText()).toContain('Today’s review has 6 cards left.');
  await showScreen(todayScreen);
  await screen.findByRole('link', { name: 'Review 6 cards' });
});

test('the end of a review and Today both treat the new cards from today’s passed check as optional', async () => {
  services = fakeServices(content);
  await limitNewCards();
  await takeCheck('5.1', 10);
  await expectReviewToAgree(await runReview([], 4));
  expect(getPageText()).toContain('6 new cards are ready');
  await showScreen(todayScreen);
  expect((await screen.findByRole('link', { name: 'Study more' })).getAttribute('href')).toBe('/review/');
});

test('a review that runs out of time says that a missed card is left, and can continue with it', async () => {
  services = fakeServices(content);
  // The section leaves one minute for the review.
  await chooseMinutes(modules[0]!.sections[0]!.minutes + 1);
  await logAMinuteLater({ kind: 'sectionRead', ...sectionRefs[0]! });
  const model = await runReview(['again', 'again'], undefined, 60_000);
  await expectReviewToAgree(model);
  expect(getPageText()).toContain('1 missed card is left.');
  await showScreen(todayScreen);
  expect((await screen.findByRole('link', { name: 'Study more' })).getAttribute('href')).toBe('/review/#retry');
  for (const load of [model.loadRetries, model.loadMore]) {
    await load();
    expect(model.state.value.session.waiting).toHaveLength(1);
  }
});

test('an attempt without any answers isn’t listed anywhere', async () => {
  services = fakeServices(content);
  await takeCheck('5.1', 6);
  await logAMinuteLater({ kind: 'checkStarted', attempt: 'look', module: '5.1', items: ['one'] });
  await showScreen(courseEndScreen);
  await screen.findByText('1 attempt');
  await showScreen(checkScreen, { module: '5.1' });
  await screen.findByRole('button', { name: 'New attempt' });
  expect(getPageText()).not.toContain('answered');
});

test('skipped sections are described as done, not as read', async () => {
  services = fakeServices(content);
  await skipModule('5.1');
  await showScreen(moduleScreen, { module: '5.1' });
  await screen.findByText(/^Every section is done/);
  screen.getByText('done · ready for the check');
});

test('after the last check, the record offers the closing section, which ends with the table of questions', async () => {
  services = fakeServices(content);
  const closing = { module: '5.3', section: modules[2]!.deeper.find(({ isClosing }) => isClosing)!.id };
  for (const { id } of modules) await takeCheck(id, 9);
  await showScreen(courseEndScreen);
  await waitUntil(() => expect(document.querySelector(`a[href="/learn/5.3/${closing.section}/"]`)).not.toBeNull());
  await showScreen(lessonScreen, closing);
  await screen.findByRole('link', { name: /^A question to ask.*What if this call fails\?/ });
  await finishSection(closing);
  expect(screen.getAllByRole('rowheader', { name: /\?$/ })).toHaveLength(6);
});

test('the course record doesn’t lead to anything optional if the closing section was read before the last check', async () => {
  services = fakeServices(content);
  await logAMinuteLater({
    kind: 'sectionRead',
    module: '5.3',
    section: modules[2]!.deeper.find(({ isClosing }) => isClosing)!.id,
  });
  for (const { id } of modules) await takeCheck(id, 9);
  await showScreen(courseEndScreen);
  await waitUntil(() => expect(getMainPath()).toBe('/'));
});

test.each([undefined, 6])(
  'an attempt made while the clock was a year ahead (score %s) doesn’t end a later attempt',
  async (correctCount) => {
    services = fakeServices(content);
    services.advanceTime({ days: 365 });
    await takeCheck('5.1', correctCount);
    services.advanceTime({ days: -365 });
    await takeCheck('5.1');
    await showScreen(checkScreen, { module: '5.1' });
    await screen.findByText('Check in progress: 1 of 2 answered.');
  },
);

test('a learner whose answers can’t be saved can still read on', async () => {
  services = fakeServices(content);
  services.breakStorage({ kind: 'blocked' });
  await showScreen(lessonScreen, sectionRefs[1]!);
  await screen.findByRole('button', { name: 'Try again' });
  fireEvent.click(await screen.findByRole('button', { name: 'Skip section' }));
  await waitUntil(() => expect(getMainPath()).toBe(`/learn/5.1/${sectionRefs[2]!.section}/`));
});
