/** Explaining a concept in your own words, and practising the weakest ideas. */
import type { Locator, Page } from '@playwright/test';
import { markupToPlainText } from '#content/text/markup.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { finishCardsBeforePrompt } from '#tools/screenshots/explain-scenes.ts';
import { readSceneCourse } from '#tools/screenshots/studied-weeks.ts';
import { expectFocusOn } from '../support/announcements.ts';
import { expect, open, test, waitForAppStart } from '../support/app-test.ts';
import { findAxeViolations } from '../support/axe.ts';
import { gradeCard, reviewCounter, waitForReadingTime } from '../support/learner.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { restoreSceneStudy, studiedMorning } from '../support/studied-weeks.ts';

test.use({ viewport: { width: 360, height: 640 }, reducedMotion: 'reduce', serviceWorkers: 'block' });

const { content } = await readSceneCourse(repositoryRoot);
const prompt = (await content.prompts()).find(({ concept }) => concept === 'partial-failure');
const { points } = prompt!;
const WORDS = 'We don’t know <yet>, so we retry with the same key.';

const point = (page: Page, index: number): Locator =>
  page.getByRole('checkbox', { name: markupToPlainText(points[index]!.text) });

async function press(page: Page, name: string): Promise<void> {
  await buttonNamed(page, name).waitFor();
  await waitForReadingTime(page);
  await buttonNamed(page, name).click();
}

test('a review ends with a prompt, whose answer survives a reload, can be undone, and marks its gaps next time', async ({
  page,
  site,
}) => {
  await restoreSceneStudy(page, site.url, finishCardsBeforePrompt);
  await open(page, '');
  await page.getByRole('link', { name: 'Explain one concept', exact: true }).click();
  await expectFocusOn(page, markupToPlainText(prompt!.prompt));
  await expect(page.getByRole('checkbox')).toHaveCount(0);
  // The field doesn't have the focus yet.
  await page.keyboard.type(WORDS);
  await waitForReadingTime(page);
  await buttonNamed(page, 'Compare my answer').dblclick();
  await expectFocusOn(page, /Which did you cover/);
  await expect(point(page, points.length - 1)).toBeInViewport();
  expect(await findAxeViolations(page, {})).toEqual([]);
  await page.keyboard.press('1');
  await page.reload();
  await waitForAppStart(page);
  await expect(point(page, 0)).toBeChecked();
  await expect(page.getByRole('blockquote')).toHaveText(WORDS);

  await press(page, 'Done');
  await expect(
    page.getByText(`You explained Partial Failure, and left out ${points.length - 1} points.`),
  ).toBeVisible();
  await expect(page.locator('main h2:focus')).toBeVisible();
  await buttonNamed(page, 'Undo').click();
  await point(page, 1).check();
  await press(page, 'Done');
  await page.getByText(/^You explained Partial Failure/).waitFor();
  await open(page, '');
  await expect(page.getByRole('list', { name: 'Your day' })).toContainText('1 concept explained');

  await page.clock.setFixedTime(studiedMorning.getTime() + 3 * DAY_MS);
  await open(page, 'you/notes/');
  await expect(page.getByRole('textbox')).toHaveValue(WORDS);
  await page.getByRole('link', { name: /Partial Failure/ }).click();
  await expect(page.getByRole('textbox', { name: /aloud/ })).toHaveValue('');
  await expect(page.getByText('Missed last time')).toHaveCount(0);
  await press(page, 'Compare my answer');
  await expect(page.getByRole('checkbox', { name: /Missed last time/ })).toHaveCount(points.length - 2);
  await expect(point(page, 0)).not.toHaveAccessibleName(/Missed/);
});

test('Progress leads to practice that clears a weak idea, even across a reload', async ({ page, site }) => {
  await restoreSceneStudy(page, site.url, async (learner) => {
    learner.goTo(1);
    await learner.review('good');
    await learner.grade('partial-failure-named', 1, 'review', 'again');
    learner.goTo(0);
  });
  await open(page, 'you/');
  const button = page.getByRole('link', { name: /^Review it/ });
  await expect(button).toBeInViewport({ ratio: 1 });
  await button.click();
  await expect(reviewCounter(page)).toHaveText(/^1 of \d+$/);
  const cardCount = Number((await reviewCounter(page).innerText()).split(' of ')[1]);
  await gradeCard(page, 'Good');
  await page.reload();
  await expect(reviewCounter(page)).toHaveText(`2 of ${cardCount}`);
  for (let graded = 1; graded < cardCount; graded++) await gradeCard(page, 'Good');
  await expect(page.getByText(/^You have no misses left in/)).toBeVisible();
  await page.getByRole('link', { name: 'Done', exact: true }).click();
  await page.getByRole('link', { name: /^History and course record/ }).waitFor();
  await expect(page.getByRole('heading', { name: /^Weak spot/ })).toHaveCount(0);
});
