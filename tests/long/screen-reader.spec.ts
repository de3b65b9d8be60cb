/** Listens to the real screen reader Orca, because a page can have the right markup and still be silent. */
import { startRound } from '../e2e/support/puzzle-player.ts';
import { writeFileSync } from 'node:fs';
import type { Locator } from '@playwright/test';
import { markupToPlainText } from '#content/text/markup.ts';
import { expect, open, test } from '../e2e/support/app-test.ts';
import { readCurrentItem, enterResponse } from '../e2e/support/check-taker.ts';
import { readCheckBank, readModuleContent, readTrackFront } from '../e2e/support/course.ts';
import { fixCheckSeed } from '#tests/e2e/support/fixed-seed.ts';
import { reviewCounter, gradeButton, currentReviewCard, waitForReadingTime } from '../e2e/support/learner.ts';
import { enableMarkdown, buttonNamed, createImageFile, cardSideField } from '../e2e/support/own-cards.ts';
import { firstQuestionOption } from '../e2e/support/first-question.ts';
import { findStep } from '../e2e/support/open-step.ts';
import { type KeyboardDriver, missThenSolve } from '../e2e/support/steps-by-keys.ts';
import { waitForStepReady } from '../e2e/support/steps.ts';
import { restoreStudiedWeeks } from '../e2e/support/studied-weeks.ts';
import { ensureOrca, orcaPackages } from './orca/install.ts';
import { startOrca, type Orca } from './orca/orca.ts';
import { screenReaderTag } from '../e2e/support/release-tags.ts';

// One user can run only one Orca at a time.
test.describe.configure({ mode: 'default' });

let orca: Orca;

test.beforeAll(() => {
  const isHere = ensureOrca();
  const missing = `Orca is not installed. On Debian or Ubuntu, run "sudo apt-get install ${orcaPackages.join(' ')}".`;
  if (!isHere && process.env['CI']) throw new Error(missing);
  if (!isHere) console.error(`The app was not tested with a screen reader. ${missing}`);
  test.skip(!isHere, missing);
});

test.afterEach(async () => {
  if (orca) writeFileSync(test.info().outputPath('orca.txt'), orca.transcript());
  await orca?.close();
});

test('Orca speaks a review, a check question and a puzzle hint', screenReaderTag, async ({ site }) => {
  test.setTimeout(180_000);
  orca = await startOrca();
  await fixCheckSeed(orca.page.context());
  await test.step('a review', () => hearReview(site.url));
  await test.step('a check question', () => hearCheck(site.url));
  await test.step('a puzzle hint', () => hearHint(site.url));
});

test(
  'Orca speaks the question of an impossible round, its targets and its verdicts',
  screenReaderTag,
  async ({ site }) => {
    test.setTimeout(400_000);
    orca = await startOrca();
    const { page } = orca;
    const press = (name: string) => keys.press(page.getByRole('button', { name, exact: true }));
    await open(page, `${site.url}puzzles/one-vote-each/`);
    await startRound(page);
    await press('Impossible');
    await hear('Example attempt, followed by a question');
    await hear('A leads term 1. C needs one more vote');
    await hear('Which rule stands in the way');
    await press('Timing out starts a server’s next term');
    await hear('That’s not the obstacle.');
    await hear('If a server hasn’t heard');
    await press('Back to the board');
    await hear('Back at your own position.');
    await press('Impossible');
    await hear('Which rule stands in the way');
    await press('A voter sticks with its first choice');
    await hear('Correct (with help)');
    await hear('Any two majorities share a server');
  },
);

test(
  'Orca speaks an article’s heading, the verdict on a prediction, and a source',
  screenReaderTag,
  async ({ site }) => {
    test.setTimeout(240_000);
    orca = await startOrca();
    const { page } = orca;
    await open(page, `${site.url}learn/5.3/kafka-acknowledgements/`);
    await keys.press(page.locator('a[href="#the-list-shrinks"]'));
    await hear(await page.locator('#the-list-shrinks').innerText());
    await keys.press(page.locator('#all-means-one').getByRole('button', { name: 'Show answer' }));
    for (const words of ['The answer is', 'The diagram now ends with']) await hear(words);
    await keys.press(page.locator('#set-a-minimum').getByRole('link', { name: /^Source/ }));
    await hear('The Apache Software Foundation');
  },
);

