/**
 * The activities that a learner may be in the middle of when the browser is killed, each with a check that nothing
 * saved was lost.
 */
import type { Page } from '@playwright/test';
import type { Lesson } from '#content/lessons/lesson.ts';
import type { LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import { formatEventId } from '#study/progress/log/event-order.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import { serialiseBackup } from '#device/storage/backup/backup-text.ts';
import { expect, waitForInstall, waitForAppStart } from '#tests/e2e/support/app-test.ts';
import { readStartScriptUrl, type SiteBuild } from '#tests/e2e/support/builds.ts';
import { readModuleContent } from '#tests/e2e/support/course.ts';
import { currentReviewCard } from '#tests/e2e/support/learner.ts';
import { checkForNewVersion, runningScript, updatePrompt } from '#tests/e2e/support/replaceable-site.ts';
import { selectDumpRows, type DatabaseDump } from '#tests/e2e/support/database.ts';
import { getStudiedBackup, studiedMorning } from '#tests/e2e/support/studied-weeks.ts';
import { startRandomInput } from './random-input.ts';

/** The dependencies that an activity can use between two kills. */
export interface ActivityContext {
  readonly page: Page;
  readonly random: () => number;
  /** Publishes a different version of the site, and returns its build. */
  readonly publishUpdate: () => Promise<SiteBuild>;
  /** Called with each on-screen message that says something has been saved. */
  readonly onSavedMessage: (message: string) => void;
}

interface KillOutcome {
  /** The on-screen messages that said something had been saved, in order. */
  readonly savedMessages: readonly string[];
  /** The database before the activity started. */
  readonly before: DatabaseDump;
  /** The database after the kill and the restart. */
  readonly after: DatabaseDump;
  /** The start script's URL, which identifies the version that's running after the restart. */
  readonly runningScriptUrl: string;
}

export interface KillTestActivity {
  readonly name: string;
  /** Returns the URL path of the page where the activity takes place. */
  readonly path: (before: DatabaseDump) => string;
  /** Setup that has to finish before the browser may be killed. */
  readonly begin?: (page: Page) => Promise<void>;
  /** The element that shows when something has been saved, and the pattern that its text then matches. */
  readonly savedIndicator?: { readonly selector: string; readonly pattern: RegExp };
  /** The latest time for a random kill, because the activity has usually finished by then. */
  readonly maxDurationMs: number;
  readonly perform: (context: ActivityContext) => Promise<void>;
  /** Describes anything that was shown as saved but has been lost. Returns an empty string if nothing was lost. */
  readonly describeLoss: (outcome: KillOutcome) => string;
}

const readingActivity: KillTestActivity = {
  name: 'reading a section',
  path: (before) => `learn/${findUnreadSection(before).module}/${findUnreadSection(before).id}/`,
  savedIndicator: { selector: '[data-foot] a[data-primary]', pattern: /\w/ },
  maxDurationMs: 3000,
  perform: ({ page, random }) => startRandomInput(page, random),
  describeLoss: ({ savedMessages, before, after }) => {
    if (savedMessages.length === 0) return '';
    const section = findUnreadSection(before);
    const newEvents = listNewEvents(before, after);
    const isRead = newEvents.some((event) => event.kind === 'sectionRead' && event.section === section.id);
    const gradedCards = new Set(newEvents.flatMap((event) => (event.kind === 'cardGraded' ? [event.card] : [])));
    const losses = [
      ...section.recall.filter((card) => !gradedCards.has(card)),
      ...(isRead ? [] : ['that it was read']),
    ];
    return losses.length > 0 ? `section ${section.id}: ${losses.join(', ')}` : '';
  },
};

const reviewActivity: KillTestActivity = {
  name: 'reviewing',
  path: () => 'review/',
  savedIndicator: { selector: 'main header p', pattern: /^\d+ of \d+( · retry \d+)?/ },
  maxDurationMs: 2000,
  begin: async (page) => {
    // After a check, the review starts with a missed question instead of a card.
    const showCardButton = page.getByRole('button', { name: 'Show the card instead' });
    await expect(currentReviewCard(page).or(showCardButton)).toBeVisible();
    if (await showCardButton.isVisible()) await showCardButton.click();
    await expect(currentReviewCard(page)).toBeVisible();
  },
  perform: ({ page, random }) => startRandomInput(page, random),
  describeLoss: ({ savedMessages, before, after }) => {
    // The counter changes after each grade or undo has been saved.
    const savedCount = listNewEvents(before, after).filter(
      ({ kind }) => kind === 'cardGraded' || kind === 'gradeUndone',
    ).length;
    return savedCount < savedMessages.length
      ? `${savedMessages.length - savedCount} of ${savedMessages.length} answers`
      : '';
  },
};

const checkActivity: KillTestActivity = {
  name: 'taking a check',
  path: ({ events }) => `check/${moduleIds[events.length % moduleIds.length]}/`,
  savedIndicator: { selector: 'main [role=img]', pattern: /^Question/m },
  maxDurationMs: 2000,
  begin: (page) =>
    page
      .getByRole('button', { name: /^(Start|Continue|New attempt)$/ })
      .last()
      .click(),
  perform: ({ page, random }) => startRandomInput(page, random),
  describeLoss: ({ savedMessages, before, after }) => {
    const module = moduleIds[before.events.length % moduleIds.length];
    const attempts = selectDumpRows(after, 'check').filter((row) => row.module === module);
    const latestAttempt = attempts.toSorted((a, b) => b.startedAt - a.startedAt)[0];
    const reportedCount = Math.max(0, ...savedMessages.map(parseAnsweredCount));
    const savedCount = latestAttempt?.answers.length ?? 0;
    return savedCount < reportedCount ? `${reportedCount - savedCount} of ${reportedCount} answers` : '';
  },
};

/** Returns the number of answers that the progress bar reports as saved. */
const parseAnsweredCount = (message: string): number =>
  Number(/^Question \d+ of \d+, (\d+) answered/m.exec(message)?.[1] ?? 0);

const mergeActivity: KillTestActivity = {
  name: 'merging a backup',
  path: () => 'you/settings/',
  savedIndicator: { selector: 'main', pattern: /Progress restored \(\d+ answers/ },
  maxDurationMs: 1500,
  perform: async ({ page, random }) => {
    const file = {
      name: 'quorum.jsonl',
      mimeType: 'text/plain',
      buffer: Buffer.from(await createOtherPhoneBackup(random)),
    };
    await page.locator('input[type=file]').setInputFiles(file);
    await page.getByRole('dialog').getByRole('button', { name: 'Restore progress' }).click();
  },
  describeLoss: ({ savedMessages, before, after }) => {
    const reportedCount = Math.max(
      0,
      ...savedMessages.map((message) => Number(/Progress restored \((\d+) answers/.exec(message)?.[1] ?? 0)),
    );
    const savedCount = listNewEvents(before, after).length;
    return savedCount < reportedCount ? `${reportedCount - savedCount} of ${reportedCount} entries` : '';
  },
};

/** Creates a backup as if from another phone, by giving the first part of the same log new event IDs. */
async function createOtherPhoneBackup(random: () => number): Promise<string> {
  const device = `phone${Math.floor(random() * 1e9).toString(36)}`;
  const eventLines = (await getStudiedBackup()).trimEnd().split('\n').slice(1);
  const firstEvents = eventLines.slice(0, 50 + Math.floor(random() * 300)).map((line) => JSON.parse(line) as LogEvent);
  const otherPhoneEvents = firstEvents.map((event) => ({
    ...event,
    device,
    id: formatEventId({ device, seq: event.seq, nonce: 'killed' }),
  }));
  return serialiseBackup(otherPhoneEvents, device, studiedMorning.getTime());
}

const updateActivity: KillTestActivity = {
  name: 'updating',
  path: () => '',
  maxDurationMs: 4000,
  // Every earlier kill may have come before the install finished, and a page that isn't installed reloads after a
  // release.
  begin: waitForInstall,
  perform: async ({ page, publishUpdate, onSavedMessage }) => {
    const scriptUrl = readStartScriptUrl(await publishUpdate());
    await checkForNewVersion(page);
    await updatePrompt(page).click();
    await expect(runningScript(page)).toHaveAttribute('href', scriptUrl);
    await waitForAppStart(page);
    onSavedMessage(scriptUrl);
  },
  describeLoss: ({ savedMessages, runningScriptUrl }) =>
    savedMessages.includes(runningScriptUrl) || savedMessages.length === 0 ? '' : `version ${savedMessages.join()}`,
};

export const killTestActivities = [
  readingActivity,
  reviewActivity,
  checkActivity,
  mergeActivity,
  updateActivity,
] as const;

const moduleIds = ['5.1', '5.2', '5.3'];

/** Returns the first section that the learner hasn't read yet. */
function findUnreadSection(before: DatabaseDump): Lesson {
  const readSectionIds = new Set(
    selectDumpRows(before, 'section').flatMap(({ section, isRead }) => (isRead ? [section] : [])),
  );
  const section = moduleIds
    .flatMap((module) => readModuleContent(module).sections)
    .find(({ id }) => !readSectionIds.has(id));
  if (section === undefined) throw new Error('every section is read');
  return section;
}

function listNewEvents(before: DatabaseDump, after: DatabaseDump): readonly ProgressEvent[] {
  const existingIds = new Set(before.events.map(({ id }) => id));
  return after.events.filter(isKnownEvent).filter(({ id }) => !existingIds.has(id));
}
