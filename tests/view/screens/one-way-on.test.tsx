// @vitest-environment happy-dom
/** The screens agree on where the learner stands and on what comes next, whatever the learner has done. */
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { getReviewQueue } from '#study/planner/review.ts';
import { readToday } from '#device/services/study/read-day.ts';
import { describeTask } from '#view/features/day/task-labels.ts';
import type { RouteParams, Screen } from '#view/features/page/screen.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { checkScreen } from '#view/screens/check/check-screen.tsx';
import { learnScreen } from '#view/screens/learn/learn-screen.tsx';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { moduleScreen } from '#view/screens/module/module-screen.tsx';
import { createReviewModel, type ReviewModel } from '#view/screens/review/review-model.ts';
import { ReviewEnd } from '#view/screens/review/review-end.tsx';
import { courseEndScreen } from '#view/screens/progress/course-record-screen.tsx';
import { progressScreen } from '#view/screens/progress/progress-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import buttonStyles from '#view/ui/controls/button.module.css';
import { getCourseStepPath } from '#study/progress/course/next-step.ts';
import { todayScreen } from '#view/screens/today/today-screen.tsx';
import { createLessonModel } from '#view/screens/lesson/lesson-model.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';

const content = createPinnedContent();
const { modules } = await content.track();
const places = modules.flatMap(({ id, sections }) => sections.map((section) => ({ module: id, section: section.id })));
type Place = (typeof places)[number];
let services: FakeServices;

const dayNow = async (): Promise<DayOverview> =>
  (await unwrapValue(readToday(services, modules))).dayAt(services.clock.now())!;
const mainButton = (): Element | null => document.querySelector(`[data-foot] .${buttonStyles.go}`);
const mainPath = (): string | null | undefined => mainButton()?.getAttribute('href');
const aheadPath = () => mainButton()?.previousElementSibling?.getAttribute('href');
const text = (): string => document.body.textContent;
const holds = (check: () => void): Promise<void> => waitFor(check, { interval: 5, onTimeout: (error) => error });

async function show<Data>(shown: Screen<Data>, params: RouteParams = {}, fragment = ''): Promise<void> {
  cleanup();
  history.replaceState(null, '', `/${fragment}`);
  await renderScreen(shown, params, services);
}

async function finish(place: Place): Promise<void> {
  cleanup();
  history.replaceState(null, '', '/');
  const data = (await lessonScreen.load(place, content))!;
  const model = createLessonModel(services, data.content, data.section);
  await model.load('');
  model.finish();
  await model.retry();
  await show(lessonScreen, place, '#summary');
  await holds(() => expect(mainPath()).toBeTruthy());
}

async function log(...events: readonly EventBody[]): Promise<void> {
  services.advanceTime({ ms: 60_000 });
  await appendTestEvents(services, ...events);
}

/** Without a score, the attempt stays open. */
async function takeCheck(module: string, right?: number): Promise<string> {
  const attempt = `attempt-${services.newSeed()}`;
  await log({ kind: 'checkStarted', attempt, module, items: ['one', 'two'] });
  const answer = { item: 'one', objective: 'one', card: 'one', major: 1, isRight: true, score: 1, outcome: null };
  await log({
    kind: 'checkAnswered',
    attempt,
    module,
    ...answer,
    response: { kind: 'single', chosen: 'a' },
    confidence: 'sure',
  });
  if (right !== undefined) await log({ kind: 'checkFinished', attempt, module, right, of: 10, passed: right >= 8 });
  return attempt;
}

const skip = (module: string): Promise<void> =>
  log(
    ...places
      .filter((each) => each.module === module)
      .map((each): EventBody => ({ kind: 'sectionMarked', ...each, isKnown: true })),
  );

const cardActions = ['good', 'again', 'bury', 'suspend', 'undo', 'refresh'] as const;
type CardAction = (typeof cardActions)[number];

/** Does these things to the first cards, and knows the rest. An edit ends with `refresh`. */
async function review(actions: readonly CardAction[], mostCards?: number): Promise<ReviewModel> {
  const model = createReviewModel(services);
  await model.load(mostCards);
  for (let turn = 0; model.card.value; turn++) {
    await model.retry();
    const action = actions[turn] ?? 'good';
    model.skipQuestion();
    model.show();
    services.advanceTime({ ms: 5000 });
    await (action === 'good' || action === 'again' ? model.grade(action) : model[action]());
  }
  await holds(() => expect(model.state.value.isWriting).toBe(false));
  return model;
}

const anyPlace = fc.constantFrom(...places);
const anyDay = fc.record({
  daysLater: fc.constantFrom(1, 1, 1, 1, 0, 4, 20, -1 / 24, -30),
  work: fc.constantFrom('none', 'none', 'read', 'begin', 'skip', 'pass', 'fail', 'leave'),
  place: anyPlace,
  actions: fc.array(fc.constantFrom(...cardActions), { maxLength: 5 }),
  mostCards: fc.constantFrom(undefined, undefined, 5),
});

