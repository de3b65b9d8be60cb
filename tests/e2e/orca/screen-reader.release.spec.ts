/** Tests with the real Orca screen reader, because a page can have the correct markup and still not be announced. */
import { startRound } from '#tests/e2e/support/puzzle-player.ts';
import { writeFileSync } from 'node:fs';
import type { Locator } from '@playwright/test';
import { markupToPlainText } from '#content/text/markup.ts';
import { expect, open, test } from '#tests/e2e/support/app-test.ts';
import {
  FLAWED_CASE_ID,
  getQuestionText,
  offerSingleCase,
  pickCaseAnswer,
  questionRadio,
  readCase,
  sentenceRadio,
} from '#tests/e2e/support/case-taker.ts';
import { readCurrentItem, enterResponse } from '#tests/e2e/support/check-taker.ts';
import { readCheckBank, readModuleContent, readTrackFront } from '#tests/e2e/support/course.ts';
import { expectQuestion, planExamCases, startQuiz, submitAnswer, submitButton } from '#tests/e2e/support/quiz-taker.ts';
import { fixCheckSeed } from '#tests/e2e/support/fixed-seed.ts';
import { reviewCounter, gradeButton, currentReviewCard, waitForReadingTime } from '#tests/e2e/support/learner.ts';
import { enableMarkdown, buttonNamed, createImageFile, cardSideField } from '#tests/e2e/support/own-cards.ts';
import { firstQuestionOption } from '#tests/e2e/support/first-question.ts';
import { findStep } from '#tests/e2e/support/open-step.ts';
import { type KeyboardDriver, missThenSolve } from '#tests/e2e/support/steps-by-keys.ts';
import { waitForStepReady } from '#tests/e2e/support/steps.ts';
import { restoreStudiedWeeks } from '#tests/e2e/support/studied-weeks.ts';
import { ensureOrca, orcaPackages } from './install.ts';
import { startOrca, type Orca } from './orca.ts';

// Run the tests one after another, because a user can only run one instance of Orca at a time.
test.describe.configure({ mode: 'default' });

let orca: Orca;

test.beforeAll(() => {
  const isInstalled = ensureOrca();
  const installHint = `Orca is not installed. On Debian or Ubuntu, run "sudo apt-get install ${orcaPackages.join(' ')}".`;
  if (!isInstalled && process.env['CI']) throw new Error(installHint);
  if (!isInstalled) console.error(`The app was not tested with a screen reader. ${installHint}`);
  test.skip(!isInstalled, installHint);
});

test.afterEach(async () => {
  if (orca) writeFileSync(test.info().outputPath('orca.txt'), orca.transcript());
  await orca?.close();
});

test('Orca speaks a review, a check question, the exam and a puzzle hint', async ({ site }) => {
  test.setTimeout(180_000);
  orca = await startOrca();
  await fixCheckSeed(orca.page.context());
  await test.step('a review', () => checkReviewSpeech(site.url));
  await test.step('a check question', () => checkQuestionSpeech(site.url));
  await test.step('the exam', () => checkExamSpeech(site.url));
  await test.step('a puzzle hint', () => checkHintSpeech(site.url));
});

test('Orca speaks the question of an impossible round, its targets and its verdicts', async ({ site }) => {
  test.setTimeout(400_000);
  orca = await startOrca();
  const { page } = orca;
  const press = (name: string) => orcaKeyboard.press(page.getByRole('button', { name, exact: true }));
  await open(page, `${site.url}puzzles/one-vote-each/`);
  await startRound(page);
  await press('Impossible');
  await expectSpoken('Example attempt, followed by a question');
  await expectSpoken('A leads term 1. C needs one more vote');
  await expectSpoken('Which rule stands in the way');
  await press('Timing out starts a server’s next term');
  await expectSpoken('That’s not the obstacle.');
  await expectSpoken('If a server hasn’t heard');
  await press('Back to the board');
  await expectSpoken('Back at your own position.');
  await press('Impossible');
  await expectSpoken('Which rule stands in the way');
  await press('A voter sticks with its first choice');
  await expectSpoken('Correct (with help)');
  await expectSpoken('Any two majorities share a server');
});

