/** What a learner may be doing when the browser is killed, and how to check afterwards that nothing saved was lost. */
import type { Page } from '@playwright/test';
import type { Lesson } from '#content/lessons/lesson.ts';
import type { LogEvent, ProgressEvent } from '#study/progress/log/event.ts';
import { formatEventId } from '#study/progress/log/event-order.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import { serialiseBackup } from '#device/storage/backup-text.ts';
import { expect, waitForInstall, started } from '../../e2e/support/app-test.ts';
import { readStartScriptUrl, type SiteBuild } from '../../e2e/support/builds.ts';
import { readModuleContent } from '../../e2e/support/course.ts';
import { currentReviewCard } from '../../e2e/support/learner.ts';
import { checkForNewVersion, runningScript, updatePrompt } from '../../e2e/support/replaceable-site.ts';
import { selectDumpRows, type DatabaseDump } from '#tests/e2e/support/database.ts';
import { getStudiedBackup, studiedMorning } from '../../e2e/support/studied-weeks.ts';
import { startRandomInput } from './random-input.ts';

/** What an activity can use between two kills. */
export interface ActivityContext {
  readonly page: Page;
  readonly random: () => number;
  /** Releases a new version. */
  readonly release: () => Promise<SiteBuild>;
  /** Called with each text by which the screen says that something is saved. */
  readonly onShown: (words: string) => void;
}

interface Aftermath {
  /** The texts by which the screen said that something is saved, in order. */
  readonly shown: readonly string[];
  readonly before: DatabaseDump;
  readonly after: DatabaseDump;
  /** The start script of the version that is running now. */
  readonly running: string;
}

export interface KillTestActivity {
  readonly name: string;
  readonly path: (before: DatabaseDump) => string;
  /** What the learner does before the browser may be killed. */
  readonly begin?: (page: Page) => Promise<void>;
  /** Where the screen says that something is saved, and how the text looks. */
  readonly savedIndicator?: { readonly selector: string; readonly words: RegExp };
  /** The latest time for a kill, because the activity is usually finished by then. */
  readonly maxDurationMs: number;
  readonly perform: (sitting: ActivityContext) => Promise<void>;
  /** Describes what was shown as saved but is lost. Empty if nothing is lost. */
  readonly describeLoss: (aftermath: Aftermath) => string;
}

const reading: KillTestActivity = {
  name: 'reading a section',
  path: (before) => `learn/${openSection(before).module}/${openSection(before).id}/`,
  savedIndicator: { selector: '[data-foot] a[data-primary]', words: /\w/ },
  maxDurationMs: 3000,
  perform: ({ page, random }) => startRandomInput(page, random),
  describeLoss: ({ shown, before, after }) => {
    if (shown.length === 0) return '';
    const section = openSection(before);
    const news = added(before, after);
    const isRead = news.some((event) => event.kind === 'sectionRead' && event.section === section.id);
    const recalled = new Set(news.flatMap((event) => (event.kind === 'cardGraded' ? [event.card] : [])));
    const missing = [...section.recall.filter((card) => !recalled.has(card)), ...(isRead ? [] : ['that it was read'])];
    return missing.length > 0 ? `section ${section.id}: ${missing.join(', ')}` : '';
  },
};

const reviewing: KillTestActivity = {
  name: 'reviewing',
  path: () => 'review/',
  savedIndicator: { selector: 'main header p', words: /^\d+ of \d+( · retry \d+)?/ },
  maxDurationMs: 2000,
  begin: async (page) => {
    // After a check, the review starts with a question that was missed.
    const instead = page.getByRole('button', { name: 'Show the card instead' });
    await expect(currentReviewCard(page).or(instead)).toBeVisible();
    if (await instead.isVisible()) await instead.click();
    await expect(currentReviewCard(page)).toBeVisible();
  },
  perform: ({ page, random }) => startRandomInput(page, random),
  describeLoss: ({ shown, before, after }) => {
    // The counter moves with each grade and with each undo, once they are saved.
    const kept = added(before, after).filter(({ kind }) => kind === 'cardGraded' || kind === 'gradeUndone').length;
    return kept < shown.length ? `${shown.length - kept} of ${shown.length} answers` : '';
  },
};

