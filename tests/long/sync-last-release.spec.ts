/** A phone that still runs the last release, or an older one, shares a storage with a laptop that runs this version. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { serve } from '#build/serve.mjs';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { firstHalfPrompt } from '#study/progress/course/split-sections.ts';
import { sample } from '#tests/released/samples.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import {
  CONCEPT_CARDS_RELEASE,
  DAY_LIST_RELEASE,
  DECKS_RELEASE,
  EXTRA_STEPS_RELEASE,
  IMPORTS_RELEASE,
  lacksHistory,
  LAST_RELEASE,
  LEVELS_RELEASE,
  PICTURE_RELEASE,
  PLAIN_TEXT_RELEASE,
  siteOfCommit,
  STEPS_RELEASE,
} from '#tests/support/other-commits.ts';
import { startGarage } from '#tests/support/sync/garage.ts';
import { startFakeGitHub } from '#tests/support/sync/fake-github.ts';
import { reasonToSkip } from '#tests/support/sync/install-servers.ts';
import { expect, open } from '../e2e/support/app-test.ts';
import { takeCheckMissingOne } from '../e2e/support/check-taker.ts';
import { openArticle, optionsIn, scrollToId } from '../e2e/support/article.ts';
import { deeperSections } from '../e2e/support/course.ts';
import { test } from '../e2e/support/devices-test.ts';
import { atStep, gradeCard, openReview, sectionIsOpen, showAnswer, turnPage } from '../e2e/support/learner.ts';
import { findStep, goToStep, sectionsInSteps } from '../e2e/support/open-step.ts';
import {
  askForMarkdown,
  button,
  expectPicture,
  openCard,
  saveCard,
  side,
  writeCardWithPicture,
} from '../e2e/support/own-cards.ts';
import { stored, storedRow } from '#tests/e2e/support/database.ts';
import { chooseWeekly, restoreFinished, restoreStudiedWeeks, studiedMorning } from '../e2e/support/studied-weeks.ts';
import { enterAccess, exchange, join, shownCode, status, syncNow } from '../e2e/support/syncing.ts';
import { olderReleases } from '../e2e/support/release-tags.ts';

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
const detailsFor = (release: string) => (release === LAST_RELEASE ? {} : olderReleases);

for (const [release, name] of [
  [LAST_RELEASE, 'a repository'],
  [LAST_RELEASE, 'a bucket whose region only the server knows'],
  [PLAIN_TEXT_RELEASE, 'a bucket whose region only the server knows'],
] as const) {
  test(`${release} joins and syncs through ${name}`, detailsFor(release), async ({ page: laptop, browser, site }) => {
    test.skip(lacksHistory(release), `The history does not have ${release}.`);
    const isBucket = name !== 'a repository';
    test.skip(isBucket && reasonToSkip('garage') !== null, reasonToSkip('garage') ?? '');
    test.setTimeout(600_000);
    const old = await serve({ root: siteOfCommit(release) });
    const server = await (isBucket ? startGarage('*') : startFakeGitHub());
    const phones = await browser.newContext({ baseURL: old.url, serviceWorkers: 'block' });
    try {
      const { access } = await server.newStorage();
      await restoreStudiedWeeks(laptop, site.url);
      await enterAccess(laptop, access);
      await expect(status(laptop)).toContainText(/Sent \d+ answers and changes/);
      const code = await shownCode(laptop);
      await phones.clock.setFixedTime(studiedMorning);
      const phone = await phones.newPage();
      await join(phone, code);
      expect(await shownCode(phone)).toBe(code);
      const before = (await stored(laptop)).events.length;
      for (const page of [phone, laptop]) {
        await openReview(page);
        await gradeCard(page, 'Good');
      }
      for (const page of [phone, laptop, phone]) {
        await open(page, 'you/sync/');
        await syncNow(page);
      }
      const { events } = await stored(laptop);
      expect(events).toHaveLength(before + 2);
      expect((await stored(phone)).events).toEqual(events);
      await expect(status(phone)).not.toContainText('damaged');

      // The bucket now moves into a folder, which only the older release has to refuse.
      if (access.kind !== 's3' || release !== PLAIN_TEXT_RELEASE) return;
      await laptop.getByRole('button', { name: 'Change access key or URL' }).click();
      await laptop.getByLabel('Bucket URL').fill(`${access.address}/apps`);
      await laptop.getByRole('button', { name: 'Test and save' }).click();
      await expect(status(laptop)).toContainText(`Sent ${events.length} answers and changes`);
      await phone.getByRole('button', { name: 'Enter another code' }).click();
      await phone.getByLabel('Or paste the code').fill(await shownCode(laptop));
      await phone.getByRole('button', { name: 'Join', exact: true }).click();
      await expect(phone.getByRole('dialog')).toContainText('Update Quorum on this device first');
    } finally {
      await Promise.all([phones.close(), server.stop(), old.close()]);
    }
  });
}

test(
  'ac334263 takes a repair that it does not know for no round',
  olderReleases,
  async ({ page: laptop, newDevice, code }) => {
    const phone = await newDevice(STEPS_RELEASE);
    await open(laptop, 'puzzles/the-stand-in/');
    for (const name of ['Story', 'Fix']) await button(laptop, name).tap();
    await laptop.getByRole('switch', { name: /^Reads wait/ }).check();
    await button(laptop, 'Test my fix').tap();
    const kinds = async (page: Page) => (await stored(page)).events.map(({ kind }) => kind);
    await expect.poll(() => kinds(laptop)).toContain('puzzleSolved');
    for (const page of [laptop, phone]) {
      await join(page, code);
      await syncNow(page);
      await expect(status(page)).not.toContainText(/damaged|newer version/);
    }
    await expect.poll(() => kinds(phone)).toContain('puzzleSolved');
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
  formats = false,
): Promise<void> {
  await openCard(page, question);
  await button(page, 'Edit').tap();
  await side(page, 'Answer').fill(change(await side(page, 'Answer').inputValue()));
  if (formats) await askForMarkdown(page);
  await saveCard(page);
}

async function importRows(page: Page, count: number): Promise<void> {
  await open(page, 'cards/import/');
  await page.getByLabel('paste rows').fill('Lease?\tA lock\nWAL?\tA log\n# of nodes?\ta*b*c <br> $5 or $6');
  await button(page, /^Preview (the )?rows$/).tap();
  await button(page, `Import ${count} cards`).tap();
  await button(page, /^Undo (the )?import$/).waitFor();
}

test(
  'a release without formatting and pictures takes neither from a card',
  olderReleases,
  async ({ page: laptop, newDevice, code }) => {
    const phone = await newDevice(PLAIN_TEXT_RELEASE);
    const tablet = await newDevice();
    const syncAll = async (...pages: Page[]) => {
      for (const page of pages) {
        await open(page, 'you/sync/');
        await syncNow(page);
        await expect(status(page)).toContainText('Synced');
        await expect(status(page)).not.toContainText(/damaged|newer version|another key/);
      }
    };

    await test.step('a plain card of that release keeps its look', async () => {
      await importRows(phone, 3);
      for (const page of [phone, laptop]) await join(page, code);
      await syncAll(phone, laptop);
      await expect(await openCard(laptop, '# of nodes?')).toContainText('a*b*c <br> $5 or $6');
    });

    await test.step('it syncs beside the pictures, and finds the same gaps in a formatted card', async () => {
      await writeCardWithPicture(laptop, '**Raft** has {{c1::terms}} and `{{c2::votes}}`', 'Like this:', 1);
      for (const question of ['Lease?', 'WAL?']) await editAnswer(laptop, question, (answer) => `**${answer}**`, true);
      await syncAll(laptop, phone);
      await open(phone, 'cards/?from=mine');
      await expect(phone.getByRole('list', { name: 'Cards' }).getByRole('button', { name: 'Raft' })).toHaveCount(2);
    });

    await test.step('its edit arrives, and its repeated import strips nothing', async () => {
      await editAnswer(phone, 'Lease?', (answer) => `${answer} that expires`);
      await syncAll(phone, laptop);
      await importRows(phone, 2);
      await syncAll(phone, laptop);
      await join(tablet, code);
      await syncAll(tablet);
      for (const page of [laptop, tablet]) {
        const lease = await openCard(page, 'Lease?');
        await expect(lease.locator('strong', { hasText: 'A lock' })).toBeVisible();
        await expect(lease).toContainText('that expires');
        await expectPicture(await openCard(page, 'Raft'), 1);
      }
    });
  },
);

test(
  'the first release with pictures follows bundles that grow, and none of its own is changed',
  olderReleases,
  async ({ page: laptop, newDevice, code, github }) => {
    const phone = await newDevice(PICTURE_RELEASE);
    const bundles = () =>
      [...github.repositories.values()].flatMap((files) => [...files].filter(([name]) => name.endsWith('.img')));
    const send = async (from: Page, to: Page, question: string, seed: number) => {
      await writeCardWithPicture(from, question, 'This one:', seed);
      await exchange(from, to);
      await expectPicture(await openCard(to, question), seed);
    };
    for (const page of [phone, laptop]) await join(page, code);
    await send(phone, laptop, 'Which term?', 1);
    const [ofPhone] = bundles();
    await send(laptop, phone, 'Which log?', 2);
    await send(laptop, phone, 'Which vote?', 3);
    expect(bundles()).toHaveLength(2);
    const before = bundles();
    await send(phone, laptop, 'Which lease?', 4);
    expect(bundles()).toEqual([ofPhone, before[1], expect.anything()]);
    expect((await stored(phone)).events).toEqual((await stored(laptop)).events);
    expect(github.requests.filter(({ method }) => method === 'DELETE')).toEqual([]);
  },
);

for (const release of releasesWithSteps) {
  test(
    `${release} exchanges pictures and all that its backup holds, and calls nothing damaged`,
    detailsFor(release),
    async ({ page: laptop, newDevice, code }) => {
      const phone = await newDevice(release);
      await restoreBackup(phone, '', sample(`backup-${release}.jsonl`));
      for (const page of [phone, laptop]) await join(page, code);
      for (const [seed, [from, to]] of (
        [
          [phone, laptop],
          [laptop, phone],
        ] as const
      ).entries()) {
        await writeCardWithPicture(from, `Which term ${seed}?`, 'This one:', seed);
        for (const page of [from, to]) {
          await open(page, 'you/sync/');
          await syncNow(page);
          await expect(status(page)).toContainText('Synced');
          await expect(status(page)).not.toContainText(
            /damaged|newer version|another key|larger than|(cannot|can’t) use/,
          );
        }
        await expectPicture(await openCard(to, `Which term ${seed}?`), seed);
      }
      expect((await stored(phone)).events).toEqual((await stored(laptop)).events);
    },
  );
}

for (const release of releasesWithSteps) {
  test(
    `${release} follows a place at the cards, and passes on extra steps, places in a text and a finished first half`,
    detailsFor(release),
    async ({ page: laptop, newDevice, code }) => {
      const phone = await newDevice(release);
      const lastStored = () => expect.poll(async () => (await stored(laptop)).events.at(-1));
      const { path, section } = findStep((_, at, { mainSteps, splitFrom }) => at === mainSteps && !splitFrom);
      await open(laptop, path);
      await sectionIsOpen(laptop);
      await goToStep(laptop, section, section.mainSteps - 1);
      await turnPage(laptop);
      await lastStored().toMatchObject({ screen: section.cardsScreen });
      await goToStep(laptop, section, section.mainSteps);
      await laptop.keyboard.press('ArrowRight');
      await lastStored().toMatchObject({ choice: 'seen' });
      const text = deeperSections('5.1').find(({ steps }) => steps[0]?.isGuess)!;
      await openArticle(laptop, `learn/5.1/${text.id}/`);
      await optionsIn(laptop, 'guess').first().click();
      for (const { id } of [text.steps[2]!, text.steps[1]!]) {
        await scrollToId(laptop, id);
        await lastStored().toMatchObject({ step: id });
      }
      const split = sectionsInSteps().find(({ splitFrom = section.id }) => splitFrom !== section.id);
      if (split) {
        await open(laptop, `learn/${split.module}/${split.splitFrom}/`);
        await button(laptop, 'Skip section').tap();
        const prompt = firstHalfPrompt(split.splitFrom ?? '');
        await lastStored().toMatchObject({ prompt });
      }
      for (const page of [laptop, phone]) await join(page, code);
      await syncNow(phone);
      await expect(status(phone)).toContainText('Synced');
      await expect(status(phone)).not.toContainText(/damaged|newer version/);
      expect((await stored(phone)).events).toEqual((await stored(laptop)).events);

      await open(phone, path);
      await expect(phone.getByText(/^From memory · 1 of/)).toBeVisible();
      await open(phone, `learn/5.1/${text.id}/`);
      const hasArticles = release === LAST_RELEASE || release === LEVELS_RELEASE;
      if (hasArticles) await expect(phone.locator(`[id="${text.steps[1]?.id}"]`)).toBeFocused();
      else await atStep(phone, 2);
    },
  );
}

test(
  'a release without weekly reviews goes on asking daily, and passes the choice on in its backup',
  olderReleases,
  async ({ page: laptop, newDevice, code, site }) => {
    const phone = await newDevice(PICTURE_RELEASE);
    await restoreFinished(laptop, site.url);
    await chooseWeekly(laptop, 'On Mondays');
    const saturday = studiedMorning.getTime() + 3 * DAY_MS;
    const tablet = await newDevice();
    for (const page of [laptop, phone, tablet]) await page.clock.setFixedTime(saturday);
    for (const page of [laptop, phone]) await join(page, code);
    await openReview(phone);
    await gradeCard(phone, 'Good');
    for (const page of [phone, laptop]) {
      await open(page, 'you/sync/');
      await syncNow(page);
      await expect(status(page)).toContainText('Synced');
      await expect(status(page)).not.toContainText(/damaged|newer version/);
    }
    expect((await stored(phone)).events).toEqual((await stored(laptop)).events);

    await open(phone, 'you/settings/');
    await expect(phone.getByLabel('New cards a day')).toBeVisible();
    const [file] = await Promise.all([phone.waitForEvent('download'), button(phone, 'Save a backup').click()]);
    await restoreBackup(tablet, site.url, readFileSync(await file.path(), 'utf8'));
    for (const page of [laptop, tablet]) {
      await open(page, '');
      await expect(page.getByText('Your next review is on Monday 23 March')).toBeVisible();
    }
  },
);

test(`${LAST_RELEASE} keeps a deadline’s weekdays and a day of cramming, and passes them on`, async ({
  page: laptop,
  newDevice,
  code,
}) => {
  const phone = await newDevice(LAST_RELEASE);
  await open(laptop, 'you/settings/#deadline');
  const date = laptop.getByLabel('Ready by');
  await date.fill((await date.getAttribute('max')) ?? '');
  await laptop.getByRole('checkbox', { name: 'Saturday' }).check();
  await expect.poll(() => storedRow(laptop, 'settings', 'all')).toMatchObject({ readyByWeekdays: 0b010_0000 });
  await open(laptop, 'cards/cram/');
  await showAnswer(laptop);
  await button(laptop, 'Got it').click();
  await expect.poll(async () => (await stored(laptop)).events.at(-1)).toMatchObject({ kind: 'cardsCrammed' });
  for (const page of [laptop, phone]) await join(page, code);
  await exchange(laptop, phone);
  await expect(status(phone)).not.toContainText('damaged');

  await open(phone, 'you/settings/#deadline');
  await phone.getByLabel('What to learn by then').selectOption('5.2');
  await expect.poll(() => storedRow(phone, 'settings', 'all')).toMatchObject({ readyByModule: '5.2' });
  await exchange(phone, laptop);
  expect((await stored(phone)).events).toEqual((await stored(laptop)).events);
  expect(await storedRow(laptop, 'settings', 'all')).toMatchObject({
    readyByModule: '5.2',
    readyByWeekdays: 0b010_0000,
  });
});

for (const release of [LAST_RELEASE, LEVELS_RELEASE, DECKS_RELEASE, DAY_LIST_RELEASE]) {
  test(
    `${release} and this version agree on what is done and passed`,
    detailsFor(release),
    async ({ page: laptop, newDevice, code }) => {
      const phone = await newDevice(release);
      for (const page of [laptop, phone]) await join(page, code);
      await open(laptop, 'check/5.1/');
      await takeCheckMissingOne(laptop, '5.1');
      await exchange(laptop, phone);
      await open(phone, 'learn/5.2/agreeing-on-one-value/');
      await sectionIsOpen(phone);
      await button(phone, 'Skip section').click();
      await expect.poll(() => storedRow(phone, 'section', 'agreeing-on-one-value')).toMatchObject({ isSkipped: true });
      await exchange(phone, laptop);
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
  olderReleases,
  async ({ page: laptop, newDevice, code }) => {
    const phone = await newDevice(LEVELS_RELEASE);
    for (const [page, words] of [
      [laptop, 'four+fundamental+difficulties'],
      [phone, 'It+stays+saved+commits'],
    ] as const) {
      await open(page, 'learn/5.1/two-machines-is-enough/');
      await sectionIsOpen(page);
      await button(page, 'Skip section').click();
      await button(page, 'Undo and read it').waitFor();
      await open(page, `review/?q=${words}`);
      await gradeCard(page, 'Good');
      await page.getByText('Done with these cards').waitFor();
      await join(page, code);
    }
    await exchange(laptop, phone);
    await exchange(phone, laptop);
    const { events } = await stored(laptop);
    for (const card of ['four-difficulties-named', 'lost-answer-keeps-commit']) {
      expect(JSON.stringify(events)).toContain(card);
    }
    expect((await stored(phone)).events).toEqual(events);
    for (const page of [laptop, phone]) {
      await expect(status(page)).not.toContainText('damaged');
      await openReview(page);
      await gradeCard(page, 'Good');
    }
  },
);
