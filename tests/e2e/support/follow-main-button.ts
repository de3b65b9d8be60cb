/**
 * Simulates a learner who never chooses where to go: they answer each question, and otherwise only press the main
 * button.
 */
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { createClassNameGenerator } from '#build/bundle/css-names.ts';
import { sumMinutes } from '#study/planner/fit-work.ts';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { expect, open } from './app-test.ts';
import { answerItem, canBeMissed, readRemainingItems } from './check-taker.ts';
import { readCourseModules } from './course.ts';
import { fixCheckSeed } from '#tests/e2e/support/fixed-seed.ts';
import { answerOpeningQuestion, waitForSection, sectionSavedIndicator } from './learner.ts';

const MAIN_BUTTON_SELECTOR = `main .${createClassNameGenerator(repositoryRoot, false)('go', join(repositoryRoot, 'src/view/ui/controls/button.module.css'))}`;
/** The learner fails this check once, and it comes back as practice. */
export const FAILED_CHECK_PATH = '/check/5.1/';
const MAX_PRESSES_PER_PAGE = 150;

/** Everything that the learner has come across, with each list in the order it was seen. */
type Journey = Record<'pages' | 'practice' | 'puzzles' | 'questions' | 'concepts', string[]>;

export const mainButton = (page: Page): Locator => page.locator(MAIN_BUTTON_SELECTOR);
const doneHeading = (page: Page): Locator => page.getByRole('heading', { name: 'Done for today' });
const getPath = (page: Page): string => new URL(page.url()).pathname;
const readHrefs = (links: Locator): Promise<string[]> =>
  links.evaluateAll((elements) => elements.map((link) => link.getAttribute('href') ?? ''));

/** Clicks the main button, checking that there's exactly one and that it leads to another page. */
async function followMainButton(page: Page): Promise<void> {
  const previousPath = getPath(page);
  const previousTitle = await page.title();
  await expect(mainButton(page)).toBeInViewport();
  await mainButton(page).click();
  await expect(page, `the main button of ${previousPath} leads away`).not.toHaveTitle(previousTitle);
}

/**
 * Reveals the answer or card if there's a button for that. Otherwise presses the main button or, failing that, the
 * first option. Returns `false` if there's nothing to press yet. Runs in the page for speed, because a course takes
 * hundreds of presses.
 */
function pressOnce({ main, readingMs }: { main: string; readingMs: number }): 'ended' | 'pressed' | false {
  const mainElement = document.querySelector<HTMLElement>(main);
  if (mainElement?.matches('[data-foot] a')) return 'ended';
  const buttons = [...document.querySelectorAll<HTMLElement>('main button:not([aria-disabled])')];
  const revealButton = buttons.find(({ textContent }) => /^Show (answer|the card instead)$/.test(textContent ?? ''));
  const button =
    revealButton ??
    buttons.find((candidate) => candidate === mainElement) ??
    document.querySelector('main :is(input, button)[value]');
  const click = new MouseEvent('click', { bubbles: true, cancelable: true });
  // Backdate the click, because the app ignores a grade given before the learner could have read the answer.
  if (revealButton) Object.defineProperty(click, 'timeStamp', { value: click.timeStamp - readingMs });
  // It also ignores a prompt's two steps if they come that soon, so those are postdated.
  const promptStep = ['Compare my answer', 'None of these'].indexOf(button?.textContent ?? '') + 1;
  if (promptStep > 0) {
    Object.defineProperty(click, 'timeStamp', { value: click.timeStamp + promptStep * 2 * readingMs });
  }
  button?.dispatchEvent(click);
  return button !== null && 'pressed';
}

async function pressUntilFinished(page: Page): Promise<void> {
  for (let presses = 0; presses < MAX_PRESSES_PER_PAGE; presses++) {
    const outcome = await page.waitForFunction(pressOnce, { main: MAIN_BUTTON_SELECTOR, readingMs: MIN_READING_MS });
    if ((await outcome.jsonValue()) === 'ended') return;
  }
  throw new Error(`The main button goes in a circle on ${getPath(page)}.`);
}

async function playSection(page: Page, journey: Journey): Promise<void> {
  await waitForSection(page);
  await pressUntilFinished(page);
  await expect(sectionSavedIndicator(page)).toBeVisible();
  journey.puzzles.push(...(await readHrefs(page.getByRole('link', { name: /^Puzzle: / }))));
  for (const sentence of await page.locator('[data-summary] dd').all()) {
    await expect(sentence).toBeInViewport();
    journey.concepts.push(await sentence.innerText());
  }
  journey.questions.push(...(await readHrefs(page.getByRole('link', { name: /^A question to ask/ }))));
}

