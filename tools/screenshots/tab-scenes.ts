/** The tabs Learn, Practise and You with the lists behind them: on the first day, after some weeks, and at the end. */
import type { Page } from '@playwright/test';
import { drawCheckItems } from '#study/assessment/check-draw.ts';
import { outagePromptKey } from '#study/progress/course/outages.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { noExtraStudy, clickButton, type ScreenshotScene } from './scene.ts';
import { sceneTime } from './studied-weeks.ts';

type Study = NonNullable<ScreenshotScene['study']>;

const passed =
  (count: number): Study =>
  async (learner, { content }) => {
    for (const { id } of (await content.track()).modules.slice(0, count)) {
      const bank = await content.check(id);
      const items = bank ? drawCheckItems(bank, 3) : [];
      if (bank) await learner.takeCheck(bank, { items, answered: 10, missed: count === 1 ? [4] : [] });
    }
  };

export const passAllChecks = passed(Infinity);

/** The learner has also read the closing section, so the week's outage is next. */
export const finishCourse: Study = async (learner, course) => {
  await passAllChecks(learner, course);
  for (const { id: module, deeper } of (await course.content.track()).modules) {
    for (const { id: section } of deeper.filter(({ isClosing }) => isClosing)) {
      await learner.append({ kind: 'sectionRead', module, section });
    }
  }
};

/** The learner has passed the first module, begun the second, solved some rounds of puzzles and finished an outage. */
const halfWay: Study = async (learner, course) => {
  await passed(1)(learner, course);
  const module = await course.content.module('5.2');
  if (module) for (const { id } of module.sections.slice(0, 2)) await learner.read(module, id);
  await learner.review();
  const solved = { kind: 'puzzleSolved', rung: 'alone', hints: 0, wrongClaims: 0, moves: 5, by: 'moves' } as const;
  for (const { id: puzzle, rounds } of (await course.content.puzzles()).puzzles.slice(0, 3)) {
    for (const { id: round } of rounds) await learner.append({ ...solved, puzzle, round, isClean: true, cards: [] });
  }
  await learner.append({ kind: 'promptAnswered', prompt: outagePromptKey('github-2018'), choice: '1', isRight: true });
};

async function unfold(page: Page): Promise<void> {
  await page.locator('main summary').first().waitFor();
  for (const summary of await page.locator('main summary').all()) await summary.click();
}

async function returnAfterBreak(page: Page): Promise<void> {
  await page.clock.setFixedTime(sceneTime.at + 40 * DAY_MS);
  await page.reload();
}

const outage = 'outages/zalando-2019/';

const lookAround = (page: Page): Promise<void> => clickButton(page, 'Look at CoreDNS');

const send = (page: Page): Promise<void> => clickButton(page, 'Send this to a colleague');

async function diagnose(page: Page): Promise<void> {
  await lookAround(page);
  await page.getByRole('button', { name: /connections/ }).click();
}

async function reachCard(page: Page): Promise<void> {
  await diagnose(page);
  await clickButton(page, 'Next');
  await page.getByRole('button', { name: /more memory/ }).click();
  while (await page.getByRole('button', { name: 'Next', exact: true }).isVisible()) await clickButton(page, 'Next');
  await clickButton(page, 'Show answer');
}

export const tabScenes: readonly ScreenshotScene[] = [
  { name: 'learn-first-visit', path: 'learn/', readyText: 'The numbering starts at 5.1' },
  { name: 'learn', path: 'learn/', study: halfWay, readyText: 'min left' },
  { name: 'learn-complete', path: 'learn/', study: passAllChecks, readyText: 'You’ve passed every check' },
  { name: 'learn-unfolded', path: 'learn/', act: unfold, readyText: 'START HERE' },
  {
    name: 'module',
    path: 'learn/5.1/',
    study: noExtraStudy,
    readyText: /^(Start|Continue): Clocks and the order of events/,
  },
  { name: 'module-unfolded', path: 'learn/5.2/', act: unfold, readyText: 'Print this module' },
  { name: 'module-passed', path: 'learn/5.2/', study: passAllChecks, readyText: 'You passed this module' },
  { name: 'practise-first', path: 'practise/', readyText: ' total' },
  { name: 'practise', path: 'practise/', study: halfWay, readyText: '1 of 12 finished' },
  { name: 'practise-questions', path: 'practise/questions/', study: halfWay, readyText: 'passed, 9 of 10' },
  { name: 'outages', path: 'outages/', study: halfWay, readyText: '✓ finished' },
  { name: 'outage-of-the-week', path: '', study: finishCourse, readyText: 'This week’s real outage' },
  { name: 'outage-alert', path: outage, readyText: 'You are on call' },
  { name: 'outage-evidence', path: outage, act: lookAround, readyText: 'You look at CoreDNS' },
  { name: 'outage-verdict', path: outage, act: diagnose, readyText: 'Not quite.' },
  { name: 'outage-ending', path: 'outages/github-2018/#source-github-2018', readyText: 'Send this to a colleague' },
  { name: 'outage-sharing', path: `${outage}#source-zalando-2019`, act: send, readyText: 'Put a colleague on call' },
  { name: 'outage-card', path: outage, act: reachCard, readyText: 'Got it' },
  { name: 'list-of-puzzles-first-visit', path: 'puzzles/', readyText: 'Start here' },
  { name: 'list-of-puzzles', path: 'puzzles/', study: halfWay, readyText: 'Up next' },
  { name: 'your-system', path: 'questions/', study: noExtraStudy, readyText: '1 design review' },
  {
    name: 'your-system-unfolded',
    path: 'questions/#what-if-it-is-slow',
    readyText: 'A node pauses for garbage collection',
  },
  { name: 'you-first-visit', path: 'you/', readyText: 'Course record' },
  { name: 'you', path: 'you/', study: halfWay, readyText: 'Your reviews' },
  {
    name: 'you-after-a-break',
    path: 'you/',
    study: noExtraStudy,
    act: returnAfterBreak,
    readyText: /concepts? (is|are) fading/,
  },
  { name: 'you-finished', path: 'you/', study: passAllChecks, readyText: 'Course record' },
  { name: 'you-unfolded', path: 'you/', study: noExtraStudy, act: unfold, readyText: 'Your next review is' },
];
