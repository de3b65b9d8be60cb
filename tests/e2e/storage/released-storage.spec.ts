/** Opens this version in a browser whose storage is exactly as each release left it, with work still unfinished. */
import type { Page } from '@playwright/test';
import { assert } from '#base/assert.ts';
import type { TrackIndex } from '#content/compiled.ts';
import { buildCheck, findNextItem } from '#study/assessment/assessment.ts';
import { findOpenAttempt } from '#study/assessment/attempt.ts';
import { replaceRemovedItems } from '#study/assessment/substitutes.ts';
import { buildDrillFromMetadata } from '#study/drills/build-drill.ts';
import { buildExam } from '#study/progress/course/build-quizzes.ts';
import { releasesWithSync, sample } from '#tests/released/samples.ts';
import { buildRestoreScript, listDumpEvents, readStorageDump } from '#tests/released/storage-dump.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import { expect, open, test } from '#tests/e2e/support/app-test.ts';
import { sentenceRadio } from '#tests/e2e/support/case-taker.ts';
import { answerItem } from '#tests/e2e/support/check-taker.ts';
import { readCheckBank, readCourseModules, readShippedContent, readShippedDeck } from '#tests/e2e/support/course.ts';
import { dumpDatabase, readStoredRows } from '#tests/e2e/support/database.ts';
import { reviewCounter, stepIndicator } from '#tests/e2e/support/learner.ts';
import { buttonNamed, cardSideField, openOwnCard } from '#tests/e2e/support/own-cards.ts';
import { submitAnswer } from '#tests/e2e/support/quiz-taker.ts';
import { studiedMorning } from '#tests/e2e/support/studied-weeks.ts';
import { tagWalkCases } from '#tests/e2e/support/walk.ts';

const recordingDays: Readonly<Record<string, string>> = { '09e7db29': '2027-02-22', eb527198: '2027-01-11' };

/** Returns the morning on which a release's sample was recorded. */
const getRecordingTime = (release: string): Date =>
  new Date(`${recordingDays[release] ?? '2027-01-07'}T09:00:00+01:00`);

async function restoreReleaseStorage(page: Page, release: string): Promise<void> {
  await page.context().clock.setFixedTime(getRecordingTime(release));
  await page.goto('version.json');
  await page.evaluate(buildRestoreScript(release));
  // The server in the sample's sync code no longer exists.
  await page.evaluate(() => localStorage.removeItem('quorum.sync-code'));
}

/** The long suite opens the storage of the oldest and the latest release. */
const listReleaseKinds = (release: string): readonly string[] =>
  release === releasesWithSync[0] || release === releasesWithSync.at(-1) ? [release] : [];

for (const [release, details] of tagWalkCases(releasesWithSync, listReleaseKinds)) {
  test(`the log, a card, a draft and each position that ${release} stored are all there`, details, async ({ page }) => {
    const index = releasesWithSync.indexOf(release);
    await restoreReleaseStorage(page, release);
    await open(page, '');
    await expect(page.locator('[data-visitor=returning]')).toBeVisible();
    const dump = readStorageDump(release);
    // The app also logs whatever the release left in its journal, under an ID that ends with the entry's token.
    const isFromJournal = (id: string) => `quorum.journal.${id.split('-').at(-1)}` in dump.localStorage;
    const { events } = await dumpDatabase(page);
    expect(new Set(events.filter(({ id }) => !isFromJournal(id)))).toEqual(new Set(listDumpEvents(dump)));
    const card = await openOwnCard(page, 'Which diagram?');
    await expect(card).toContainText('This one:');
    if (index >= releasesWithSync.indexOf('37c2a1b7')) {
      await expect(card.locator('img')).toHaveJSProperty('naturalWidth', 12);
    }

    await open(page, 'cards/?from=mine');
    await buttonNamed(page, 'New card').first().tap();
    await page.getByRole('button', { name: /^Continue the draft/ }).tap();
    await expect(cardSideField(page, 'Answer')).toHaveValue('Not saved yet');
    await open(page, 'cards/cram/?module=5.1');
    // Each release crammed one card, which no longer counts if it has since been retired.
    const cramRounds = dump.localStorage['quorum.cram-rounds'] ?? '';
    const isRetired = readShippedDeck().tombstones.some(({ id }) => cramRounds.includes(`"${id}"`));
    await expect(reviewCounter(page)).toHaveText(isRetired ? /^0 of \d+ known$/ : /^1 of \d+ known$/);
    if (index < releasesWithSync.indexOf('ac334263')) return;
    await open(page, 'learn/5.3/copies-that-disagree/');
    // ac334263's third step is now an extra one, so its learner resumes at the main step that followed it.
    await expect(stepIndicator(page)).toHaveAccessibleName(release === 'ac334263' ? /^Step 4 of/ : /^Step 3 of/);
  });
}