test('Orca speaks the reasons after a missed twin', screenReaderTag, async ({ site }) => {
  test.setTimeout(180_000);
  orca = await startOrca();
  const { page } = orca;
  const bank = readCheckBank('5.1');
  const item = bank.items.find(({ kind, twin }) => kind === 'single' && twin);
  if (!item) throw new Error('The bank has no twin.');
  await page.route('**/content/check-*.json', (route) =>
    route.fulfill({ json: { ...bank, items: [item], drills: [] } }),
  );
  await open(page, `${site.url}check/5.1/`);
  await reach(page.getByRole('button', { name: 'Start', exact: true }));
  await orca.press('Return');
  await enterResponse(page, item, false);
  await reach(page.getByRole('button', { name: 'Sure', exact: true }));
  await orca.press('Return');
  for (const words of ['Your answer', 'The correct answer is']) await hear(words);
});

test('Orca speaks the verdicts of the first question, and of a step with moves', screenReaderTag, async ({ site }) => {
  test.setTimeout(400_000);
  orca = await startOrca();
  const { page } = orca;
  await open(page, site.url);
  for (const isRight of [false, true]) {
    await keys.press(firstQuestionOption(page, isRight));
    await hear(
      markupToPlainText(readTrackFront().track.hook!.options.find((option) => !!option.isRight === isRight)!.why),
    );
  }
  const { path, at, step } = findStep(({ ask }, index) => index > 0 && ask?.kind === 'move');
  await open(page, site.url + path);
  await keys.press(page.getByRole('button', { name: `Go to step ${at + 1}`, exact: true }));
  await hear(markupToPlainText(step.text ?? ''));
  await waitForStepReady(page, step);
  await missThenSolve(page, step, keys, hearReason);
});

test(
  'Orca speaks every step of a section with a miss and a second try, up to the end',
  screenReaderTag,
  async ({ site }) => {
    test.setTimeout(900_000);
    orca = await startOrca();
    const { page } = orca;
    const section = readModuleContent('5.2').sections.find(({ id }) => id === 'what-counts-as-committed');
    if (!section) throw new Error('The course does not have the section.');
    const { press } = keys;
    // In a page that has just been loaded, the keyboard is in the address bar, so we arrive by a link.
    await open(page, `${site.url}learn/5.2/`);
    await press(page.getByRole('link', { name: section.title }).last());
    for (const [index, step] of section.steps.slice(0, section.mainSteps).entries()) {
      await hear(markupToPlainText(step.text ?? step.ask?.prompt ?? ''));
      if (index === 1) await hearLog();
      await missThenSolve(page, step, keys, hearReason);
      await press(page.getByRole('button', { name: 'Next', exact: true }));
    }
    for (const _card of section.recall) {
      await press(page.getByRole('button', { name: 'Show answer' }));
      await waitForReadingTime(page);
      await press(page.getByRole('button', { name: 'Got it' }));
    }
    // This section ends with the card of its key concept, which replaces its takeaway, and the summary's points follow.
    await hear('Raft heading');
    await readOnTo(markupToPlainText(section.summary!.points.at(-1)!).split(' ', 4).join(' '), 30);
  },
);

test('Orca goes on reading at the verdict of a design, and not in its form', screenReaderTag, async ({ site }) => {
  test.setTimeout(180_000);
  orca = await startOrca();
  const { page } = orca;
  await open(page, `${site.url}design/`);
  await reach(page.getByRole('link', { name: 'A retried call' }));
  const searched = page.waitForEvent('worker').then((worker) => worker.waitForEvent('close'));
  await orca.press('Return');
  await hear('A retried call heading');
  await searched;
  await readOnTo('Your settings');

  await reach(page.getByRole('button', { name: 'Show the answers' }));
  await orca.press('Return');
  await hear('One lost message can cause the work to be done twice');
  await hear('Outside the model, one fault');
  await readOnTo('Can the work be done twice');

  await reach(page.locator('#risk-doneTwice a'));
  await orca.press('Return');
  await hear('Can the work be done twice');
  await hear('The shortest run has');
  // With Alt+Left, xdotool lets go of Alt first, and Orca then takes Left for a move of its caret.
  await orca.press('XF86Back');
  await hear('1 fault');
  await readOnTo('Can the caller be told');
});