/** Takes a check from its start page to its result. */
export async function takeCheck(page: Page, module: string, mistakeCount: number): Promise<void> {
  await mainButton(page).click();
  await expect.poll(() => readRemainingItems(page, module)).toHaveLength(10);
  const items = await readRemainingItems(page, module);
  const itemsToMiss = items.filter(canBeMissed).slice(0, mistakeCount);
  for (const [index, item] of items.entries()) {
    await answerItem(page, item, !itemsToMiss.includes(item), 'Sure');
    await page.getByRole('img', { name: `${index + 1} answered` }).waitFor();
    await mainButton(page).click();
  }
  await page.getByRole('heading', { name: /: \d+ of 10$|^You’ve finished/ }).waitFor();
}

const advanceOneMinute = async (page: Page): Promise<void> =>
  page.clock.setFixedTime((await page.evaluate(() => Date.now())) + 60_000);

/** The main button can't solve a puzzle, so this learner puts all practice off. */
async function putOffPractice(page: Page, journey: Journey): Promise<void> {
  journey.practice.push(getPath(page));
  await open(page, '');
  await page.getByRole('button', { name: 'Not today' }).click();
  await expect(page.getByRole('heading', { name: /^Done for today$|minutes? left$/ })).toBeFocused();
}

/** Does the review, section or check that's open. */
async function finishTask(page: Page, journey: Journey): Promise<void> {
  const path = getPath(page);
  const [, kind, module = ''] = path.split('/');
  const isFirstAttempt = !journey.pages.includes(path);
  journey.pages.push(path);
  if (kind === 'learn') return playSection(page, journey);
  if (kind === 'review') return pressUntilFinished(page);
  await expect(mainButton(page)).toHaveText(isFirstAttempt ? 'Start' : 'New attempt');
  await takeCheck(page, module, isFirstAttempt && path === FAILED_CHECK_PATH ? 3 : 0);
}

/**
 * Starts from Today and follows the main button until it ends the day. It never leads to a page twice in a day, or to
 * another one when the day's sections have used up the minutes.
 */
export async function studyForADay(page: Page, journey: Journey): Promise<void> {
  const paths: string[] = [];
  do {
    await advanceOneMinute(page);
    await followMainButton(page);
    const path = getPath(page);
    if (path === '/') return expect(doneHeading(page)).toBeVisible();
    const message = `the main button leads past the plan, to ${path}`;
    expect(paths, message).not.toContain(path);
    expect(sumSectionMinutes(paths), message).toBeLessThan(defaultSettings.minutesPerDay);
    paths.push(path);
    if (path === '/minutes/') {
      journey.pages.push(path);
      await followMainButton(page);
      await page.locator('[data-visitor=returning]').waitFor();
    } else if (/^\/(quiz|puzzles|questions\/cases|exam)\//.test(path)) await putOffPractice(page, journey);
    else await finishTask(page, journey);
  } while (!(await doneHeading(page).isVisible()) || getPath(page) !== '/');
}

const sumSectionMinutes = (paths: readonly string[]): number =>
  sumMinutes(
    readCourseModules().flatMap(({ id: module, sections }) =>
      sections.filter(({ id }) => paths.includes(`/learn/${module}/${id}/`)),
    ),
  );

export async function studyFirstDay(page: Page): Promise<Journey> {
  const journey: Journey = { pages: [], practice: [], puzzles: [], questions: [], concepts: [] };
  await fixCheckSeed(page.context());
  await open(page, '');
  await page.evaluate(() => dispatchEvent(new Event('beforeinstallprompt')));
  await expect(
    page.getByRole('group', { name: 'Installing' }).getByRole('button', { name: 'Install' }),
  ).toBeInViewport();
  await answerOpeningQuestion(page, true);
  await studyForADay(page, journey);
  return journey;
}

export const listCoursePages = (): readonly string[] =>
  readCourseModules().flatMap(({ id: module, sections, checkItemCount }) =>
    sections.map(({ id }) => `/learn/${module}/${id}/`).concat(checkItemCount > 0 ? `/check/${module}/` : []),
  );
