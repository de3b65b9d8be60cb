/**
 * Installs Quorum outside the checkout, as a user would, and studies with the installed copy. npm takes packages from
 * its cache, and only asks the registry for those that are missing.
 */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { mkdtempSync, readdirSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { test as base, type Page } from '@playwright/test';
import { type ServedSite } from '#build/hosting/serve.mjs';
import { openApp } from '#tests/support/browser.ts';
import manifest from '../../../package.json' with { type: 'json' };
import { expect, firstMorning, waitForInstall, morningAfter } from '#tests/e2e/support/app-test.ts';
import { gradeCard, currentReviewCard, readSection } from '#tests/e2e/support/learner.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';
import { userShellEnvironment as env } from '#tests/e2e/support/users-environment.ts';

export const test = base.extend<{ readonly folder: string }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of what a fixture needs from here
  folder: async ({}, use) => {
    const folder = mkdtempSync(join(tmpdir(), 'quorum package '));
    await use(folder);
    await rm(folder, { recursive: true, force: true });
  },
});

export const run = async (cwd: string, program: string, ...args: string[]): Promise<string> =>
  (await promisify(execFile)(program, args, { cwd, env })).stdout.trim();

/** Installs the package into an empty folder, and returns the path of its executable. */
export async function install(folder: string, source: string, ...flags: string[]): Promise<string> {
  const home = mkdtempSync(join(folder, 'home-'));
  await run(home, 'npm', 'install', '--prefix', '.', '--prefer-offline', '--no-audit', '--no-fund', ...flags, source);
  const packageNames = readdirSync(join(home, 'node_modules')).filter((name) => !name.startsWith('.'));
  expect(packageNames.toSorted()).toEqual([...Object.keys(manifest.dependencies), 'quorum'].toSorted());
  expect(readdirSync(join(home, 'node_modules/quorum/dist-package'))).toContain('licences.txt');
  return join(home, 'node_modules/.bin/quorum');
}

export async function startServer(folder: string, quorum: string, args: string[], extraEnv = {}): Promise<ServedSite> {
  const server = spawn(quorum, args, { cwd: folder, env: { ...env, ...extraEnv }, stdio: ['ignore', 'pipe', 2] });
  const exitPromise = once(server, 'exit');
  const [firstOutput] = await Promise.race([once(server.stdout as Readable, 'data'), exitPromise]);
  const url = /^Quorum is at (\S+)/.exec(String(firstOutput))?.[1];
  const close = async () => {
    server.kill();
    await exitPromise;
  };
  if (url !== undefined) return { url, close };
  await close();
  throw new Error(`quorum did not start: ${String(firstOutput)}`);
}

/** Opens the site once and stops its server. Then reads a section, and grades a card on the next day. */
export async function studyOffline(page: Page, { url, close }: ServedSite): Promise<void> {
  try {
    await page.context().setOffline(false);
    await page.clock.setFixedTime(firstMorning);
    await openApp(page, url);
    await waitForInstall(page);
  } finally {
    await close();
  }
  await page.context().setOffline(true);
  await readSection(page, `${url}learn/5.1/two-machines-is-enough/`);
  await page.clock.setFixedTime(morningAfter(1));
  await openApp(page, `${url}review/`);
  await expect(currentReviewCard(page)).toBeVisible();
  await gradeCard(page, 'Good');
  const { events } = await dumpDatabase(page);
  expect(events).toContainEqual(expect.objectContaining({ kind: 'cardGraded', during: 'review', grade: 'good' }));
}
