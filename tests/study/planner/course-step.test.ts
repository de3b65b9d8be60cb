/** The next section or check in the day's plan, on the real course. */
import { beforeEach, describe, expect, test } from 'vitest';
import { getCourseStepPath } from '#study/progress/course/next-step.ts';
import { buildOutageFinishEvents } from '#study/progress/course/outages.ts';
import {
  startSection,
  closingSection,
  coreSections,
  deck,
  learner,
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

describe('the course', () => {
  test('is advanced by skipping, but only ticked by reading, also of a section that was read before', async () => {
    await studyFor(1);
    await learner.skip('5.1');
    expect([await readTaskKinds(), await readNextStepPath()]).toEqual([['review', 'course'], '/check/5.1/']);
    await learner.read('5.1', coreSections[0]!.section);
    expect(await readTaskKinds()).toContain('courseDone');
  });

  test('is ticked by a failed check, which is offered from the next day, and asked for last or once its module is read again', async () => {
    await learner.skip('5.1');
    await learner.check('5.1', 6);
    const second = sectionPath(coreSections.find(({ module }) => module === '5.2')!);
    expect([await readTaskKinds(), await readOffers()]).toEqual([
      ['review', 'courseDone'],
      [second, 'puzzle'],
    ]);
    learner.wait(1);
    expect(await readOffers()).toContain('/check/5.1/');
    await learner.read('5.1', coreSections[0]!.section);
    expect(await readNextStepPath()).toBe('/check/5.1/');
    await learner.check('5.1', 6);
    expect(await readNextStepPath()).toBe(second);
    for (const module of ['5.2', '5.3']) await learner.check(module, 9);
    expect(await readNextStepPath()).toBe('/check/5.1/');
  });

  test.each(['5.1', '5.2'])('leads somebody to read who has failed check %s without reading', async (module) => {
    await learner.check(module, 2);
    expect(await readNextStepPath()).toBe(sectionPath(coreSections[0]!));
  });

  test('offers an attempt that was begun after the tick, asks for it tomorrow, and ignores one without an answer', async () => {
    await learner.finishDay();
    await learner.check('5.3', 0, 0);
    expect(await readOffers()).not.toContain('/check/5.3/');
    await learner.check('5.2', 3, 3);
    expect([await readTaskKinds(), (await readOffers())[0]]).toEqual([['courseDone'], '/check/5.2/']);
    learner.wait(1);
    expect((await readPlan()).open.at(-1)).toMatchObject({ step: { open: { module: '5.2' } }, minutes: 4 });
  });

  test('offers nothing for the check of a module that no longer exists', async () => {
    await learner.finishDay();
    const before = await readOffers();
    const attempt = { attempt: 'old', module: 'gone' };
    await learner.log(
      { kind: 'checkStarted', ...attempt, items: [] },
      { kind: 'checkFinished', ...attempt, right: 3, of: 10, passed: false },
    );
    expect(await readOffers()).toEqual(before);
  });

  test.each([1 / 24, 30])('keeps an open check when the clock has gone back by %d days', async (days) => {
    await learner.check('5.1', 6);
    learner.wait(-days);
    await learner.check('5.1', 3, 3);
    expect((await readPlan()).step).toMatchObject({ open: { result: null } });
  });

  test('asks for the closing section until the day on which it was begun is over', async () => {
    await changeSetting('newCardsPerDay', 0);
    await passCourse();
    await learner.log({ kind: 'sectionReached', ...closingSection, screen: 1 });
    expect([await readTaskKinds(), await readNextStepPath()]).toEqual([['course'], sectionPath(closingSection)]);
    learner.wait(1);
    for (const place of [closingSection, coreSections[2]!]) {
      await learner.log({ kind: 'sectionReached', ...place, screen: 2 });
      expect([await readTaskKinds(), await readOffers()]).toEqual([[], ['puzzle', 'outage', sectionPath(place)]]);
    }
    await learner.log(...buildOutageFinishEvents(deck.incidents[0]!.id, learner.today()));
    expect(await readOffers()).not.toContain('outage');
  });

  test('is only offered to somebody who has studied nothing but their own cards', async () => {
    await learner.addCard('mine');
    await learner.finishDay();
    expect([await readTaskKinds(), await readOffers()]).toEqual([['reviewDone'], [sectionPath(coreSections[0]!)]]);
  });

  test('is asked for from the day after somebody with their own cards has begun a section', async () => {
    await learner.addCard('mine');
    await learner.finishDay();
    await startSection(coreSections[0]!);
    expect(await readTaskKinds()).toEqual(['reviewDone']);
    learner.wait(1);
    expect(await readTaskKinds()).toContain('course');
  });

  test('keeps its place when an earlier module is passed or a pass is repeated, but not when a later one is passed', async () => {
    const [second, third] = ['5.2', '5.3'].map((id) => coreSections.find(({ module }) => module === id)!);
    await startSection(third!);
    await learner.check('5.1', 10);
    expect(await readNextStepPath()).toBe(sectionPath(third!));
    await startSection(coreSections[coreSections.indexOf(second!) + 2]!);
    await learner.check('5.3', 10);
    expect(await readNextStepPath()).toBe(sectionPath(second!));
    await startSection(coreSections[coreSections.indexOf(second!) + 2]!);
    await learner.check('5.3', 10);
    expect(await readNextStepPath()).toBe(sectionPath(coreSections[coreSections.indexOf(second!) + 2]!));
  });

  test('still offers a half-read deeper section after another section is finished or begun', async () => {
    const deeper = listSectionLocations('deeper')[0]!;
    await startSection(deeper);
    await studyFor(1);
    await startSection(coreSections[1]!);
    expect(await readOffers()).toContain(sectionPath(deeper));
  });

  test('is followed by another puzzle and deeper section on each day studied, easy puzzles first', async () => {
    await passCourse();
    await studyFor(1);
    const offered = [];
    for (let visit = 0; visit < 4; visit++) {
      offered.push(...(await learner.day()).offers);
      await learner.finishDay();
      learner.wait(7);
    }
    const puzzles = offered.flatMap((offer) => (offer.kind === 'puzzle' ? offer.puzzle : []));
    const sections = offered.flatMap((offer) => (offer.kind === 'step' ? getCourseStepPath(offer.step) : []));
    expect([new Set(puzzles).size, new Set(sections).size, puzzles[0]?.isEasy]).toEqual([4, 4, true]);
  });
});
