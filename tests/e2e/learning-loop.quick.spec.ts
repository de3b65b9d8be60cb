/**
 * Follows one learner through three days of the course's main activities, and checks that it all still works offline.
 */
import type { BrowserContext, Page } from '@playwright/test';
import { serve } from '#build/hosting/serve.mjs';
import { getQuestionLabel } from '#content/questions/question-text.ts';
import { expect, firstMorning, waitForInstall, morningAfter, open, waitForAppStart, test } from './support/app-test.ts';
import { thisVersion } from './support/builds.ts';
import { takeCheckMissingOne } from './support/check-taker.ts';
import { readShippedDeck, readModuleContent } from './support/course.ts';
import {
  answerOpeningQuestion,
  chooseMinutes,
  waitForStep,
  reviewCounter,
  gradeCard,
  currentReviewCard,
  openReview,
  stepIndicator,
  readSection,
  reviewAll,
  waitForSection,
  advanceStep,
} from './support/learner.ts';
import { fixCheckSeed } from './support/fixed-seed.ts';
import { createProfile } from './support/profile.ts';
import { dumpDatabase } from './support/database.ts';

const firstSectionPath = 'learn/5.1/two-machines-is-enough/';
const secondSectionPath = 'learn/5.1/how-far-is-a-network-call/';
const thirdSectionPath = 'learn/5.1/slow-or-dead/';

test('a learner guesses, reads, reviews and takes a check, and finds everything again offline', async ({
  contextOptions,
  launchOptions,
}) => {
  const site = await serve({ root: thisVersion.outDir, base: thisVersion.base, noStore: true });
  const profile = await createProfile({ ...launchOptions, ...contextOptions, baseURL: site.url });
  let context = await profile.start(firstMorning);
  await fixCheckSeed(context);
  try {
    let page = await getFirstPage(context);
    await test.step('day 1: the learner answers the first question, chooses ten minutes and reads the two sections that fit', () =>
      studyOnFirstDay(page));
    await test.step('day 2: the cards come back for review', () => studyOnSecondDay(context, page));
    const missedCard = await test.step('day 2: the learner takes the check', () => takeFirstCheck(page));
    await test.step('day 3: the card for a confident mistake comes first', () =>
      studyOnThirdDay(context, page, missedCard));

    const databaseBefore = await dumpDatabase(page);
    await waitForInstall(page);
    await context.close();
    await site.close();
    context = await profile.start(morningAfter(2));
    await context.setOffline(true);
    page = await getFirstPage(context);
    await test.step('nothing is lost after the server stops and the browser restarts', () => expectProgressKept(page));
    expect((await dumpDatabase(page)).events).toEqual(databaseBefore.events);
    await test.step('the learner can continue offline', () => continueOffline(page));
  } finally {
    await context.close();
    await site.close();
    await profile.remove();
  }
});

const getFirstPage = async (context: BrowserContext): Promise<Page> => context.pages()[0] ?? context.newPage();

async function studyOnFirstDay(page: Page): Promise<void> {
  await open(page, '');
  await expect(page.getByText('Were you charged?')).toBeVisible();
  await answerOpeningQuestion(page, true);
  await page.getByRole('link', { name: 'Start the first section' }).click();
  await expect(page).toHaveURL(new RegExp(`${firstSectionPath}$`));
  await readSection(page, firstSectionPath);
  await page.getByRole('link', { name: 'Next: Plan your days' }).click();
  await chooseMinutes(page, 10);
  await page.getByRole('link', { name: 'Start section' }).click();
  await expect(page).toHaveURL(new RegExp(`${secondSectionPath}$`));
  await readSection(page, secondSectionPath);
  await page.getByRole('link', { name: 'Done for today' }).click();
  await expect(page.getByRole('link', { name: readModuleContent('5.1').sections[2]!.title })).toBeVisible();
  await expect(page.getByText('Your first day', { exact: true })).toBeVisible();
}