test('Orca speaks an article’s heading, the verdict on a prediction, and a source', async ({ site }) => {
  test.setTimeout(240_000);
  orca = await startOrca();
  const { page } = orca;
  await open(page, `${site.url}learn/5.3/kafka-acknowledgements/`);
  await orcaKeyboard.press(page.locator('a[href="#the-list-shrinks"]'));
  await expectSpoken(await page.locator('#the-list-shrinks').innerText());
  await orcaKeyboard.press(page.locator('#all-means-one').getByRole('button', { name: 'Show answer' }));
  for (const text of ['The answer is', 'The diagram now ends with']) await expectSpoken(text);
  await orcaKeyboard.press(page.locator('#set-a-minimum').getByRole('link', { name: /^Source/ }));
  await expectSpoken('The Apache Software Foundation');
});

test('Orca speaks the explanations after a missed twin', async ({ site }) => {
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
  await tabToControl(page.getByRole('button', { name: 'Start', exact: true }));
  await orca.press('Return');
  await enterResponse(page, item, false);
  await tabToControl(page.getByRole('button', { name: 'Sure', exact: true }));
  await orca.press('Return');
  for (const text of ['Your answer', 'The correct answer is']) await expectSpoken(text);
});

test('Orca speaks a case’s design, the picks, the failure and what a fix costs', async ({ site }) => {
  test.setTimeout(240_000);
  orca = await startOrca();
  const { page } = orca;
  const item = readCase(FLAWED_CASE_ID);
  const flaw = item.flaw!;
  const expectAllSpoken = async (...texts: readonly string[]) => {
    for (const text of texts) await expectSpoken(markupToPlainText(text));
  };
  await offerSingleCase(page, item, site.url);
  await orcaKeyboard.press(buttonNamed(page, 'Start'));
  await expectAllSpoken(item.picture.meaning, item.requirements, item.facts);
  const flawIndex = item.sentences.findIndex(({ id }) => id === flaw.sentence);
  // The first option approves the design.
  await orcaKeyboard.selectRadio(page.getByRole('radio'), 0, flawIndex + 1);
  await expect(sentenceRadio(page, flaw.sentence)).toBeChecked();
  await orca.press('Tab');
  await expectSpoken('Which question would you ask?');
  await questionRadio(page, item).check();
  await orcaKeyboard.press(buttonNamed(page, 'Continue'));
  await expectAllSpoken('How does it fail?', item.sentences[flawIndex]!.text);
  await orcaKeyboard.press(submitButton(page));
  await expectAllSpoken('You found it.', item.story.text, getQuestionText(item));
  await orcaKeyboard.press(buttonNamed(page, 'Choose a fix'));
  await expectSpoken('How would you fix it?');
  const fix = flaw.fixes.find(({ isRight }) => isRight)!;
  await orcaKeyboard.press(page.getByRole('button', { name: markupToPlainText(fix.text) }));
  await expectAllSpoken(fix.why, item.comment);
});

test('Orca speaks the verdicts of the first question, and of a step with moves', async ({ site }) => {
  test.setTimeout(400_000);
  orca = await startOrca();
  const { page } = orca;
  await open(page, site.url);
  for (const isCorrect of [false, true]) {
    await orcaKeyboard.press(firstQuestionOption(page, isCorrect));
    await expectSpoken(
      markupToPlainText(readTrackFront().track.hook!.options.find((option) => !!option.isRight === isCorrect)!.why),
    );
  }
  const { path, index, step } = findStep(({ ask }, stepIndex) => stepIndex > 0 && ask?.kind === 'move');
  await open(page, site.url + path);
  await orcaKeyboard.press(page.getByRole('button', { name: `Go to step ${index + 1}`, exact: true }));
  await expectSpoken(markupToPlainText(step.text ?? ''));
  await waitForStepReady(page, step);
  await missThenSolve(page, step, orcaKeyboard, expectReasonSpoken);
});