test(
  'Orca tells each event of the lab with its cause, and what a cure has changed',
  screenReaderTag,
  async ({ site }) => {
    test.setTimeout(180_000);
    orca = await startOrca();
    const press = async (name: string) => {
      await reach(orca.page.getByRole('button', { name, exact: true }));
      await orca.press('Return');
    };
    await open(orca.page, `${site.url}lab/#protocol=raft&size=3&seed=1&rounds=50&loss=0&copies=0&time=900`);
    await press('B, leader, term 1');
    await hear('On disk');
    await orca.press('Escape');
    await hear('Dialog closed');
    await press('B, leader, term 1');
    await hear('On disk');
    await press('Crash');
    await hear('B crashes');
    await press('Compare');
    await press('Turn on Pre-Vote');
    await hear('Turn on Pre-Vote.');
    await press('Watch: Changed run');
    await hear('B crashes');
  },
);

test('Orca reads on in a fold that has just been opened', screenReaderTag, async ({ site }) => {
  test.setTimeout(180_000);
  orca = await startOrca();
  const { page } = orca;
  await open(
    page,
    `${site.url}lab/#protocol=raft&size=5&seed=1&rounds=50&loss=0&copies=0&faults=900~cut~3_2000~heal~3&change=preVote~true`,
  );
  await reach(page.getByText('The timelines, as text'));
  await orca.press('Return');
  // Orca takes the arrow keys back only when it has left its focus mode.
  await hear('Browse mode');
  await readOnTo('D is cut off');
});