const checking: KillTestActivity = {
  name: 'taking a check',
  path: ({ events }) => `check/${modules[events.length % modules.length]}/`,
  savedIndicator: { selector: 'main [role=img]', words: /^Question/m },
  maxDurationMs: 2000,
  begin: (page) =>
    page
      .getByRole('button', { name: /^(Start|Continue|New attempt)$/ })
      .last()
      .click(),
  perform: ({ page, random }) => startRandomInput(page, random),
  describeLoss: ({ shown, before, after }) => {
    const module = modules[before.events.length % modules.length];
    const attempts = selectDumpRows(after, 'check').filter((row) => row.module === module);
    const latest = attempts.toSorted((one, other) => other.startedAt - one.startedAt)[0];
    const promised = Math.max(0, ...shown.map(answersPromised));
    const kept = latest?.answers.length ?? 0;
    return kept < promised ? `${promised - kept} of ${promised} answers` : '';
  },
};

/** How many answers the progress bar says are saved. */
const answersPromised = (words: string): number =>
  Number(/^Question \d+ of \d+, (\d+) answered/m.exec(words)?.[1] ?? 0);

const merging: KillTestActivity = {
  name: 'merging a backup',
  path: () => 'you/settings/',
  savedIndicator: { selector: 'main', words: /Progress restored \(\d+ answers/ },
  maxDurationMs: 1500,
  perform: async ({ page, random }) => {
    const file = { name: 'quorum.jsonl', mimeType: 'text/plain', buffer: Buffer.from(await otherPhone(random)) };
    await page.locator('input[type=file]').setInputFiles(file);
    await page.getByRole('dialog').getByRole('button', { name: 'Restore progress' }).click();
  },
  describeLoss: ({ shown, before, after }) => {
    const promised = Math.max(
      0,
      ...shown.map((words) => Number(/Progress restored \((\d+) answers/.exec(words)?.[1] ?? 0)),
    );
    const kept = added(before, after).length;
    return kept < promised ? `${promised - kept} of ${promised} entries` : '';
  },
};

/** A part of the same log with other ids, as a backup from another phone. */
async function otherPhone(random: () => number): Promise<string> {
  const device = `phone${Math.floor(random() * 1e9).toString(36)}`;
  const events = (await getStudiedBackup()).trimEnd().split('\n').slice(1);
  const some = events.slice(0, 50 + Math.floor(random() * 300)).map((line) => JSON.parse(line) as LogEvent);
  const theirs = some.map((event) => ({
    ...event,
    device,
    id: formatEventId({ device, seq: event.seq, nonce: 'killed' }),
  }));
  return serialiseBackup(theirs, device, studiedMorning.getTime());
}

const updating: KillTestActivity = {
  name: 'updating',
  path: () => '',
  maxDurationMs: 4000,
  // The kills before may all have come too early for that, and a page that is not installed reloads after a release.
  begin: waitForInstall,
  perform: async ({ page, release, onShown }) => {
    const version = readStartScriptUrl(await release());
    await checkForNewVersion(page);
    await updatePrompt(page).click();
    await expect(runningScript(page)).toHaveAttribute('href', version);
    await started(page);
    onShown(version);
  },
  describeLoss: ({ shown, running }) =>
    shown.includes(running) || shown.length === 0 ? '' : `version ${shown.join()}`,
};

export const killTestActivities = [reading, reviewing, checking, merging, updating] as const;

const modules = ['5.1', '5.2', '5.3'];

/** The first section that the learner has not read yet. */
function openSection(before: DatabaseDump): Lesson {
  const read = new Set(selectDumpRows(before, 'section').flatMap(({ section, isRead }) => (isRead ? [section] : [])));
  const section = modules.flatMap((module) => readModuleContent(module).sections).find(({ id }) => !read.has(id));
  if (section === undefined) throw new Error('every section is read');
  return section;
}

function added(before: DatabaseDump, after: DatabaseDump): readonly ProgressEvent[] {
  const known = new Set(before.events.map(({ id }) => id));
  return after.events.filter(isKnownEvent).filter(({ id }) => !known.has(id));
}