test('Orca speaks every step of a section with a miss and a second try, up to the end', async ({ site }) => {
  test.setTimeout(900_000);
  orca = await startOrca();
  const { page } = orca;
  const section = readModuleContent('5.2').sections.find(({ id }) => id === 'what-counts-as-committed');
  if (!section) throw new Error('The course does not have the section.');
  const { press } = orcaKeyboard;
  // Arrive through a link, because keyboard focus is in the address bar after a page load.
  await open(page, `${site.url}learn/5.2/`);
  await press(page.getByRole('link', { name: section.title }).last());
  for (const [index, step] of section.steps.slice(0, section.mainSteps).entries()) {
    await expectSpoken(markupToPlainText(step.text ?? step.ask?.prompt ?? ''));
    if (index === 1) await expectLogSpoken();
    await missThenSolve(page, step, orcaKeyboard, expectReasonSpoken);
    await press(page.getByRole('button', { name: 'Next', exact: true }));
  }
  for (const _card of section.recall) {
    await press(page.getByRole('button', { name: 'Show answer' }));
    await waitForReadingTime(page);
    await press(page.getByRole('button', { name: 'Got it' }));
  }
  // This section ends with its key concept's card instead of a takeaway, followed by the summary's points.
  await expectSpoken('Raft heading');
  await readDownTo(markupToPlainText(section.summary!.points.at(-1)!).split(' ', 4).join(' '), 30);
});

test('Orca continues reading from a design’s verdict, not from its form', async ({ site }) => {
  test.setTimeout(180_000);
  orca = await startOrca();
  const { page } = orca;
  await open(page, `${site.url}design/`);
  await tabToControl(page.getByRole('link', { name: 'A retried call' }));
  const searchFinished = page.waitForEvent('worker').then((worker) => worker.waitForEvent('close'));
  await orca.press('Return');
  await expectSpoken('A retried call heading');
  await searchFinished;
  await readDownTo('Your settings');

  await tabToControl(page.getByRole('button', { name: 'Show the answers' }));
  await orca.press('Return');
  await expectSpoken('One lost message can cause the work to be done twice');
  await expectSpoken('Outside the model, one fault');
  await readDownTo('Can the work be done twice');

  await tabToControl(page.locator('#risk-doneTwice a'));
  await orca.press('Return');
  await expectSpoken('Can the work be done twice');
  await expectSpoken('The shortest run has');
  // Don't use Alt+Left, because xdotool releases Alt first and Orca then treats Left as a caret movement.
  await orca.press('XF86Back');
  await expectSpoken('1 fault');
  await readDownTo('Can the caller be told');
});

test('Orca announces each lab event with its cause, and what a fix has changed', async ({ site }) => {
  test.setTimeout(180_000);
  orca = await startOrca();
  const press = async (name: string) => {
    await tabToControl(orca.page.getByRole('button', { name, exact: true }));
    await orca.press('Return');
  };
  await open(orca.page, `${site.url}lab/#protocol=raft&size=3&seed=1&rounds=50&loss=0&copies=0&time=900`);
  await press('B, leader, term 1');
  await expectSpoken('On disk');
  await orca.press('Escape');
  await expectSpoken('Dialog closed');
  await press('B, leader, term 1');
  await expectSpoken('On disk');
  await press('Crash');
  await expectSpoken('B crashes');
  await press('Compare');
  await press('Turn on Pre-Vote');
  await expectSpoken('Turn on Pre-Vote.');
  await press('Watch: Changed run');
  await expectSpoken('B crashes');
});

test('Orca continues reading inside a disclosure that has just been opened', async ({ site }) => {
  test.setTimeout(180_000);
  orca = await startOrca();
  const { page } = orca;
  await open(
    page,
    `${site.url}lab/#protocol=raft&size=5&seed=1&rounds=50&loss=0&copies=0&faults=900~cut~3_2000~heal~3&change=preVote~true`,
  );
  await tabToControl(page.getByText('The timelines, as text'));
  await orca.press('Return');
  // Orca only handles the arrow keys again once it has left focus mode.
  await expectSpoken('Browse mode');
  await readDownTo('D is cut off');
});

test('Orca speaks a card’s formulas and images where they appear in the text', async ({ site }) => {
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
  await tabToControl(page.getByRole('link', { name: 'Review 1 card' }));
  await orca.press('Return');
  await expectSpoken('How many of f plus g servers may fail');
  await orca.press('space');
  await expectSpoken('At most f here');
  await expectSpoken('Image Two servers');
});

