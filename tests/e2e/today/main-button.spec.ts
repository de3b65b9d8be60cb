/** A learner who never chooses a way: they answer what is asked, and otherwise press only the main button. */
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { createClassNameGenerator } from '#build/css-names.ts';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { expect, morningAfter, open, test } from '../support/app-test.ts';
import { answerItem, canBeMissed, readRemainingItems } from '../support/check-taker.ts';
import { readConceptPages, readCourseModules, readModuleContent } from '../support/course.ts';
import { fixCheckSeed } from '#tests/e2e/support/fixed-seed.ts';
import { answerOpeningQuestion, waitForSection, sectionSavedIndicator } from '../support/learner.ts';

test.use({ viewport: { width: 360, height: 740 }, contextOptions: { reducedMotion: 'reduce' } });

const MAIN = `main .${createClassNameGenerator(repositoryRoot, false)('go', join(repositoryRoot, 'src/view/ui/controls/button.module.css'))}`;
const MONTH_DAYS = 30;
const CLOSING = '/learn/5.3/six-questions-for-a-checkout/';
/** The learner fails this check once, and it comes back after two more days of the course. */
const FAILED_CHECK = '/check/5.1/';
const MOST_PRESSES_ON_A_PAGE = 150;

/** What the learner has met, each in its order. */
type Met = Record<'pages' | 'puzzles' | 'questions' | 'concepts', string[]>;

const mainButton = (page: Page): Locator => page.locator(MAIN);
const pathOf = (page: Page): string => new URL(page.url()).pathname;
const linksIn = (links: Locator): Promise<string[]> =>
  links.evaluateAll((all) => all.map((link) => link.getAttribute('href') ?? ''));

/** There must be exactly one main button, and it must lead to another page. */
async function goOn(page: Page): Promise<void> {
  const before = pathOf(page);
  const title = await page.title();
  await expect(mainButton(page)).toBeInViewport();
  await mainButton(page).click();
  await expect(page, `the main button of ${before} leads away`).not.toHaveTitle(title);
}

/** Presses the main button, or asks for the answer where there is none. It runs in the page, because a course has hundreds of these. */
function pressOnce({ main, readingMs }: { main: string; readingMs: number }): 'ended' | 'pressed' | false {
  const go = document.querySelector<HTMLElement>(main);
  if (go?.matches('[data-foot] a')) return 'ended';
  const buttons = [...document.querySelectorAll<HTMLElement>('main button:not([aria-disabled])')];
  const help = buttons.find(({ textContent }) => /^Show (answer|the card instead)$/.test(textContent ?? ''));
  const button =
    help ?? buttons.find((each) => each === go) ?? document.querySelector('main :is(input, button)[value]');
  const click = new MouseEvent('click', { bubbles: true, cancelable: true });
  // The app ignores a grade that comes before anybody could have read the answer.
  if (help) Object.defineProperty(click, 'timeStamp', { value: click.timeStamp - readingMs });
  button?.dispatchEvent(click);
  return button !== null && 'pressed';
}

async function pressToTheEnding(page: Page): Promise<void> {
  for (let presses = 0; presses < MOST_PRESSES_ON_A_PAGE; presses++) {
    const outcome = await page.waitForFunction(pressOnce, { main: MAIN, readingMs: MIN_READING_MS });
    if ((await outcome.jsonValue()) === 'ended') return;
  }
  throw new Error(`The main button goes in a circle on ${pathOf(page)}.`);
}

async function playSection(page: Page, met: Met): Promise<void> {
  await waitForSection(page);
  await pressToTheEnding(page);
  await expect(sectionSavedIndicator(page)).toBeVisible();
  met.puzzles.push(...(await linksIn(page.locator('[data-foot]').getByRole('link', { name: /^Puzzle: / }))));
  for (const sentence of await page.locator('[data-summary] dd').all()) {
    await expect(sentence).toBeInViewport();
    met.concepts.push(await sentence.innerText());
  }
  met.questions.push(...(await linksIn(page.getByRole('link', { name: /^A question to ask/ }))));
}

async function takeCheck(page: Page, module: string, mistakes: number): Promise<void> {
  await mainButton(page).click();
  await expect.poll(() => readRemainingItems(page, module)).toHaveLength(10);
  const items = await readRemainingItems(page, module);
  const missed = items.filter(canBeMissed).slice(0, mistakes);
  for (const [index, item] of items.entries()) {
    await answerItem(page, item, !missed.includes(item), 'Sure');
    await page.getByRole('img', { name: `${index + 1} answered` }).waitFor();
    await mainButton(page).click();
  }
  await page.getByRole('heading', { name: /: \d+ of 10$|^You’ve finished/ }).waitFor();
}

