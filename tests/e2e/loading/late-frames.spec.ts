/** On a busy phone, a screen can load or the learner can act before the next frame. The result must be the same. */
import type { Locator, Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { expectAnnounced } from '#tests/e2e/support/announcements.ts';
import { focusedCardSide, waitForSection } from '../support/learner.ts';
import { blockLogWrites, dumpDatabase } from '#tests/e2e/support/database.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';
import { firstQuestionOption } from '../support/first-question.ts';

/** Pauses animation frames and timers. Network and database requests still complete. */
const stopFrames = async (page: Page) => page.clock.pauseAt((await page.evaluate(() => Date.now())) + 1000);

async function followWithoutFrames(link: Locator): Promise<void> {
  const page = link.page();
  await link.focus();
  await stopFrames(page);
  await page.keyboard.press('Enter');
}

/**
 * Resumes frames and waits for the title, which the router sets at the same time as it decides where the focus goes.
 */
async function resumeFrames(page: Page, title: string): Promise<void> {
  await page.clock.resume();
  await expect(page).toHaveTitle(`${title} · Quorum`);
}

for (const { title, from, link } of [
  { title: 'Cram', from: 'learn/5.1/', link: 'Cram this module' },
  { title: 'Review', from: '', link: /^Review/ },
]) {
  test(`${title}: a card that is ready before the first frame keeps the focus`, async ({ page, site }) => {
    await seedStudiedWeeks(page, site.url);
    await open(page, from);
    if (title === 'Cram') await page.getByText('About this module').click();
    await followWithoutFrames(page.getByRole('link', { name: link }));
    const question = await focusedCardSide(page).innerText();
    await resumeFrames(page, title);
    await expect(focusedCardSide(page)).toHaveText(question);
  });
}

test('an empty search keeps the focus in its field', async ({ page }) => {
  await open(page, 'learn/');
  await followWithoutFrames(page.getByRole('link', { name: /^Search/ }));
  await expect(page.getByRole('searchbox')).toBeFocused();
  await resumeFrames(page, 'Search');
  await expect(page.getByRole('searchbox')).toBeFocused();
});

test('a new page is scrolled to the top before its first frame', async ({ page }) => {
  await open(page, 'you/sources/');
  await page.evaluate(() => scrollTo(0, 300));
  await followWithoutFrames(page.getByRole('link', { name: 'Learn', exact: true }));
  await expect(page.getByRole('heading', { level: 1, name: 'Distributed Systems' })).toBeVisible();
  expect(await page.evaluate(() => scrollY)).toBe(0);
});

test('a shortcut works as soon as its screen appears', async ({ page }) => {
  await open(page, 'learn/');
  await page.getByText('About this course').click();
  await followWithoutFrames(page.getByRole('link', { name: /^Recorded on real servers/ }));
  await expect(page.getByRole('heading', { level: 1, name: 'Recorded on real servers' })).toBeVisible();
  await page.keyboard.press('/');
  await expect(page.getByRole('searchbox')).toBeFocused();
  await resumeFrames(page, 'Recorded on real servers');
  await expect(page.getByRole('searchbox')).toBeFocused();
});

test('a search in Flashcards is in the URL before the next frame, so that going back restores it', async ({ page }) => {
  await open(page, 'cards/?all');
  await expect(page.getByRole('list', { name: 'Cards' })).toBeVisible();
  await stopFrames(page);
  await page.getByLabel('Search cards').fill('quorum');
  await expect(page).toHaveURL(/\/cards\/\?q=quorum$/);
});

test('the announcement of a finding’s first step isn’t overwritten by the page’s opening announcement', async ({
  page,
}) => {
  await open(page, 'design/retry/');
  await page.getByRole('button', { name: 'Show the answers' }).click();
  await followWithoutFrames(page.locator('#risk-doneTwice a'));
  await page.getByRole('button', { name: 'Next' }).press('Enter');
  await page.clock.resume();
  await expect(page.locator('main').getByText(/^Step 1 of/)).toBeVisible();
  await expectAnnounced(page, /^Step 1 of/);
});

test('a tap straight after moving to a lesson step isn’t undone', async ({ page }) => {
  await open(page, 'learn/5.1/two-machines-is-enough/');
  await waitForSection(page);
  await stopFrames(page);
  await page.getByRole('button', { name: /^Go to step 2/ }).press('Enter');
  await page.getByRole('button', { name: 'Bookmark this step' }).press('Enter');
  await page.clock.resume();
  await expect(page.getByRole('dialog').getByLabel('Your note')).toBeVisible();
});

test('a run that the learner immediately moves to its end stays there', async ({ page }) => {
  await open(page, '');
  // A wrong answer preloads the run's code, without which the run can't appear while frames are paused.
  const codeResponsePromise = page.waitForResponse(/run-replay/);
  await firstQuestionOption(page, false).click();
  await page.evaluate(`import('${(await codeResponsePromise).url()}').then(() => {})`);
  await stopFrames(page);
  await firstQuestionOption(page, true).press('Enter');
  const slider = page.getByRole('slider', { name: 'Step' });
  await slider.press('End');
  await expect(slider).toHaveAttribute('aria-valuetext', /^Step (\d+) of \1$/);
  await expect(page.getByRole('button', { name: 'Replay' })).toBeVisible();
});

test('the first run’s explanation is announced even if the answer is saved just as the run ends', async ({ page }) => {
  await open(page, '');
  const releaseLog = await blockLogWrites(page);
  await firstQuestionOption(page, true).click();
  await page.getByRole('button', { name: 'Pause' }).click();
  await stopFrames(page);
  await page.getByRole('slider', { name: 'Step' }).press('End');
  await releaseLog();
  await expect.poll(async () => (await dumpDatabase(page)).events.map(({ kind }) => kind)).toContain('promptAnswered');
  await page.clock.resume();
  await expectAnnounced(page, await page.locator('figure .read').innerText());
});

test('text selected straight after moving to a lesson step can become a card', async ({ page }) => {
  await open(page, 'learn/5.2/agreeing-on-one-value/');
  await waitForSection(page);
  await stopFrames(page);
  await page.getByRole('button', { name: /^Go to step 2/ }).press('Enter');
  await page
    .locator('main [data-lesson-text] p')
    .first()
    .evaluate((paragraph) => getSelection()?.selectAllChildren(paragraph));
  await expect(page.getByRole('button', { name: 'Make a card' })).toBeVisible();
});

test('going back to an open card also restores the scroll position of the list behind it', async ({ page }) => {
  await open(page, 'cards/?all');
  await page.getByRole('list', { name: 'Cards' }).getByRole('button').last().click();
  const scrollYBefore = await page.evaluate(() => scrollY);
  expect(scrollYBefore).toBeGreaterThan(0);
  await page.getByRole('dialog').getByText('Related sections').click();
  await page.getByRole('dialog').locator('a[href*="/learn/"]').first().click();
  await expect(page).not.toHaveTitle(/^All cards/);
  await stopFrames(page);
  await page.goBack();
  await expect(page.getByRole('dialog')).toBeVisible();
  await resumeFrames(page, 'All cards');
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(scrollYBefore);
});