const orcaKeyboard: KeyboardDriver = {
  press: async (control) => {
    await tabToControl(control);
    await orca.press('Return');
  },
  toggle: async (checkbox) => {
    await tabToControl(checkbox);
    await orca.press('space');
  },
  // In browse mode, Orca intercepts the arrow keys, so use its R shortcut to move between radio buttons.
  selectRadio: async (radios, from, to) => {
    await tabToControl(radios.nth(from));
    for (let index = from; index !== to;) {
      index += Math.sign(to - from);
      await orca.press(to > from ? 'r' : 'shift+r');
      await expect(radios.nth(index)).toBeFocused();
    }
    await orca.press('space');
  },
};

const expectReasonSpoken = (reason: string): Promise<void> => expectSpoken(markupToPlainText(reason) || 'Not quite.');

const getSpokenText = (): string =>
  orca
    .getUtterances()
    .map(({ words }) => words)
    .join(' ');

/** Reads down from the story to the picture, and checks that its first log is spoken as one sentence. */
async function expectLogSpoken(): Promise<void> {
  const sentence = await orca.page.locator('[data-scene=logs] tbody th > .hidden-text').first().textContent();
  await readDownTo(sentence!.slice(0, -1), 16);
}

/** Reads down line by line until Orca says `text`, and checks that no combo box is announced before it. */
async function readDownTo(text: string, maxLines = 6): Promise<void> {
  const expectNoField = () => expect(getSpokenText().split(text)[0]).not.toContain('combo box');
  for (let line = 0; line < maxLines; line++) {
    await orca.press('Down');
    await expect.poll(getSpokenText, { timeout: 20_000 }).not.toBe('');
    expectNoField();
    if (getSpokenText().includes(text)) return;
  }
  // A line can take several utterances, so on a busy machine Orca may lag a few lines behind the key presses.
  await expect.poll(getSpokenText, { timeout: 20_000 }).toContain(text);
  expectNoField();
}

async function checkReviewSpeech(url: string): Promise<void> {
  const { page } = orca;
  await restoreStudiedWeeks(page, url);
  await open(page, url);
  await tabToControl(page.getByRole('link', { name: /^Review/ }).first());
  const sides = currentReviewCard(page).locator('p:not(.kicker, [hidden])');
  await orca.press('Return');
  const question = await sides.first().innerText();
  await expectSpoken(question);
  await expectSpoken('Card 1 of');

  await orca.press('space');
  await expect(gradeButton(page, 'Good')).toBeEnabled();
  const isCloze = (await sides.first().innerText()) !== question;
  await expectSpoken(await sides.nth(isCloze ? 0 : 1).innerText());
  await expectSpoken('Press Space if you remembered it, or 0 if you didn’t.');

  await waitForReadingTime(page);
  const counterBefore = await reviewCounter(page).innerText();
  await orca.press('0');
  await expect(reviewCounter(page)).not.toHaveText(counterBefore);
  await expectSpoken(await sides.first().innerText());

  await orca.press('z');
  await expectSpoken(question);
  await expectSpoken('Undone.');
}

async function checkQuestionSpeech(url: string): Promise<void> {
  const { page } = orca;
  await open(page, `${url}check/5.1/`);
  await tabToControl(page.getByRole('button', { name: /^(Start|New attempt)$/ }));
  await orca.press('Return');
  await page.getByRole('button', { name: 'Sure', exact: true }).waitFor();
  await expectSpoken(await page.locator('main h1').innerText());

  await enterResponse(page, await readCurrentItem(page, '5.1'), false);
  await tabToControl(page.getByRole('button', { name: 'Sure', exact: true }));
  await orca.press('Return');
  await expectSpoken('The correct answer is');

  await tabToControl(page.getByRole('button', { name: 'Next', exact: true }));
  await orca.press('Return');
  await page.locator('[data-answered=false]').waitFor();
  await expectSpoken(await page.locator('main h1').innerText());
}

