/** Tests which section or check comes next in the day's plan, using the real course. */
import { beforeEach, describe, expect, test } from 'vitest';
import { buildDayOverview } from '#study/planner/day-overview.ts';
import { buildOutageFinishEvents } from '#study/progress/course/outages.ts';
import {
  startSection,
  closingSection,
  coreSections,
  deck,
  holdNewCards,
  learner,
  modules,
  readNextStepPath,
  readOffers,
  passCourse,
  sectionPath,
  listSectionLocations,
  readPlan,
  resetLearner,
  changeSetting,
  studyFor,
  readTaskKinds,
} from '#tests/support/planned-day.ts';

beforeEach(resetLearner);

describe('the course task', () => {
  test('advances when a module is skipped, but isn’t completed by that', async () => {
    await learner.skip('5.1');
    expect([await readTaskKinds(), await readNextStepPath()]).toEqual([['review', 'course'], '/check/5.1/']);
  });

  test.each([
    ['read', () => learner.read('5.1', coreSections[0]!.section)],
    ['skipped', () => learner.skip('5.1')],
    ['covered by a passed check', () => learner.check('5.1', 9)],
  ])('is neither completed nor moved by going back to a section that was %s', async (_description, finishSection) => {
    await holdNewCards();
    await finishSection();
    const thirdModuleStart = coreSections.find(({ module }) => module === '5.3')!;
    await startSection(thirdModuleStart);
    learner.wait(1);
    await startSection(coreSections[0]!);
    await learner.read('5.1', coreSections[0]!.section);
    expect([(await readTaskKinds()).find((kind) => kind.startsWith('course')), await readNextStepPath()]).toEqual([
      'course',
      sectionPath(thirdModuleStart),
    ]);
  });

  test('is neither completed nor moved by repeating a passed check', async () => {
    await holdNewCards();
    await learner.check('5.1', 9);
    const thirdModuleStart = coreSections.find(({ module }) => module === '5.3')!;
    await startSection(thirdModuleStart);
    learner.wait(1);
    await learner.check('5.1', 10);
    expect([(await readTaskKinds()).find((kind) => kind.startsWith('course')), await readNextStepPath()]).toEqual([
      'course',
      sectionPath(thirdModuleStart),
    ]);
  });

  test.each(['5.1', '5.2'])('goes to the first section of module %s if its check is failed unread', async (id) => {
    await learner.check(id, 7);
    expect(await readNextStepPath()).toBe(sectionPath(coreSections.find(({ module }) => module === id)!));
  });

  test('offers an attempt started after the task was done, requires it tomorrow, and ignores an attempt with no answers', async () => {
    await learner.finishDay();
    // The third argument is the number of questions answered. With fewer than ten, the attempt stays open.
    await learner.check('5.3', 0, 0);
    expect(await readOffers()).not.toContain('/check/5.3/');
    await learner.check('5.2', 3, 3);
    expect([await readTaskKinds(), (await readOffers())[0]]).toEqual([['courseDone'], '/check/5.2/']);
    learner.wait(1);
    // Seven questions are left, at two a minute, rounded up.
    expect((await readPlan()).open.at(-1)).toMatchObject({ step: { openAttempt: { module: '5.2' } }, minutes: 4 });
  });

  test('offers nothing for the check of a module that no longer exists', async () => {
    await learner.finishDay();
    const offersBefore = await readOffers();
    const attempt = { attempt: 'old', module: 'gone' };
    await learner.log(
      { kind: 'checkStarted', ...attempt, items: [] },
      { kind: 'checkFinished', ...attempt, right: 3, of: 10, passed: false },
    );
    expect(await readOffers()).toEqual(offersBefore);
  });

  test.each([1 / 24, 30])('keeps an open check when the clock has gone back by %d days', async (days) => {
    await learner.check('5.1', 6);
    learner.wait(-days);
    await learner.check('5.1', 3, 3);
    expect((await learner.day()).offers[0]).toMatchObject([{ step: { openAttempt: { result: null } } }]);
  });

  test('is the closing section once the other sections are done, before any check', async () => {
    for (const { id } of modules) await learner.skip(id);
    expect(await readNextStepPath()).toBe(sectionPath(closingSection));
    await learner.read(closingSection.module, closingSection.section);
    expect(await readNextStepPath()).toBe('/check/5.3/');
  });

  test('ends with the last check, after which an unread closing section is only an offer', async () => {
    await changeSetting('newCardsPerDay', 0);
    await passCourse();
    expect([(await readPlan()).step, await readOffers()]).toEqual([
      null,
      ['outage', sectionPath(closingSection), 'puzzle'],
    ]);
    await learner.log(...buildOutageFinishEvents(deck.incidents[0]!.id, learner.today()));
    expect(await readOffers()).not.toContain('outage');
  });

  test('stays done after travelling so far west that its time falls on the day before', async () => {
    await changeSetting('readyBy', learner.today() + 18);
    await learner.check('5.1', 6);
    await learner.finishDay();
    const { rows, today } = await learner.day();
    // The steps were finished at noon UTC, which is 03:00 at this offset. It's now six hours later.
    const offset = -9 * 60;
    const now = { at: learner.services.clock.now().at + 6 * 3_600_000, offset };
    const overview = buildDayOverview({ modules, deck, rows: { ...rows, offset }, puzzleIndex: null, now });
    expect([overview.today, overview.plan.open]).toEqual([today, []]);
  });

  test('is only an offer for a learner who has studied nothing but their own cards', async () => {
    await learner.addCard('mine');
    await learner.finishDay();
    expect([await readTaskKinds(), await readOffers()]).toEqual([['reviewDone'], [sectionPath(coreSections[0]!)]]);
  });

  test('becomes required the day after a learner with their own cards starts a section', async () => {
    await learner.addCard('mine');
    await learner.finishDay();
    await startSection(coreSections[0]!);
    expect(await readTaskKinds()).toEqual(['reviewDone']);
    learner.wait(1);
    expect(await readTaskKinds()).toContain('course');
  });

  test('still offers a half-read deeper section after another section is finished or started', async () => {
    const deeperSection = listSectionLocations('deeper')[0]!;
    await startSection(deeperSection);
    await studyFor(1);
    await startSection(coreSections[1]!);
    expect(await readOffers()).toContain(sectionPath(deeperSection));
  });

  test('gives way to the unread sections and the puzzles, easy ones first, once the course is passed', async () => {
    await passCourse();
    const { offers } = await learner.day();
    const findGroup = (kind: string) => offers.find(([offer]) => offer?.kind === kind) ?? [];
    expect(findGroup('step').length).toBeGreaterThan(1);
    expect(findGroup('puzzle')[0]).toMatchObject({ puzzle: { isEasy: true } });
  });
});