function workOn(work: string, place: Place): Promise<unknown> | undefined {
  const { module } = place;
  const works: Record<string, () => Promise<unknown>> = {
    read: () => log({ kind: 'sectionRead', ...place }),
    begin: () => log({ kind: 'sectionReached', ...place, screen: 1 }),
    skip: () => skip(module),
    pass: () => takeCheck(module, 9),
    fail: () => takeCheck(module, 6),
    leave: () => takeCheck(module),
  };
  return works[work]?.();
}

/** Returns the kind of Today's step. */
async function expectReviewToAgree(model: ReviewModel): Promise<string> {
  const View = () => <ReviewEnd model={model} review={model.state.value.review!} modules={modules} />;
  await show({ load: async () => null, title: () => 'Review', View });
  const day = await dayNow();
  const [task] = day.plan.open;
  expect(text().includes('Done for today')).toBe(day.isDone);
  if (getReviewQueue(day.collection!).entries.length + day.left.due + day.left.toRetry > 0) {
    expect(text()).not.toMatch(/cards are done|Nothing is due/);
  }
  if (day.left.due > 0) expect(text()).toContain(`${day.left.due} more card`);
  if (task?.kind === 'review') expect(mainButton()?.textContent).toContain(describeTask(task, day.rows).label);
  else expect(mainPath()).toBe(task ? describeTask(task, day.rows).path : '/');
  return task?.kind ?? 'done';
}

/** Finishes a section, and returns whether it was read for the first time or again. */
async function expectEndingToAgree(place: Place): Promise<string> {
  const isAgain = (await dayNow()).rows.known.has(place.section);
  await finish(place);
  const { plan, rows, isDone } = await dayNow();
  for (const module of rows.passed) expect(mainPath()).not.toContain(`/check/${module}/`);
  const successor = places[places.indexOf(place) + 1];
  const isAhead = !isAgain && plan.open.every(({ kind }) => kind !== 'course');
  const rereadingPath = isDone ? aheadPath() : mainPath();
  if (isDone) expect(mainPath()).toBe('/');
  if (isAhead) {
    expect(mainPath()).toBe(isDone ? '/' : describeTask(plan.open[0]!, rows).path);
    expect(aheadPath()).toContain(getCourseStepPath(plan.step!));
  } else if (!isAgain) expect(mainPath()).toContain(getCourseStepPath(plan.step!));
  else if (successor?.module !== place.module && !rows.passed.has(place.module)) {
    expect(rereadingPath).toContain(`/check/${place.module}/`);
  } else if (successor) expect(rereadingPath).toBe(`/learn/${successor.module}/${successor.section}/`);
  screen.getByRole('link', { name: isDone ? 'Done for today' : 'Stop here' });
  return isAgain ? 'again' : 'first';
}

async function expectCourseToAgree(): Promise<void> {
  const { plan, rows } = await dayNow();
  if (!plan.step || rows.isCoursePassed) return;
  const path = getCourseStepPath(plan.step);
  await show(todayScreen);
  await holds(() => expect(document.querySelector(`section li [href^="${path}"]`)).not.toBeNull());
  await show(learnScreen);
  await holds(() => expect(document.querySelector('[data-next]')?.getAttribute('href')).toBe(path));
  await show(moduleScreen, { module: plan.step.module.id });
  await holds(() => expect(mainPath()).toBe(path));
  await show(progressScreen);
  await holds(() => expect(text()).toContain('Course record'));
  expect(document.querySelector(`[aria-label=Modules] [href="${path}"]`)).not.toBeNull();
}

test('after any history, the endings, Learn, the module and You lead where Today does', async () => {
  const met = new Set<string>();
  await fc.assert(
    fc.asyncProperty(fc.array(anyDay, { minLength: 6, maxLength: 10 }), anyPlace, async (days, last) => {
      services = fakeServices(content);
      await log({ kind: 'sectionRead', ...places[0]! });
      for (const { daysLater, work, place, actions, mostCards } of days) {
        cleanup();
        services.advanceTime({ days: daysLater });
        await workOn(work, place);
        met.add(await expectReviewToAgree(await review(actions, mostCards)));
      }
      await expectCourseToAgree();
      met.add(await expectEndingToAgree(last));
    }),
    { seed: 1, numRuns: chooseSweepSize(12, 40), endOnFailure: true },
  );
  expect([...met]).toEqual(expect.arrayContaining(['done', 'course', 'review', 'first', 'again']));
});

test('a check that is open in a half-read module comes next on every screen, until the learner reads on', async () => {
  services = fakeServices(content);
  await log({ kind: 'sectionRead', ...places[0]! });
  await takeCheck('5.1');
  await show(moduleScreen, { module: '5.1' });
  await holds(() => expect(mainPath()).toBe('/check/5.1/'));
  await log({ kind: 'sectionReached', ...places.at(-1)!, screen: 0 });
  await expectCourseToAgree();
  await expectEndingToAgree(places[1]!);
  await expectCourseToAgree();
  expect((await dayNow()).plan.step?.kind).toBe('section');
});