/** The exam has no verdicts, so submitting has to announce the next question or case, and finally the result. */
async function checkExamSpeech(url: string): Promise<void> {
  const { page } = orca;
  await open(page, `${url}exam/`);
  const answers = await startQuiz(page, 1);
  const cases = await planExamCases(page, 0);
  for (const answer of answers) {
    if (answer.number > 1 && answer.number < answers.length) {
      await submitAnswer(page, answer);
      continue;
    }
    await expectQuestion(page, answer);
    await enterResponse(page, answer.item, answer.isCorrect);
    await tabToControl(submitButton(page));
    await orca.press('Return');
    await expectSpoken(answer.number === 1 ? 'Question 2 of 22' : markupToPlainText(cases[0]!.item.requirements));
  }
  for (const [index, answer] of cases.entries()) {
    await pickCaseAnswer(page, answer);
    await orcaKeyboard.press(submitButton(page));
    await expectSpoken(markupToPlainText(cases[index + 1]?.item.requirements ?? 'You got 19 of 20'));
  }
}

async function checkHintSpeech(url: string): Promise<void> {
  const { page } = orca;
  await open(page, `${url}puzzles/where-to-lead/`);
  await startRound(page);
  const moves = page.getByRole('group', { name: 'Possible moves' }).getByRole('button');
  await tabToControl(moves.first());
  await orca.press('Return');
  await expectSpoken('Now selected');
  // Orca reads a row of buttons as one line, and these moves take two rows.
  await orca.press('Down');
  await expectSpoken((await moves.last().getAttribute('aria-label')) ?? '');
  await tabToControl(page.getByRole('button', { name: 'Hint', exact: true }));
  await orca.press('Return');
  await expectSpoken('Hints heading');
  await tabToControl(page.getByRole('button', { name: 'Give me a nudge' }));
  await orca.press('Return');
  await expectSpoken(await page.getByRole('dialog').getByRole('listitem').innerText());
  await orca.press('Escape');
  await expectSpoken('Dialog closed.');
}

/**
 * Returns the letters of the first few words. Only these are compared, because Orca has its own words for symbols and
 * announces links in the middle of a sentence.
 */
const getOpeningLetters = (text: string): string =>
  stripNonLetters(/^[\p{L}\p{N}\s,’.?]{1,40}/u.exec(text)?.[0] ?? text);
const stripNonLetters = (text: string): string => text.replaceAll(/\P{L}/gu, '');

/** Waits until Orca has spoken the start of `text` since the last key press, exactly once and without being cut off. */
async function expectSpoken(text: string): Promise<void> {
  const expectedLetters = getOpeningLetters(text);
  expect(expectedLetters).not.toBe('');
  await expect(() => {
    const completeUtterances = orca.getUtterances().flatMap((utterance) => (utterance.isCutOff ? [] : utterance.words));
    const occurrences = stripNonLetters(completeUtterances.join('')).split(expectedLetters).length - 1;
    expect(occurrences, `how often “${text}” is in ${JSON.stringify(orca.getUtterances())}`).toBe(1);
  }).toPass({ timeout: 60_000, intervals: [100] });
}

/**
 * Tabs to a control, and waits until Orca announces it. Orca ignores a page while it's loading, so this may take
 * several attempts.
 */
async function tabToControl(control: Locator): Promise<void> {
  await control.waitFor();
  await expect(async () => {
    // Keyboard focus starts in the address bar.
    await orca.page.bringToFront();
    await control.focus();
    await orca.press('shift+Tab');
    await expect(control).not.toBeFocused({ timeout: 10_000 });
    await orca.press('Tab');
    await expect(control).toBeFocused({ timeout: 10_000 });
    // Use the accessible name, because it leaves out the text of a purely visual drawing.
    const [, label = ''] = /[":]([^"]*)/.exec(await control.ariaSnapshot()) ?? [];
    // A name such as S1 contains no word, so fall back on the role, which Orca says for every control.
    const [name = 'button'] = /\p{L}{2,}/u.exec(label) ?? [];
    await expect.poll(() => stripNonLetters(getSpokenText()), { timeout: 10_000 }).toContain(name);
  }).toPass({ timeout: 120_000 });
}