async function studyOnSecondDay(context: BrowserContext, page: Page): Promise<void> {
  // At 03:30 it's still the previous study day, so that day's cards aren't due again yet.
  await context.clock.setFixedTime(new Date('2026-03-03T03:30:00+01:00'));
  await open(page, '');
  await expect(page.getByRole('heading', { name: 'Done for today' })).toBeVisible();
  const countBeforeRollover = await countOfferedCards(page);
  await context.clock.setFixedTime(new Date('2026-03-03T04:30:00+01:00'));
  await open(page, '');
  await expect.poll(() => countOfferedCards(page)).toBeGreaterThanOrEqual(countBeforeRollover);
  const offeredCount = await countOfferedCards(page);
  await page.locator('main a[href*="review/"]').first().click();
  await expect(currentReviewCard(page)).toBeVisible();
  expect(await reviewAll(page, 'Good')).toBe(offeredCount);
  await page.getByRole('link', { name: 'Stop here', exact: true }).click();
  await expect(page.getByText('2 days of study', { exact: true })).toBeVisible();
}

/** Reads the number of cards from "Review 7 cards" or "7 new cards are ready" on Today. */
async function countOfferedCards(page: Page): Promise<number> {
  const label = await page.getByText(/^(Review (up to )?\d+ cards? ?$|\d+ new cards? (is|are) ready)/).textContent();
  return Number.parseInt(label?.replace(/^\D+/, '') ?? '', 10);
}

/** Takes check 5.1 with one mistake, and returns the ID of the missed question's card. */
async function takeFirstCheck(page: Page): Promise<string> {
  await open(page, 'check/5.1/');
  const missedItem = await takeCheckMissingOne(page, '5.1');
  await expect(page.getByRole('heading', { name: 'Passed: 9 of 10' })).toBeFocused();
  await expect(page.getByRole('list', { name: 'What to remember' }).getByRole('link')).toContainText(
    getQuestionLabel(missedItem),
  );
  return missedItem.card;
}

async function studyOnThirdDay(context: BrowserContext, page: Page, missedCard: string): Promise<void> {
  await context.clock.setFixedTime(morningAfter(2));
  await open(page, 'review/');
  await expect(page.getByText('A question you missed')).toBeVisible();
  await page.getByRole('button', { name: 'Show the card instead' }).click();
  const { events } = await dumpDatabase(page);
  await gradeCard(page, 'Good');
  const gradeEvent = (await dumpDatabase(page)).events.find(({ id }) => !events.some((event) => event.id === id));
  expect(gradeEvent).toMatchObject({ kind: 'cardGraded', card: missedCard });
  expect(readShippedDeck().cards.map(({ id }) => id)).toContain(missedCard);
  // The app also remembers how far the learner got in the next section.
  await open(page, thirdSectionPath);
  await waitForSection(page);
  await advanceStep(page);
  await waitForStep(page, 2);
  await advanceStep(page);
  await waitForStep(page, 3);
  const { id: step, screen } = readModuleContent('5.1').sections.find(({ id }) => thirdSectionPath.endsWith(`/${id}/`))!
    .steps[2]!;
  await expect
    .poll(async () => (await dumpDatabase(page)).events)
    .toContainEqual(expect.objectContaining({ kind: 'sectionReached', section: 'slow-or-dead', screen, step }));
  expect((await dumpDatabase(page)).events.filter(({ kind }) => kind === 'sectionReached').length).toBeGreaterThan(5);
}

async function expectProgressKept(page: Page): Promise<void> {
  await open(page, '');
  await expect(page.getByText('3 days of study', { exact: true })).toBeVisible();
  await page.getByRole('link', { name: 'Continue' }).click();
  await expect(stepIndicator(page)).toHaveAccessibleName(/^Step 3 of /);
  await open(page, 'check/5.1/');
  await expect(page.getByText('9 of 10 · passed')).toBeVisible();
  await open(page, 'learn/');
  await expect(page.getByRole('link', { name: /Consensus and Coordination/ }).first()).toBeVisible();
}

async function continueOffline(page: Page): Promise<void> {
  await openReview(page);
  const counterBefore = await reviewCounter(page).textContent();
  await gradeCard(page, 'Good');
  await page.reload();
  await waitForAppStart(page);
  await expect(reviewCounter(page)).not.toHaveText(counterBefore ?? '');
  await open(page, thirdSectionPath);
  await expect(stepIndicator(page)).toHaveAccessibleName(/^Step 3 of /);
}
