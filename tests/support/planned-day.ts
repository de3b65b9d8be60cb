/**
 * A simulated learner on the real course, with helpers for reading their plan for the day. Call `resetLearner` before
 * each test.
 */
import { expect } from 'vitest';
import { getDayBudget } from '#study/planner/day-budget.ts';
import { buildReview } from '#study/planner/review.ts';
import { getCourseStepPath } from '#study/progress/course/next-step.ts';
import type { SettingName } from '#study/progress/log/settings.ts';
import { createPinnedContent } from './pinned-course.ts';
import { createDailyLearner, type DailyLearner } from './daily-learner.ts';

export const content = createPinnedContent();
export const [{ modules }, deck] = await Promise.all([content.track(), content.deck()]);
export const listSectionLocations = (listKey: 'sections' | 'deeper') =>
  modules.flatMap((module) => module[listKey].map(({ id }) => ({ module: module.id, section: id })));
export const coreSections = listSectionLocations('sections');
export const closingSection = { module: '5.3', section: 'six-questions-for-a-checkout' };
export const sectionPath = ({ module, section }: typeof closingSection) => `/learn/${module}/${section}/`;

export let learner: DailyLearner;

export async function replaceLearner(chooseGrade?: Parameters<typeof createDailyLearner>[1]): Promise<void> {
  learner = await createDailyLearner(content, chooseGrade);
}

export const resetLearner = () => replaceLearner();

export const readPlan = async () => (await learner.day()).plan;
export const readTaskKinds = async () => (await readPlan()).tasks.map(({ kind }) => kind);
export const readNextStepPath = async () => getCourseStepPath((await readPlan()).step!);
/** Returns the first offer of each group. */
const readFirstOffers = async () => (await learner.day()).offers.flatMap((group) => group.slice(0, 1));
export const readOffers = async () =>
  (await readFirstOffers()).map((offer) => (offer.kind === 'step' ? getCourseStepPath(offer.step) : offer.kind));
export const readReviewCards = async () =>
  buildReview((await learner.day()).collection!).entries.map(({ card }) => card);
export const changeSetting = (name: SettingName, value: string | number) => learner.set(name, value);
export const startSection = (location: typeof closingSection) =>
  learner.log({ kind: 'sectionReached', ...location, screen: 2 });
export const postponeCard = (card: string) => learner.log({ kind: 'cardBuried', card, until: learner.today() + 1 });

export async function studyFor(days: number, intervalDays = 1): Promise<void> {
  for (let day = 0; day < days; day++) {
    await learner.finishDay();
    learner.wait(intervalDays);
  }
}

/**
 * Grades the open review one card at a time, starting with `firstCards`, and expects Today's card count to drop by one
 * each time.
 */
export async function expectCountdown(firstCards: readonly string[] = []): Promise<void> {
  const cards = [...new Set([...firstCards, ...(await readReviewCards())])];
  for (const [index, card] of cards.entries()) {
    expect((await readPlan()).open[0]).toMatchObject({ kind: 'review', cards: cards.length - index });
    await learner.grade(card, 'review');
  }
  for (const { id } of getDayBudget((await learner.day()).collection!).prompts) await learner.explain(id);
  expect(await readTaskKinds()).toContain('reviewDone');
}

/** Takes just the course's next step, and waits until the next day. */
export async function takeOneStep(): Promise<void> {
  await learner.take((await readPlan()).step!);
  learner.wait(1);
}

/** Makes `count` course cards due tomorrow, without spending any of today's review time. */
export async function missCards(count: number): Promise<void> {
  for (const { id } of deck.cards.filter(({ isDeeper }) => !isDeeper).slice(0, count)) {
    await learner.grade(id, 'recall', 'again');
  }
}

/** Keeps new cards out of the review, which would otherwise take the whole day after a passed check. */
export const holdNewCards = () => changeSetting('newCardsPerDay', 0);

export async function passCourse(): Promise<void> {
  for (const { id } of modules) await learner.check(id, 10);
  learner.wait(1);
}