test('an exam that 09e7db29 left after three answers can be finished', { tag: '@unsampled' }, async ({ page }) => {
  await restoreReleaseStorage(page, '09e7db29');
  await open(page, 'exam/#continue');
  const { keyConcepts } = readShippedContent<TrackIndex>('track');
  const banks = readCourseModules().map(({ id }) => readCheckBank(id));
  const exam = buildExam(keyConcepts, readShippedContent('quizzes'), banks);
  for (let number = 4; number <= 20; number++) {
    await expect(page.getByRole('img', { name: `${number - 1} answered` })).toBeVisible();
    // Questions that have been retired since then get substitutes.
    const attempt = (await readStoredRows(page, 'quiz')).find(({ result }) => result === null)!;
    const itemId = replaceRemovedItems(attempt, exam).items[number - 1];
    const item = banks.flatMap(({ items }) => items).find(({ id }) => id === itemId)!;
    await submitAnswer(page, { item, number, isCorrect: true });
  }
  // One of the first three answers was wrong.
  await expect(page.getByRole('heading', { name: 'You got 19 of 20' })).toBeVisible();
});

test('an explanation, a case, a review and a lab run that eb527198 left halfway carry on', async ({ page }) => {
  await restoreReleaseStorage(page, 'eb527198');
  await open(page, 'concepts/raft/explain/#follow-one-write');
  await expect(page.getByRole('textbox')).toHaveValue('One leader per term, because majorities overlap.');

  await open(page, 'questions/cases/');
  await buttonNamed(page, 'Continue').tap();
  await expect(sentenceRadio(page, 'find-rows')).toBeChecked();
  await buttonNamed(page, 'Continue').tap();
  await expect(page.getByRole('textbox')).toHaveValue('Nobody checks the first attempt.');

  await open(page, 'review/');
  await expect(reviewCounter(page)).toHaveText(/^3 of /);

  await open(page, 'lab/#protocol=paxos');
  await buttonNamed(page, 'Configure').tap();
  await page.getByText('Saved configurations', { exact: true }).tap();
  await page.getByRole('link', { name: 'B is down' }).tap();
  await expect(page.locator('[data-moment]')).toHaveText('161 ms · move 2');
});

async function finishCheck(page: Page, module: string): Promise<void> {
  const bank = readCheckBank(module);
  const check = buildCheck(bank);
  for (;;) {
    const attempt = findOpenAttempt((await readStoredRows(page, 'check')).filter((row) => row.module === module));
    const nextItem = attempt && findNextItem(replaceRemovedItems(attempt, check), check);
    if (!nextItem) return;
    assert('objective' in nextItem, 'a check has no cases');
    await answerItem(
      page,
      bank.items.find(({ id }) => id === nextItem.id) ?? buildDrillFromMetadata(nextItem),
      true,
      'Sure',
    );
    await expect(page.getByRole('img', { name: `${attempt.answers.length + 1} answered` })).toBeVisible();
    await page.getByRole('button', { name: /^(Next|See results)$/ }).tap();
  }
}

test(
  '3c1a735d’s open check with drills and retired questions can be passed',
  { tag: '@unsampled' },
  async ({ page }) => {
    await page.clock.setFixedTime(studiedMorning.getTime() + 600_000);
    await restoreBackup(page, '', sample('weeks-3c1a735d.jsonl'));
    await open(page, 'check/5.2/#continue');
    await finishCheck(page, '5.2');
    await expect(page.getByRole('heading', { name: 'Passed: 9 of 10' })).toBeVisible();
  },
);
