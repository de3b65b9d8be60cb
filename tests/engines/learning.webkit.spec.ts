/** A learner’s first day, which has to work in every browser engine. */
import { expect } from '@playwright/test';
import { test } from './engine-test.ts';
import { answerFirstQuestion, gradeCard, readStoredLog, readSection, isInstalled } from './learner.ts';

test('a learner reads a section, reviews its cards without a server after a restart, and every answer is saved', async ({
  site,
  newDevice,
}) => {
  const device = await newDevice();
  const { screen } = device;
  await screen.open(site.url);
  await answerFirstQuestion(screen);
  await screen.tap('link', 'Start the first section');
  await readSection(screen);
  await expect.poll(async () => (await readStoredLog(screen)).map(({ kind }) => kind)).toContain('sectionRead');

  await screen.tap('link', 'Next: Plan your days');
  await screen.tap('button', 'Save');
  await screen.waitFor('heading', 'Today');
  await expect.poll(() => isInstalled(screen)).toBe(true);

  await site.close();
  await device.restartBrowser();
  await screen.open(site.url);
  await screen.tap('link', 'Study more');
  let gradedCount = 0;
  do {
    await gradeCard(screen);
    gradedCount++;
  } while (await screen.has('button', 'Show answer'));
  await screen.waitForText('Today’s cards are done');

  await device.restartBrowser();
  await screen.open(site.url);
  const reviews = (await readStoredLog(screen)).filter((event) => 'during' in event && event.during === 'review');
  expect(reviews).toHaveLength(gradedCount);
});
