/** Times the taps and keystrokes inside each activity. */
import { expect, type Locator, type Page } from '@playwright/test';
import { pickCaseAnswer, readOpenCase } from '#tests/e2e/support/case-taker.ts';
import { enterResponse, readRemainingItems } from '#tests/e2e/support/check-taker.ts';
import { startRound } from '#tests/e2e/support/puzzle-player.ts';
import { planOpenQuiz } from '#tests/e2e/support/quiz-taker.ts';
import type { Benchmark } from './bench-run.ts';
import { measureVisits, type Visitor } from './screen-visits.ts';

/** How often a visit repeats a tap. */
const REPEATS = 3;

export const benchActivityTaps: Benchmark = (bench) =>
  measureVisits(bench, {
    review: gradeCards,
    lesson: answerSteps,
    check: answerCheck,
    quiz: takeQuiz,
    case: answerCase,
    prompt: explainConcept,
    puzzle: makeMoves,
    lab: async (visitor) => {
      for (const servers of [3, 7]) await runLab(visitor, servers);
    },
    cards: filterCards,
    search: searchCourse,
  });

const findButton = (page: Page, name: string): Locator => page.getByRole('button', { name: new RegExp(`^${name}`) });

async function gradeCards({ page, open, tap }: Visitor): Promise<void> {
  await open('review/');
  // The counter in the header only changes once the grade is in the log.
  const effects = { 'a grade, until the next card': '[data-foot]', 'a grade, until it’s stored': 'main header' };
  for (const [label, effect] of Object.entries(effects)) {
    for (let count = 0; count < REPEATS; count++) {
      const declineDrill = findButton(page, 'Show the card instead');
      await declineDrill
        .or(page.getByRole('group', { name: 'Card' }))
        .first()
        .waitFor();
      if (await declineDrill.isVisible()) await declineDrill.click();
      await tap('showing a card’s answer', findButton(page, 'Show answer'), { selector: '[data-foot]', text: 'Good' });
      await tap(label, findButton(page, 'Good'), effect);
    }
  }
}

/** This lesson's first two steps have options to choose from, and its third has a board. */
async function answerSteps({ page, open, tap }: Visitor): Promise<void> {
  await open('learn/5.2/raft-elects-a-leader/');
  await page.locator('[data-opens-step]:focus').waitFor();
  const effects = { 'a lesson’s Next': '[data-step]', 'a lesson’s Next, to a board': '[data-moves] [data-makes]' };
  for (const [label, effect] of Object.entries(effects)) {
    await tap('a lesson’s answer', '[data-step] [data-option] button', '[data-verdict]');
    if (await findButton(page, 'Show answer').isVisible()) await findButton(page, 'Show answer').click();
    await tap(label, findButton(page, 'Next$'), effect);
  }
}

async function answerCheck({ page, site, open, tap }: Visitor): Promise<void> {
  await open('check/5.2/');
  await tap('starting a check', findButton(page, 'Start$'), '[data-answered=false]');
  const readItems = () => readRemainingItems(page, '5.2', site);
  await expect.poll(readItems, { timeout: 60_000 }).not.toEqual([]);
  for (const item of (await readItems()).slice(0, REPEATS)) {
    await enterResponse(page, item, true);
    // A check is submitted by saying how sure you are.
    await tap('a check’s Submit', findButton(page, 'Think so'), '[data-answered=true]');
    await tap('a check’s Next', findButton(page, 'Next$'), '[data-answered=false]');
  }
}

async function takeQuiz({ page, site, open, tap }: Visitor): Promise<void> {
  await open('quiz/partial-failure/');
  await tap('starting a quiz', findButton(page, 'Start$'), '[data-answered=false]');
  for (const { item, number } of await planOpenQuiz(page, 0, site)) {
    if (number > 1) await findButton(page, 'Next$').click();
    await page.locator('[data-answered=false]').waitFor();
    await enterResponse(page, item, true);
    await findButton(page, 'Submit').click();
  }
  // The result's main button waits for the day's plan.
  await tap('a quiz’s result', findButton(page, 'See results'), 'a[data-primary]');
}

async function answerCase({ page, open, tap }: Visitor): Promise<void> {
  await open('questions/cases/');
  await findButton(page, '(Start|Try it anyway)').click();
  await pickCaseAnswer(page, { item: await readOpenCase(page), isCorrect: true });
  await tap('a case’s verdict', findButton(page, 'Submit'), '[data-case=verdict]');
}

async function explainConcept({ page, open, tap }: Visitor): Promise<void> {
  await open('concepts/partial-failure/explain/');
  await tap('a prompt’s model answer', findButton(page, 'Compare my answer'), 'main [type=checkbox]');
  await tap('saving an explanation', findButton(page, 'None of these'), 'main a[data-primary]');
}

/** This puzzle has five lanes, and opens with the longest history. */
async function makeMoves({ page, open, tap }: Visitor): Promise<void> {
  await open('puzzles/new-then-old/');
  await startRound(page);
  // Versions may order their buttons differently, so moves are picked by index. None of these ends the attempt.
  for (const move of [4, 0, 0]) await tap('a move in a puzzle', `[data-lane][data-makes="${move}"]`, '[data-timeline]');
}

async function runLab({ page, open, tap }: Visitor, servers: number): Promise<void> {
  // Only the fragment differs between two labs, which wouldn't load a new page.
  await page.goto('about:blank');
  await open(`lab/#protocol=raft&size=${servers}&seed=1&rounds=50&time=900`);
  const lab = `the lab with ${servers} servers`;
  for (let count = 0; count < REPEATS; count++) {
    // The first node is the client.
    await tap(`${lab}, opening one`, page.locator('[data-node]').nth(count + 1), 'dialog[open]');
    await findButton(page, 'Close$').click();
    // No messages are in flight between two of the leader's heartbeats.
    do await tap(`${lab}, its next step`, findButton(page, 'Next step'), '[data-moment]');
    while (await findButton(page, String.raw`Messages \(0`).isVisible());
    await findButton(page, String.raw`Messages \(`).click();
    await tap(`${lab}, a delivery`, findButton(page, 'Deliver$'), '[data-moment]');
  }
}

async function filterCards({ page, open, type }: Visitor): Promise<void> {
  await open('cards/?all');
  // A long list shows its first rows before the rest have loaded, and this button afterwards.
  await findButton(page, 'Select$').waitFor();
  for (const text of ['q', 'qu', 'que', 'qu', 'q']) await type('a keystroke in Cards', text);
}

async function searchCourse({ page, open, type }: Visitor): Promise<void> {
  await open('search/?q=clock');
  await page.locator('main ol a').first().waitFor();
  for (const text of ['l', 'le', 'lea']) await type('a keystroke in Search', text);
  for (const text of ['raft', 'latency', 'partial failure']) await type('Search’s results', text, 'main ol');
}
