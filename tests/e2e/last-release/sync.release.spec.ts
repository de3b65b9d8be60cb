/** Syncs a phone that still runs the last release with a laptop that runs this version. */
import type { Page } from '@playwright/test';
import { serve } from '#build/hosting/serve.mjs';
import { firstHalfPromptKey } from '#study/progress/course/split-sections.ts';
import { sample } from '#tests/released/samples.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import { isLastReleaseMissing, LAST_RELEASE } from '#tests/support/other-commits.ts';
import { startGarage } from '#tests/optional/sync/support/garage.ts';
import { startFakeGitHub } from '#tests/optional/sync/support/fake-github.ts';
import { getServerSkipReason } from '#tests/optional/sync/support/install-servers.ts';
import { expect, firstMorning, open } from '#tests/e2e/support/app-test.ts';
import { takeCheckMissingOne } from '#tests/e2e/support/check-taker.ts';
import { openArticle, articleOptionButtons, scrollToId } from '#tests/e2e/support/article.ts';
import { lastRelease } from '#tests/e2e/support/builds.ts';
import { readDeeperSections } from '#tests/e2e/support/course.ts';
import { test } from '#tests/e2e/support/devices-test.ts';
import { gradeCard, openReview, waitForSection, advanceStep } from '#tests/e2e/support/learner.ts';
import { findStep, goToStep, readStepSections } from '#tests/e2e/support/open-step.ts';
import { buttonNamed, expectImage, openOwnCard, writeCardWithImage } from '#tests/e2e/support/own-cards.ts';
import { dumpDatabase, readStoredRow, readStoredRows } from '#tests/e2e/support/database.ts';
import { fixCheckSeed } from '#tests/e2e/support/fixed-seed.ts';
import { takeExam, takeQuiz } from '#tests/e2e/support/quiz-taker.ts';
import { restoreStudiedWeeks, studiedMorning } from '#tests/e2e/support/studied-weeks.ts';
import {
  submitSyncAccess,
  syncBothDevices,
  joinSync,
  revealSyncCode,
  syncStatusRegion,
  syncNow,
} from '#tests/e2e/support/syncing.ts';

test.use({ serviceWorkers: 'block' });

for (const name of ['a repository', 'a bucket whose region only the server knows']) {
  test(`the last release joins and syncs through ${name}`, async ({ page: laptop, browser, site }) => {
    test.skip(isLastReleaseMissing(), 'The history does not have the last release.');
    const isBucket = name !== 'a repository';
    test.skip(isBucket && getServerSkipReason('garage') !== null, getServerSkipReason('garage') ?? '');
    test.setTimeout(600_000);
    const oldSite = await serve({ root: lastRelease.outDir });
    const server = await (isBucket ? startGarage('*') : startFakeGitHub());
    const phoneContext = await browser.newContext({ baseURL: oldSite.url, serviceWorkers: 'block' });
    try {
      const { access } = await server.newStorage();
      await restoreStudiedWeeks(laptop, site.url);
      await submitSyncAccess(laptop, access);
      await expect(syncStatusRegion(laptop)).toContainText(/Sent \d+ answers and changes/);
      const code = await revealSyncCode(laptop);
      await phoneContext.clock.setFixedTime(studiedMorning);
      const phone = await phoneContext.newPage();
      await joinSync(phone, code);
      expect(await revealSyncCode(phone)).toBe(code);
      const initialEventCount = (await dumpDatabase(laptop)).events.length;
      for (const page of [phone, laptop]) {
        await openReview(page);
        await gradeCard(page, 'Good');
      }
      for (const page of [phone, laptop, phone]) {
        await open(page, 'you/sync/');
        await syncNow(page);
      }
      const { events } = await dumpDatabase(laptop);
      expect(events).toHaveLength(initialEventCount + 2);
      expect((await dumpDatabase(phone)).events).toEqual(events);
      await expect(syncStatusRegion(phone)).not.toContainText('damaged');
    } finally {
      await Promise.all([phoneContext.close(), server.stop(), oldSite.close()]);
    }
  });
}

test('the last release syncs images and everything in its backup, and reports nothing as damaged', async ({
  page: laptop,
  newDevice,
  code,
}) => {
  const phone = await newDevice(lastRelease);
  await restoreBackup(phone, '', sample(`backup-${LAST_RELEASE}.jsonl`));
  for (const page of [phone, laptop]) await joinSync(page, code);
  for (const [seed, [from, to]] of (
    [
      [phone, laptop],
      [laptop, phone],
    ] as const
  ).entries()) {
    await writeCardWithImage(from, `Which term ${seed}?`, 'This one:', seed);
    for (const page of [from, to]) {
      await open(page, 'you/sync/');
      await syncNow(page);
      await expect(syncStatusRegion(page)).toContainText('Synced');
      await expect(syncStatusRegion(page)).not.toContainText(/damaged|newer version|another key|larger than|can’t use/);
    }
    await expectImage(await openOwnCard(to, `Which term ${seed}?`), seed);
  }
  expect((await dumpDatabase(phone)).events).toEqual((await dumpDatabase(laptop)).events);
});