const passAMinute = async (page: Page): Promise<void> =>
  page.clock.setFixedTime((await page.evaluate(() => Date.now())) + 60_000);

/** Goes on from Today until the main button ends the day, which has at most a review and one step of the course. */
async function studyForADay(page: Page, met: Met): Promise<void> {
  const tasks: string[] = [];
  for (;;) {
    await passAMinute(page);
    await goOn(page);
    const [, kind, module = ''] = pathOf(page).split('/');
    if (kind === '') return expect(page.getByRole('heading', { name: 'Done for today' })).toBeVisible();
    const task = kind === 'review' ? 'review' : 'course';
    expect(tasks, `the main button leads past the plan, to ${pathOf(page)}`).not.toContain(task);
    tasks.push(task);
    met.pages.push(pathOf(page));
    if (kind === 'learn') await playSection(page, met);
    else if (kind === 'review') await pressToTheEnding(page);
    else {
      const isFirstAttempt = met.pages.filter((path) => path === pathOf(page)).length === 1;
      await expect(mainButton(page)).toHaveText(isFirstAttempt ? 'Start' : 'New attempt');
      await takeCheck(page, module, isFirstAttempt && pathOf(page) === FAILED_CHECK ? 3 : 0);
    }
  }
}

async function firstDay(page: Page): Promise<Met> {
  const met: Met = { pages: [], puzzles: [], questions: [], concepts: [] };
  await fixCheckSeed(page.context());
  await open(page, '');
  await page.evaluate(() => dispatchEvent(new Event('beforeinstallprompt')));
  await expect(
    page.getByRole('group', { name: 'Installing' }).getByRole('button', { name: 'Install' }),
  ).toBeInViewport();
  await answerOpeningQuestion(page, true);
  await studyForADay(page, met);
  return met;
}

const coursePages = (): readonly string[] =>
  readCourseModules().flatMap(({ id: module, sections, items }) =>
    sections.map(({ id }) => `/learn/${module}/${id}/`).concat(items > 0 ? `/check/${module}/` : []),
  );

test('on the first day, the main button leads past the offer to install, through one section and back to Today', async ({
  page,
}) => {
  const met = await firstDay(page);
  expect(met.pages).toEqual(coursePages().slice(0, 1));
  await expect(page.getByRole('link', { name: /^Next section/ })).toHaveAttribute('href', coursePages()[1]!);
  await expect(mainButton(page)).toHaveCount(0);
});

test(
  'the main button ends each day of the course and of the month after it, and leads to nothing optional and only to a failed check twice',
  { tag: ['@walk', '@release'] },
  async ({ page }) => {
    test.slow();
    const met = await firstDay(page);
    const pages = [...coursePages(), CLOSING];
    pages.splice(pages.indexOf(FAILED_CHECK) + 3, 0, FAILED_CHECK);
    for (let day = 1, daysAfter = 0; daysAfter < MONTH_DAYS; day++) {
      if (met.pages.includes(CLOSING)) daysAfter++;
      expect(day - daysAfter).toBeLessThan(pages.length);
      await page.clock.setFixedTime(morningAfter(day));
      await open(page, '');
      await page.locator('[data-visitor=returning]').waitFor();
      if (await page.getByRole('heading', { name: 'Nothing is due' }).isVisible()) {
        await expect(mainButton(page)).toHaveCount(0);
      } else await studyForADay(page, met);
    }
    expect(met.pages).toContain('/review/');
    expect(met.pages.filter((path) => path !== '/review/')).toEqual(pages);
    const withPuzzle = readCourseModules()
      .map(({ id }) => readModuleContent(id))
      .flatMap(({ sections, practice }) =>
        sections.filter(({ id }) => practice.some(({ tile, section }) => tile && section === id)),
      );
    const handedOver = readConceptPages().questions.filter(({ section }) => section).length;
    expect([new Set(met.puzzles).size, new Set(met.questions).size, met.questions.length]).toEqual([
      withPuzzle.length,
      handedOver,
      handedOver,
    ]);
    const sentences = readConceptPages().concepts.flatMap(({ summary }) =>
      Object.values(summary ?? {}).map(markupToPlainText),
    );
    expect(sentences).not.toEqual([]);
    expect(met.concepts.toSorted()).toEqual(sentences.toSorted());

    await open(page, 'you/finished/');
    await expect(mainButton(page)).toHaveText('Done');
  },
);
