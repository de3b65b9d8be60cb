/** A learner on the real course, with shortcuts for reading their day. Call `resetLearner` before each test. */
import { expect } from 'vitest';
import { reviewOf } from '#study/planner/review.ts';
import { pathOfStep } from '#study/progress/course/next-step.ts';
import type { SettingName } from '#study/progress/log/settings.ts';
import { pinnedContent } from '#tests/support/pinned-course.ts';
import { createDailyLearner, type DailyLearner } from '#tests/support/daily-learner.ts';

export const content = pinnedContent();
export const [{ modules }, deck] = await Promise.all([content.track(), content.deck()]);
export const placesOf = (part: 'sections' | 'deeper') =>
  modules.flatMap((module) => module[part].map(({ id }) => ({ module: module.id, section: id })));
export const core = placesOf('sections');
export const closing = { module: '5.3', section: 'six-questions-for-a-checkout' };
export const pathOf = ({ module, section }: typeof closing) => `/learn/${module}/${section}/`;

export let learner: DailyLearner;

export async function replaceLearner(chooseGrade?: Parameters<typeof createDailyLearner>[1]): Promise<void> {
  learner = await createDailyLearner(content, chooseGrade);
}

export const resetLearner = () => replaceLearner();

export const plan = async () => (await learner.day()).plan;
export const tasks = async () => (await plan()).tasks.map(({ kind }) => kind);
export const next = async () => pathOfStep((await plan()).step!);
export const offers = async () =>
  (await learner.day()).offers.map((offer) => (offer.kind === 'step' ? pathOfStep(offer.step) : offer.kind));
export const asked = async () => reviewOf((await learner.day()).collection!).entries.map(({ card }) => card);
export const set = (name: SettingName, value: string | number) => learner.log({ kind: 'settingChanged', name, value });
export const begin = (place: typeof closing) => learner.log({ kind: 'sectionReached', ...place, screen: 2 });
export const postpone = (card: string) => learner.log({ kind: 'cardBuried', card, until: learner.today() + 1 });

export async function studyFor(days: number, gapDays = 1): Promise<void> {
  for (let day = 0; day < days; day++) {
    await learner.finishDay();
    learner.wait(gapDays);
  }
}

/** Grades the open review card by card, starting with `first`, and expects Today to count each one off. */
export async function expectCountdown(first: readonly string[] = []): Promise<void> {
  const cards = [...new Set([...first, ...(await asked())])];
  for (const [index, card] of cards.entries()) {
    expect((await plan()).open[0]).toMatchObject({ kind: 'review', cards: cards.length - index });
    await learner.grade(card, 'review');
  }
  expect(await tasks()).toContain('reviewDone');
}

export async function passCourse(): Promise<void> {
  for (const { id } of modules) await learner.check(id, 10);
  learner.wait(1);
}