test('Orca says the formulas and pictures of a card in their places', screenReaderTag, async ({ site }) => {
  test.setTimeout(180_000);
  orca = await startOrca();
  const { page } = orca;
  await open(page, `${site.url}cards/?from=mine`);
  await buttonNamed(page, 'New card').first().click();
  await cardSideField(page, 'Question').fill('How many of $f+g$ servers may fail?');
  await cardSideField(page, 'Answer').fill('At most $f$ here');
  await enableMarkdown(page);
  await page.locator('input[type=file][multiple]').setInputFiles(createImageFile(1));
  await expect(cardSideField(page, 'Answer')).toHaveValue(/\(image:/);
  await cardSideField(page, 'Answer').fill(
    (await cardSideField(page, 'Answer').inputValue()).replace('![]', '![Two servers]'),
  );
  await buttonNamed(page, 'Save').click();
  await reach(page.getByRole('link', { name: 'Review 1 card' }));
  await orca.press('Return');
  await hear('How many of f plus g servers may fail');
  await orca.press('space');
  await hear('At most f here');
  await hear('Image Two servers');
});

const keys: KeyboardDriver = {
  press: async (control) => {
    await reach(control);
    await orca.press('Return');
  },
  toggle: async (checkbox) => {
    await reach(checkbox);
    await orca.press('space');
  },
  // In its browse mode Orca keeps the arrow keys, and goes from one radio button to the next with R.
  selectRadio: async (radios, from, to) => {
    await reach(radios.nth(from));
    for (let at = from; at !== to;) {
      at += Math.sign(to - from);
      await orca.press(to > from ? 'r' : 'shift+r');
      await expect(radios.nth(at)).toBeFocused();
    }
    await orca.press('space');
  },
};

const hearReason = (reason: string): Promise<void> => hear(markupToPlainText(reason) || 'Not quite.');

const allSaid = (): string =>
  orca
    .getUtterances()
    .map(({ words }) => words)
    .join(' ');

/** Reads on from the story to the picture, whose first log is one sentence. */
async function hearLog(): Promise<void> {
  const sentence = await orca.page.locator('[data-scene=logs] tbody th > .hidden-text').first().textContent();
  await readOnTo(sentence!.slice(0, -1), 16);
}

/** Reads on line by line, and expects these words before any field of a form. */
async function readOnTo(words: string, mostLines = 6): Promise<void> {
  const expectNoField = () => expect(allSaid().split(words)[0]).not.toContain('combo box');
  for (let line = 0; line < mostLines; line++) {
    await orca.press('Down');
    await expect.poll(allSaid, { timeout: 20_000 }).not.toBe('');
    expectNoField();
    if (allSaid().includes(words)) return;
  }
  // A line has several utterances, so on a busy machine Orca can be some lines behind the keys.
  await expect.poll(allSaid, { timeout: 20_000 }).toContain(words);
  expectNoField();
}

async function hearReview(url: string): Promise<void> {
  const { page } = orca;
  await restoreStudiedWeeks(page, url);
  await open(page, url);
  await reach(page.getByRole('link', { name: /^Review/ }).first());
  const sides = currentReviewCard(page).locator('p:not(.kicker, [hidden])');
  await orca.press('Return');
  const question = await sides.first().innerText();
  await hear(question);
  await hear('Card 1 of');

  await orca.press('space');
  await expect(gradeButton(page, 'Good')).toBeEnabled();
  const isCloze = (await sides.first().innerText()) !== question;
  await hear(await sides.nth(isCloze ? 0 : 1).innerText());
  await hear('Press Space if you knew it, or 0 if you didn’t.');

  await waitForReadingTime(page);
  const before = await reviewCounter(page).innerText();
  await orca.press('0');
  await expect(reviewCounter(page)).not.toHaveText(before);
  await hear(await sides.first().innerText());

  await orca.press('z');
  await hear(question);
  await hear('Undone.');
}

async function hearCheck(url: string): Promise<void> {
  const { page } = orca;
  await open(page, `${url}check/5.1/`);
  await reach(page.getByRole('button', { name: /^(Start|New attempt)$/ }));
  await orca.press('Return');
  await page.getByRole('button', { name: 'Sure', exact: true }).waitFor();
  await hear(await page.locator('main h1').innerText());

  await enterResponse(page, await readCurrentItem(page, '5.1'), false);
  await reach(page.getByRole('button', { name: 'Sure', exact: true }));
  await orca.press('Return');
  await hear('The correct answer is');

  await reach(page.getByRole('button', { name: 'Next', exact: true }));
  await orca.press('Return');
  await page.locator('[data-answered=false]').waitFor();
  await hear(await page.locator('main h1').innerText());
}

async function hearHint(url: string): Promise<void> {
  const { page } = orca;
  await open(page, `${url}puzzles/where-to-lead/`);
  await startRound(page);
  const move = page.getByRole('group', { name: 'Possible moves' }).getByRole('button').first();
  await reach(move);
  await orca.press('Return');
  await hear('Now selected');
  await orca.press('Down');
  await expect(page.getByRole('group', { name: 'Possible moves' }).getByRole('button').nth(1)).toBeFocused();
  await reach(page.getByRole('button', { name: 'Hint', exact: true }));
  await orca.press('Return');
  await hear('Hints heading');
  await reach(page.getByRole('button', { name: 'Give me a nudge' }));
  await orca.press('Return');
  await hear(await page.getByRole('dialog').getByRole('listitem').innerText());
  await orca.press('Escape');
  await hear('Dialog closed.');
}

/** Orca has words of its own for symbols, and names links in the middle of a sentence, so we compare only a few words. */
const opening = (text: string): string => lettersOf(/^[\p{L}\p{N}\s,’.?]{1,40}/u.exec(text)?.[0] ?? text);
const lettersOf = (text: string): string => text.replaceAll(/\P{L}/gu, '');

/** Waits until Orca has begun a sentence with these words since the last key, once and without being cut off. */
async function hear(text: string): Promise<void> {
  const words = opening(text);
  expect(words).not.toBe('');
  await expect(() => {
    const heard = orca.getUtterances().flatMap((utterance) => (utterance.isCutOff ? [] : utterance.words));
    const times = lettersOf(heard.join('')).split(words).length - 1;
    expect(times, `how often “${text}” is in ${JSON.stringify(orca.getUtterances())}`).toBe(1);
  }).toPass({ timeout: 60_000, intervals: [100] });
}

/** Tabs to a control, and waits until Orca has followed. Orca ignores a page while it loads, so this may take several tries. */
async function reach(control: Locator): Promise<void> {
  await control.waitFor();
  await expect(async () => {
    // At first the keyboard is in the address bar.
    await orca.page.bringToFront();
    await control.focus();
    await orca.press('shift+Tab');
    await expect(control).not.toBeFocused({ timeout: 10_000 });
    await orca.press('Tab');
    await expect(control).toBeFocused({ timeout: 10_000 });
    // The accessible name leaves out the words of a drawing that is only for the eye.
    const [, label = ''] = /[":]([^"]*)/.exec(await control.ariaSnapshot()) ?? [];
    // A name such as S1 has no word, but Orca says the role of every control.
    const [name = 'button'] = /\p{L}{2,}/u.exec(label) ?? [];
    await expect.poll(() => lettersOf(allSaid()), { timeout: 10_000 }).toContain(name);
  }).toPass({ timeout: 120_000 });
}