test('a pass and the last section of its module both lead to the next module, and the sections count as done', async () => {
  services = fakeServices(content);
  const ofModule = places.filter(({ module }) => module === '5.2');
  const path = `/learn/5.3/${modules[2]!.sections[0]!.id}/`;
  await show(checkScreen, { module: '5.2' }, `#${await takeCheck('5.2', 10)}`);
  await holds(() => expect([aheadPath(), mainPath()]).toEqual([path, '/']));
  await finish(ofModule.at(-1)!);
  expect([aheadPath(), mainPath()]).toEqual([path, '/']);
  const { known } = (await dayNow()).rows;
  expect(ofModule.filter(({ section }) => !known.has(section))).toEqual([]);
});

test('the day’s section leads to the review if that is open, and otherwise ends the day', async () => {
  services = fakeServices(content);
  await finish(places[0]!);
  expect([aheadPath(), mainButton()?.textContent]).toEqual([`/learn/5.1/${places[1]!.section}/`, 'Done for today']);
  services.advanceTime({ days: 1 });
  await finish(places[1]!);
  expect([aheadPath(), mainPath()]).toEqual([`/learn/5.1/${places[2]!.section}/`, '/review/']);
});

test('after the course, a module can be read again in order, without reopening the day', async () => {
  services = fakeServices(content);
  for (const { id } of modules) await takeCheck(id, 9);
  await finish(places[2]!);
  expect([aheadPath(), mainPath()]).toEqual([`/learn/5.1/${places[3]!.section}/`, '/']);
});

test('the ending of a review and Today both ask for the cards that are left of yesterday’s pass', async () => {
  services = fakeServices(content);
  await takeCheck('5.1', 9);
  services.advanceTime({ days: 1 });
  await expectReviewToAgree(await review([], 4));
  expect(text()).toContain('Today’s review has 6 cards left.');
  await show(todayScreen);
  await screen.findByRole('link', { name: 'Review 6 cards' });
});

test('the ending of a review and Today both only offer the new cards of today’s pass', async () => {
  services = fakeServices(content);
  await takeCheck('5.1', 10);
  await expectReviewToAgree(await review([], 4));
  expect(text()).toContain('6 new cards are ready');
  await show(todayScreen);
  await screen.findByRole('link', { name: /^Study more.*6 new cards/ });
});

test('a review that runs out of time says that a missed card is left, and can go on with it', async () => {
  services = fakeServices(content);
  await log({ kind: 'sectionRead', ...places[0]! }, { kind: 'settingChanged', name: 'reviewMinutesPerDay', value: 1 });
  // The second answer is the missed card's last try.
  const model = await review(['again', 'again']);
  await expectReviewToAgree(model);
  expect(text()).toContain('You have 1 card to retry.');
  await show(todayScreen);
  expect((await screen.findByRole('link', { name: /1 card to retry/ })).getAttribute('href')).toBe('/review/#retry');
  for (const load of [model.loadRetries, model.goOn]) {
    await load();
    expect(model.state.value.session.waiting).toHaveLength(1);
  }
});

test('an attempt without an answer is listed nowhere', async () => {
  services = fakeServices(content);
  await takeCheck('5.1', 6);
  await log({ kind: 'checkStarted', attempt: 'look', module: '5.1', items: ['one'] });
  await show(courseEndScreen);
  await screen.findByText('1 attempt');
  await show(checkScreen, { module: '5.1' });
  await screen.findByRole('button', { name: 'New attempt' });
  expect(text()).not.toContain('answered');
});

test('skipped sections are called done, and never read', async () => {
  services = fakeServices(content);
  await skip('5.1');
  await show(moduleScreen, { module: '5.1' });
  await screen.findByText('Every section is done, so only the check is left.');
  screen.getByText('done · ready for the check');
});

test('the record leads to nothing optional if the closing section was read before the last check', async () => {
  services = fakeServices(content);
  await log({ kind: 'sectionRead', module: '5.3', section: modules[2]!.deeper.find(({ isClosing }) => isClosing)!.id });
  for (const { id } of modules) await takeCheck(id, 9);
  await show(courseEndScreen);
  await holds(() => expect(mainPath()).toBe('/'));
});

test.each([undefined, 6])(
  'an attempt under a clock a year ahead (score %s) does not end a later one',
  async (right) => {
    services = fakeServices(content);
    services.advanceTime({ days: 365 });
    await takeCheck('5.1', right);
    services.advanceTime({ days: -365 });
    await takeCheck('5.1');
    await show(checkScreen, { module: '5.1' });
    await screen.findByText('Check in progress: 1 of 2 answered.');
  },
);

test('a learner whose answers cannot be saved can still read on', async () => {
  services = fakeServices(content);
  services.breakStorage({ kind: 'blocked' });
  await show(lessonScreen, places[1]!);
  await screen.findByRole('button', { name: 'Try again' });
  fireEvent.click(await screen.findByRole('button', { name: 'Skip section' }));
  await holds(() => expect(mainPath()).toBe(`/learn/5.1/${places[2]!.section}/`));
});