test('the last release resumes at a section’s cards, and preserves extra steps, article positions and a finished first half', async ({
  page: laptop,
  newDevice,
  code,
}) => {
  const phone = await newDevice(lastRelease);
  const pollLastEvent = () => expect.poll(async () => (await dumpDatabase(laptop)).events.at(-1));
  const { path, section } = findStep((_, index, { mainSteps, splitFrom }) => index === mainSteps && !splitFrom);
  await open(laptop, path);
  await waitForSection(laptop);
  await goToStep(laptop, section, section.mainSteps - 1);
  await advanceStep(laptop);
  await pollLastEvent().toMatchObject({ screen: section.cardsScreen });
  await goToStep(laptop, section, section.mainSteps);
  await laptop.keyboard.press('ArrowRight');
  await pollLastEvent().toMatchObject({ choice: 'seen' });
  const article = readDeeperSections('5.1').find(({ steps }) => steps[0]?.isGuess)!;
  await openArticle(laptop, `learn/5.1/${article.id}/`);
  await articleOptionButtons(laptop, 'guess').first().click();
  for (const { id } of [article.steps[2]!, article.steps[1]!]) {
    await scrollToId(laptop, id);
    await pollLastEvent().toMatchObject({ step: id });
  }
  const splitSection = readStepSections().find(({ splitFrom = section.id }) => splitFrom !== section.id);
  if (splitSection) {
    await open(laptop, `learn/${splitSection.module}/${splitSection.splitFrom}/`);
    await buttonNamed(laptop, 'Skip section').tap();
    const prompt = firstHalfPromptKey(splitSection.splitFrom ?? '');
    await pollLastEvent().toMatchObject({ prompt });
  }
  for (const page of [laptop, phone]) await joinSync(page, code);
  await syncNow(phone);
  await expect(syncStatusRegion(phone)).toContainText('Synced');
  await expect(syncStatusRegion(phone)).not.toContainText(/damaged|newer version/);
  expect((await dumpDatabase(phone)).events).toEqual((await dumpDatabase(laptop)).events);

  await open(phone, path);
  await expect(phone.getByText(/^From memory · 1 of/)).toBeVisible();
  await open(phone, `learn/5.1/${article.id}/`);
  await expect(phone.locator(`[id="${article.steps[1]?.id}"]`)).toBeFocused();
});

test('the last release and this version agree on what is done and passed', async ({
  page: laptop,
  newDevice,
  code,
}) => {
  const phone = await newDevice(lastRelease);
  for (const page of [laptop, phone]) await joinSync(page, code);
  await open(laptop, 'check/5.1/');
  await takeCheckMissingOne(laptop, '5.1');
  await syncBothDevices(laptop, phone);
  await open(phone, 'learn/5.2/agreeing-on-one-value/');
  await waitForSection(phone);
  await buttonNamed(phone, 'Skip section').click();
  await expect.poll(() => readStoredRow(phone, 'section', 'agreeing-on-one-value')).toMatchObject({ isSkipped: true });
  await syncBothDevices(phone, laptop);
  for (const page of [laptop, phone]) {
    await open(page, 'you/record/');
    const modules = page.getByRole('list', { name: 'Modules' }).getByRole('link');
    await expect(modules).toContainText([/\b(\d+) of \1\b.*passed/i, /1 of \d+.*1 skipped/]);
  }
});

test('the last release shows this version’s quiz and exam results, and doesn’t take them for checks', async ({
  page: laptop,
  newDevice,
  code,
}) => {
  const phone = await newDevice(lastRelease);
  await phone.clock.setFixedTime(firstMorning);
  await fixCheckSeed(laptop.context());
  for (const page of [laptop, phone]) await joinSync(page, code);
  const results: { readonly path: string; readonly title: string }[] = [];
  for (const [path, take, missCount, title] of [
    ['quiz/partial-failure/', takeQuiz, 1, 'Passed: 4 of 5'],
    ['quiz/raft/', takeQuiz, 2, 'Not passed: 3 of 5'],
    ['exam/', takeExam, 2, 'You got 18 of 20'],
  ] as const) {
    await open(laptop, path);
    await take(laptop, missCount);
    await expect(laptop).toHaveURL(/#[^/]+$/);
    results.push({ path: path + new URL(laptop.url()).hash, title });
  }
  await syncBothDevices(laptop, phone);
  expect(await readStoredRows(phone, 'check')).toEqual([]);
  for (const { path, title } of results) {
    await open(phone, path);
    await expect(phone.getByRole('heading', { name: title, exact: true })).toBeVisible();
  }
});

test('the last release shows practice that was put off, and agrees on what has been read and passed', async ({
  page: laptop,
  newDevice,
  site,
  code,
}) => {
  const phone = await newDevice(lastRelease);
  await phone.clock.setFixedTime(studiedMorning);
  await restoreStudiedWeeks(laptop, site.url);
  await open(laptop, '');
  await buttonNamed(laptop, 'Not today').click();
  await expect(laptop.getByRole('link', { name: /Not today/ })).toBeVisible();
  for (const page of [laptop, phone]) await joinSync(page, code);
  await syncBothDevices(laptop, phone);
  const readStanding = async (page: Page) => ({
    read: (await readStoredRows(page, 'section')).map(({ section, isRead }) => [section, isRead]),
    results: (await readStoredRows(page, 'check')).map(({ result }) => result),
  });
  expect(await readStanding(phone)).toEqual(await readStanding(laptop));
  await open(phone, '');
  await expect(phone.getByText('Put off for today')).toBeVisible();
});
