/** The next section or check in the day's plan, on the real course. */
import { beforeEach, describe, expect, test } from 'vitest';
import { pathOfStep } from '#study/progress/course/next-step.ts';
import { outageFinished } from '#study/progress/course/outages.ts';
import {
  begin,
  closing,
  core,
  deck,
  learner,
  next,
  offers,
  passCourse,
  pathOf,
  placesOf,
  plan,
  resetLearner,
  set,
  studyFor,
  tasks,
} from '#tests/support/planned-day.ts';

beforeEach(resetLearner);

describe('the course', () => {
  test('is advanced by skipping, but only ticked by reading, also of a section that was read before', async () => {
    await studyFor(1);
    await learner.skip('5.1');
    expect([await tasks(), await next()]).toEqual([['review', 'course'], '/check/5.1/']);
    await learner.read('5.1', core[0]!.section);
    expect(await tasks()).toContain('courseDone');
  });

  test('is ticked by a failed check, which is offered from the next day, and asked for last or once its module is read again', async () => {
    await learner.skip('5.1');
    await learner.check('5.1', 6);
    const second = pathOf(core.find(({ module }) => module === '5.2')!);
    expect([await tasks(), await offers()]).toEqual([
      ['review', 'courseDone'],
      [second, 'puzzle'],
    ]);
    learner.wait(1);
    expect(await offers()).toContain('/check/5.1/');
    await learner.read('5.1', core[0]!.section);
    expect(await next()).toBe('/check/5.1/');
    await learner.check('5.1', 6);
    expect(await next()).toBe(second);
    for (const module of ['5.2', '5.3']) await learner.check(module, 9);
    expect(await next()).toBe('/check/5.1/');
  });

  test.each(['5.1', '5.2'])('leads somebody to read who has failed check %s without reading', async (module) => {
    await learner.check(module, 2);
    expect(await next()).toBe(pathOf(core[0]!));
  });

  test('offers an attempt that was begun after the tick, asks for it tomorrow, and ignores one without an answer', async () => {
    await learner.finishDay();
    await learner.check('5.3', 0, 0);
    expect(await offers()).not.toContain('/check/5.3/');
    await learner.check('5.2', 3, 3);
    expect([await tasks(), (await offers())[0]]).toEqual([['courseDone'], '/check/5.2/']);
    learner.wait(1);
    expect((await plan()).open.at(-1)).toMatchObject({ step: { open: { module: '5.2' } }, minutes: 4 });
  });

  test('offers nothing for the check of a module that no longer exists', async () => {
    await learner.finishDay();
    const before = await offers();
    const attempt = { attempt: 'old', module: 'gone' };
    await learner.log(
      { kind: 'checkStarted', ...attempt, items: [] },
      { kind: 'checkFinished', ...attempt, right: 3, of: 10, passed: false },
    );
    expect(await offers()).toEqual(before);
  });

  test.each([1 / 24, 30])('keeps an open check when the clock has gone back by %d days', async (days) => {
    await learner.check('5.1', 6);
    learner.wait(-days);
    await learner.check('5.1', 3, 3);
    expect((await plan()).step).toMatchObject({ open: { result: null } });
  });

  test('asks for the closing section until the day on which it was begun is over', async () => {
    await set('newCardsPerDay', 0);
    await passCourse();
    await learner.log({ kind: 'sectionReached', ...closing, screen: 1 });
    expect([await tasks(), await next()]).toEqual([['course'], pathOf(closing)]);
    learner.wait(1);
    for (const place of [closing, core[2]!]) {
      await learner.log({ kind: 'sectionReached', ...place, screen: 2 });
      expect([await tasks(), await offers()]).toEqual([[], ['puzzle', 'outage', pathOf(place)]]);
    }
    await learner.log(...outageFinished(deck.incidents[0]!.id, learner.today()));
    expect(await offers()).not.toContain('outage');
  });

  test('is only offered to somebody who has studied nothing but their own cards', async () => {
    await learner.addCard('mine');
    await learner.finishDay();
    expect([await tasks(), await offers()]).toEqual([['reviewDone'], [pathOf(core[0]!)]]);
  });

  test('is asked for from the day after somebody with their own cards has begun a section', async () => {
    await learner.addCard('mine');
    await learner.finishDay();
    await begin(core[0]!);
    expect(await tasks()).toEqual(['reviewDone']);
    learner.wait(1);
    expect(await tasks()).toContain('course');
  });

  test('keeps its place when an earlier module is passed or a pass is repeated, but not when a later one is passed', async () => {
    const [second, third] = ['5.2', '5.3'].map((id) => core.find(({ module }) => module === id)!);
    await begin(third!);
    await learner.check('5.1', 10);
    expect(await next()).toBe(pathOf(third!));
    await begin(core[core.indexOf(second!) + 2]!);
    await learner.check('5.3', 10);
    expect(await next()).toBe(pathOf(second!));
    await begin(core[core.indexOf(second!) + 2]!);
    await learner.check('5.3', 10);
    expect(await next()).toBe(pathOf(core[core.indexOf(second!) + 2]!));
  });

  test('still offers a half-read deeper section after another section is finished or begun', async () => {
    const deeper = placesOf('deeper')[0]!;
    await begin(deeper);
    await studyFor(1);
    await begin(core[1]!);
    expect(await offers()).toContain(pathOf(deeper));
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
    const sections = offered.flatMap((offer) => (offer.kind === 'step' ? pathOfStep(offer.step) : []));
    expect([new Set(puzzles).size, new Set(sections).size, puzzles[0]?.isEasy]).toEqual([4, 4, true]);
  });
});
