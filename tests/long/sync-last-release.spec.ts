/** Syncs a phone that still runs the last release, or an older one, with a laptop that runs this version. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { serve } from '#build/serve.mjs';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { firstHalfPromptKey } from '#study/progress/course/split-sections.ts';
import { sample } from '#tests/released/samples.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import {
  CONCEPT_CARDS_RELEASE,
  DAY_LIST_RELEASE,
  DECKS_RELEASE,
  EXTRA_STEPS_RELEASE,
  IMPORTS_RELEASE,
  isGitHistoryMissing,
  LAST_RELEASE,
  LEVELS_RELEASE,
  IMAGE_SYNC_RELEASE,
  PLAIN_TEXT_RELEASE,
  ensureCommitSite,
  STEPS_RELEASE,
} from '#tests/support/other-commits.ts';
import { startGarage } from '#tests/support/sync/garage.ts';
import { startFakeGitHub } from '#tests/support/sync/fake-github.ts';
import { getServerSkipReason } from '#tests/support/sync/install-servers.ts';
import { expect, open } from '../e2e/support/app-test.ts';
import { takeCheckMissingOne } from '../e2e/support/check-taker.ts';
import { openArticle, articleOptionButtons, scrollToId } from '../e2e/support/article.ts';
import { readDeeperSections } from '../e2e/support/course.ts';
import { test } from '../e2e/support/devices-test.ts';
import { waitForStep, gradeCard, openReview, waitForSection, showAnswer, advanceStep } from '../e2e/support/learner.ts';
import { findStep, goToStep, readStepSections } from '../e2e/support/open-step.ts';
import {
  enableMarkdown,
  buttonNamed,
  expectImage,
  openOwnCard,
  saveCard,
  cardSideField,
  writeCardWithImage,
} from '../e2e/support/own-cards.ts';
import { dumpDatabase, readStoredRow } from '#tests/e2e/support/database.ts';
import {
  chooseWeeklyReview,
  restoreFinishedCourse,
  restoreStudiedWeeks,
  studiedMorning,
} from '../e2e/support/studied-weeks.ts';
import {
  submitSyncAccess,
  syncBothDevices,
  joinSync,
  revealSyncCode,
  syncStatusRegion,
  syncNow,
} from '../e2e/support/syncing.ts';
import { olderReleasesTag } from '../e2e/support/release-tags.ts';

test.use({ serviceWorkers: 'block' });

const releasesWithSteps = [
  LAST_RELEASE,
  LEVELS_RELEASE,
  DECKS_RELEASE,
  DAY_LIST_RELEASE,
  CONCEPT_CARDS_RELEASE,
  EXTRA_STEPS_RELEASE,
  IMPORTS_RELEASE,
  STEPS_RELEASE,
];
const getTestDetails = (release: string) => (release === LAST_RELEASE ? {} : olderReleasesTag);

for (const [release, name] of [
  [LAST_RELEASE, 'a repository'],
  [LAST_RELEASE, 'a bucket whose region only the server knows'],
  [PLAIN_TEXT_RELEASE, 'a bucket whose region only the server knows'],
] as const) {
  test(
    `${release} joins and syncs through ${name}`,
    getTestDetails(release),
    async ({ page: laptop, browser, site }) => {
      test.skip(isGitHistoryMissing(release), `The history does not have ${release}.`);
      const isBucket = name !== 'a repository';
      test.skip(isBucket && getServerSkipReason('garage') !== null, getServerSkipReason('garage') ?? '');
      test.setTimeout(600_000);
      const oldSite = await serve({ root: ensureCommitSite(release) });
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

        // Now move the storage into a folder in the bucket. This only applies to the older release, which has to reject
        // it.
        if (access.kind !== 's3' || release !== PLAIN_TEXT_RELEASE) return;
        await laptop.getByRole('button', { name: 'Change access key or URL' }).click();
        await laptop.getByLabel('Bucket URL').fill(`${access.address}/apps`);
        await laptop.getByRole('button', { name: 'Test and save' }).click();
        await expect(syncStatusRegion(laptop)).toContainText(`Sent ${events.length} answers and changes`);
        await phone.getByRole('button', { name: 'Enter another code' }).click();
        await phone.getByLabel('Or paste the code').fill(await revealSyncCode(laptop));
        await phone.getByRole('button', { name: 'Join', exact: true }).click();
        await expect(phone.getByRole('dialog')).toContainText('Update Quorum on this device first');
      } finally {
        await Promise.all([phoneContext.close(), server.stop(), oldSite.close()]);
      }
    },
  );
}

test(
  'ac334263 doesn’t count a fix that it doesn’t know as a solved round',
  olderReleasesTag,
  async ({ page: laptop, newDevice, code }) => {
    const phone = await newDevice(STEPS_RELEASE);
    await open(laptop, 'puzzles/the-stand-in/');
    for (const name of ['Story', 'Fix']) await buttonNamed(laptop, name).tap();
    await laptop.getByRole('switch', { name: /^Reads wait/ }).check();
    await buttonNamed(laptop, 'Test my fix').tap();
    const readEventKinds = async (page: Page) => (await dumpDatabase(page)).events.map(({ kind }) => kind);
    await expect.poll(() => readEventKinds(laptop)).toContain('puzzleSolved');
    for (const page of [laptop, phone]) {
      await joinSync(page, code);
      await syncNow(page);
      await expect(syncStatusRegion(page)).not.toContainText(/damaged|newer version/);
    }
    await expect.poll(() => readEventKinds(phone)).toContain('puzzleSolved');
    await open(phone, 'puzzles/');
    await expect(phone.getByRole('link', { name: /The stand-in/ }).first()).toContainText('tried');
    await open(phone, 'puzzles/the-stand-in/');
    await expect(phone.getByText('1 of 3', { exact: true })).toBeVisible();
  },
);

async function editAnswer(
  page: Page,
  question: string,
  change: (answer: string) => string,
  shouldEnableMarkdown = false,
): Promise<void> {
  await openOwnCard(page, question);
  await buttonNamed(page, 'Edit').tap();
  await cardSideField(page, 'Answer').fill(change(await cardSideField(page, 'Answer').inputValue()));
  if (shouldEnableMarkdown) await enableMarkdown(page);
  await saveCard(page);
}

async function importRows(page: Page, count: number): Promise<void> {
  await open(page, 'cards/import/');
  await page.getByLabel('paste rows').fill('Lease?\tA lock\nWAL?\tA log\n# of nodes?\ta*b*c <br> $5 or $6');
  await buttonNamed(page, /^Preview (the )?rows$/).tap();
  await buttonNamed(page, `Import ${count} cards`).tap();
  await buttonNamed(page, /^Undo (the )?import$/).waitFor();
}

test(
  'a release without Markdown or images doesn’t strip either from a card',
  olderReleasesTag,
  async ({ page: laptop, newDevice, code }) => {
    const phone = await newDevice(PLAIN_TEXT_RELEASE);
    const tablet = await newDevice();
    const syncAll = async (...pages: Page[]) => {
      for (const page of pages) {
        await open(page, 'you/sync/');
        await syncNow(page);
        await expect(syncStatusRegion(page)).toContainText('Synced');
        await expect(syncStatusRegion(page)).not.toContainText(/damaged|newer version|another key/);
      }
    };

    await test.step('a plain-text card from that release looks the same in this version', async () => {
      await importRows(phone, 3);
      for (const page of [phone, laptop]) await joinSync(page, code);
      await syncAll(phone, laptop);
      await expect(await openOwnCard(laptop, '# of nodes?')).toContainText('a*b*c <br> $5 or $6');
    });

    await test.step('that release syncs despite the images, and finds the same cloze deletions in a formatted card', async () => {
      await writeCardWithImage(laptop, '**Raft** has {{c1::terms}} and `{{c2::votes}}`', 'Like this:', 1);
      for (const question of ['Lease?', 'WAL?']) await editAnswer(laptop, question, (answer) => `**${answer}**`, true);
      await syncAll(laptop, phone);
      await open(phone, 'cards/?from=mine');
      await expect(phone.getByRole('list', { name: 'Cards' }).getByRole('button', { name: 'Raft' })).toHaveCount(2);
    });

    await test.step('an edit from that release arrives, and repeating its import strips nothing', async () => {
      await editAnswer(phone, 'Lease?', (answer) => `${answer} that expires`);
      await syncAll(phone, laptop);
      await importRows(phone, 2);
      await syncAll(phone, laptop);
      await joinSync(tablet, code);
      await syncAll(tablet);
      for (const page of [laptop, tablet]) {
        const leaseCard = await openOwnCard(page, 'Lease?');
        await expect(leaseCard.locator('strong', { hasText: 'A lock' })).toBeVisible();
        await expect(leaseCard).toContainText('that expires');
        await expectImage(await openOwnCard(page, 'Raft'), 1);
      }
    });
  },
);

test(
  'the first release with images keeps up with growing bundles, and its own bundles are never changed',
  olderReleasesTag,
  async ({ page: laptop, newDevice, code, github }) => {
    const phone = await newDevice(IMAGE_SYNC_RELEASE);
    const listBundles = () =>
      [...github.repositories.values()].flatMap((files) => [...files].filter(([name]) => name.endsWith('.img')));
    const sendImageCard = async (from: Page, to: Page, question: string, seed: number) => {
      await writeCardWithImage(from, question, 'This one:', seed);
      await syncBothDevices(from, to);
      await expectImage(await openOwnCard(to, question), seed);
    };
    for (const page of [phone, laptop]) await joinSync(page, code);
    await sendImageCard(phone, laptop, 'Which term?', 1);
    const [phoneBundle] = listBundles();
    await sendImageCard(laptop, phone, 'Which log?', 2);
    await sendImageCard(laptop, phone, 'Which vote?', 3);
    expect(listBundles()).toHaveLength(2);
    const previousBundles = listBundles();
    await sendImageCard(phone, laptop, 'Which lease?', 4);
    expect(listBundles()).toEqual([phoneBundle, previousBundles[1], expect.anything()]);
    expect((await dumpDatabase(phone)).events).toEqual((await dumpDatabase(laptop)).events);
    expect(github.requests.filter(({ method }) => method === 'DELETE')).toEqual([]);
  },
);

for (const release of releasesWithSteps) {
  test(
    `${release} syncs images and everything in its backup, and reports nothing as damaged`,
    getTestDetails(release),
    async ({ page: laptop, newDevice, code }) => {
      const phone = await newDevice(release);
      await restoreBackup(phone, '', sample(`backup-${release}.jsonl`));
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
          await expect(syncStatusRegion(page)).not.toContainText(
            /damaged|newer version|another key|larger than|(cannot|can’t) use/,
          );
        }
        await expectImage(await openOwnCard(to, `Which term ${seed}?`), seed);
      }
      expect((await dumpDatabase(phone)).events).toEqual((await dumpDatabase(laptop)).events);
    },
  );
}

for (const release of releasesWithSteps) {
  test(
    `${release} resumes at a section’s cards, and preserves extra steps, article positions and a finished first half`,
    getTestDetails(release),
    async ({ page: laptop, newDevice, code }) => {
      const phone = await newDevice(release);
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
      const hasArticles = release === LAST_RELEASE || release === LEVELS_RELEASE;
      if (hasArticles) await expect(phone.locator(`[id="${article.steps[1]?.id}"]`)).toBeFocused();
      else await waitForStep(phone, 2);
    },
  );
}

test(
  'a release without weekly reviews keeps reviewing daily, and preserves the setting in its backup',
  olderReleasesTag,
  async ({ page: laptop, newDevice, code, site }) => {
    const phone = await newDevice(IMAGE_SYNC_RELEASE);
    await restoreFinishedCourse(laptop, site.url);
    await chooseWeeklyReview(laptop, 'On Mondays');
    const saturday = studiedMorning.getTime() + 3 * DAY_MS;
    const tablet = await newDevice();
    for (const page of [laptop, phone, tablet]) await page.clock.setFixedTime(saturday);
    for (const page of [laptop, phone]) await joinSync(page, code);
    await openReview(phone);
    await gradeCard(phone, 'Good');
    for (const page of [phone, laptop]) {
      await open(page, 'you/sync/');
      await syncNow(page);
      await expect(syncStatusRegion(page)).toContainText('Synced');
      await expect(syncStatusRegion(page)).not.toContainText(/damaged|newer version/);
    }
    expect((await dumpDatabase(phone)).events).toEqual((await dumpDatabase(laptop)).events);

    await open(phone, 'you/settings/');
    await expect(phone.getByLabel('New cards a day')).toBeVisible();
    const [download] = await Promise.all([phone.waitForEvent('download'), buttonNamed(phone, 'Save a backup').click()]);
    await restoreBackup(tablet, site.url, readFileSync(await download.path(), 'utf8'));
    for (const page of [laptop, tablet]) {
      await open(page, '');
      await expect(page.getByText('Your next review is on Monday 23 March')).toBeVisible();
    }
  },
);

test(`${LAST_RELEASE} preserves a deadline’s weekdays and a day of cramming, and syncs them back`, async ({
  page: laptop,
  newDevice,
  code,
}) => {
  const phone = await newDevice(LAST_RELEASE);
  await open(laptop, 'you/settings/#deadline');
  const dateField = laptop.getByLabel('Ready by');
  await dateField.fill((await dateField.getAttribute('max')) ?? '');
  await laptop.getByRole('checkbox', { name: 'Saturday' }).check();
  await expect.poll(() => readStoredRow(laptop, 'settings', 'all')).toMatchObject({ readyByWeekdays: 0b010_0000 });
  await open(laptop, 'cards/cram/');
  await showAnswer(laptop);
  await buttonNamed(laptop, 'Got it').click();
  await expect.poll(async () => (await dumpDatabase(laptop)).events.at(-1)).toMatchObject({ kind: 'cardsCrammed' });
  for (const page of [laptop, phone]) await joinSync(page, code);
  await syncBothDevices(laptop, phone);
  await expect(syncStatusRegion(phone)).not.toContainText('damaged');

  await open(phone, 'you/settings/#deadline');
  await phone.getByLabel('What to learn by then').selectOption('5.2');
  await expect.poll(() => readStoredRow(phone, 'settings', 'all')).toMatchObject({ readyByModule: '5.2' });
  await syncBothDevices(phone, laptop);
  expect((await dumpDatabase(phone)).events).toEqual((await dumpDatabase(laptop)).events);
  expect(await readStoredRow(laptop, 'settings', 'all')).toMatchObject({
    readyByModule: '5.2',
    readyByWeekdays: 0b010_0000,
  });
});

for (const release of [LAST_RELEASE, LEVELS_RELEASE, DECKS_RELEASE, DAY_LIST_RELEASE]) {
  test(
    `${release} and this version agree on what is done and passed`,
    getTestDetails(release),
    async ({ page: laptop, newDevice, code }) => {
      const phone = await newDevice(release);
      for (const page of [laptop, phone]) await joinSync(page, code);
      await open(laptop, 'check/5.1/');
      await takeCheckMissingOne(laptop, '5.1');
      await syncBothDevices(laptop, phone);
      await open(phone, 'learn/5.2/agreeing-on-one-value/');
      await waitForSection(phone);
      await buttonNamed(phone, 'Skip section').click();
      await expect
        .poll(() => readStoredRow(phone, 'section', 'agreeing-on-one-value'))
        .toMatchObject({ isSkipped: true });
      await syncBothDevices(phone, laptop);
      for (const page of [laptop, phone]) {
        await open(page, 'you/');
        const modules = page.getByRole('list', { name: 'Modules' }).getByRole('link');
        await expect(modules).toContainText([/\b(\d+) of \1\b.*passed/i, /1 of \d+.*1 skipped/]);
      }
    },
  );
}

test(
  'c0e35a39 and this version each keep the grade of a card that only the other has',
  olderReleasesTag,
  async ({ page: laptop, newDevice, code }) => {
    const phone = await newDevice(LEVELS_RELEASE);
    for (const [page, query] of [
      [laptop, 'four+fundamental+difficulties'],
      [phone, 'It+stays+saved+commits'],
    ] as const) {
      await open(page, 'learn/5.1/two-machines-is-enough/');
      await waitForSection(page);
      await buttonNamed(page, 'Skip section').click();
      await buttonNamed(page, 'Undo and read it').waitFor();
      await open(page, `review/?q=${query}`);
      await gradeCard(page, 'Good');
      await page.getByText('Done with these cards').waitFor();
      await joinSync(page, code);
    }
    await syncBothDevices(laptop, phone);
    await syncBothDevices(phone, laptop);
    const { events } = await dumpDatabase(laptop);
    for (const card of ['four-difficulties-named', 'lost-answer-keeps-commit']) {
      expect(JSON.stringify(events)).toContain(card);
    }
    expect((await dumpDatabase(phone)).events).toEqual(events);
    for (const page of [laptop, phone]) {
      await expect(syncStatusRegion(page)).not.toContainText('damaged');
      await openReview(page);
      await gradeCard(page, 'Good');
    }
  },
);
