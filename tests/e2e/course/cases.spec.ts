/** A case's four steps, its place in the day and in the exam, and where its results appear. */
import type { Locator, Page } from '@playwright/test';
import { markupToPlainText } from '#content/text/markup.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { buildPuzzleSolved } from '#tests/support/puzzle-events.ts';
import { buildFinishedQuiz } from '#tests/support/quiz-events.ts';
import { takeCase } from '#tools/screenshots/case-scenes.ts';
import { loadExam, sceneQuizPath, takeQuiz } from '#tools/screenshots/quiz-scenes.ts';
import type { ScreenshotScene } from '#tools/screenshots/scene.ts';
import { expectFocusOn } from '../support/announcements.ts';
import { expect, open, test, waitForAppStart } from '../support/app-test.ts';
import {
  FLAWED_CASE_ID,
  caseStep,
  expectDesign,
  expectFocusDescribedBy,
  findFineSentence,
  getQuestionText,
  listDailyCases,
  offerSingleCase,
  pickCaseAnswer,
  questionRadio,
  readCase,
  readCaseBank,
  readOpenCase,
  sentenceRadio,
  submitCase,
} from '../support/case-taker.ts';
import { doubleTap } from '../support/double-tap.ts';
import { fixCheckSeed } from '../support/fixed-seed.ts';
import { isFocusCovered, keyboard, pressWithKeyboard } from '../support/keyboard.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { expectQuestion, planExamCases, planOpenQuiz, submitAnswer, submitButton } from '../support/quiz-taker.ts';
import { restoreSceneStudy, studiedMorning } from '../support/studied-weeks.ts';

test.use({ viewport: { width: 360, height: 640 }, reducedMotion: 'reduce', serviceWorkers: 'block' });
test.beforeEach(({ context }) => fixCheckSeed(context));

/** Both designs of this pair have a flaw, so the draw can pick either. */
const WAITING_CASE_ID = 'meter-readings-kept';
const WORDS = 'Nobody checks what happened to the first one.';

const main = (page: Page): Locator => page.getByRole('main');
const dayList = (page: Page): Locator => page.getByRole('list', { name: 'Your day' });
const dayCaseLink = (page: Page): Locator => dayList(page).locator('a[href*="/questions/cases/"]');

async function reload(page: Page): Promise<void> {
  await page.reload();
  await waitForAppStart(page);
}

const listOtherCases = () => listDailyCases().filter(({ id, twin }) => ![id, twin.id].includes(WAITING_CASE_ID));

/** The learner has done all the practice that Today asks for, except for one pair. */
const leaveOneCase: NonNullable<ScreenshotScene['study']> = async (learner, course) => {
  // Today doesn't ask for a case on the day after another.
  learner.goTo(2);
  for (const section of readCase(WAITING_CASE_ID).lesson) await learner.read(course.module, section);
  for (const { id } of listOtherCases()) await takeCase(learner, course, id, true);
  for (const { id, puzzles } of (await course.content.deck()).masteryGoals) {
    const solvedRounds = puzzles.flatMap((puzzle) =>
      puzzle.rounds.map((round) => buildPuzzleSolved(puzzle.id, round.id)),
    );
    await learner.append(...buildFinishedQuiz(`quiz-${id}`, 5), ...solvedRounds);
  }
};

test('a case from Today survives a reload at each step, keeps the learner’s words, and comes back once after a miss', async ({
  page,
  site,
}) => {
  await restoreSceneStudy(page, site.url, leaveOneCase);
  await open(page, '');
  await dayCaseLink(page).tap();
  const item = await readOpenCase(page);
  const sentence = findFineSentence(item);
  const fix = item.flaw!.fixes[0]!;
  const expectVerdict = async (): Promise<void> => {
    for (const text of [sentence.why!, item.story.text, WORDS]) {
      await expect(caseStep(page, 'verdict')).toContainText(markupToPlainText(text), { useInnerText: true });
    }
  };

  await test.step('the four steps', async () => {
    await sentenceRadio(page, sentence.id).tap();
    await reload(page);
    await expect(sentenceRadio(page, sentence.id)).toBeChecked();
    await questionRadio(page, item).tap();
    await buttonNamed(page, 'Continue').tap();
    await page.getByRole('textbox').fill(WORDS);
    await reload(page);
    await expect(page.getByRole('textbox')).toHaveValue(WORDS);
    await expect(main(page)).not.toContainText(markupToPlainText(item.story.text));
    await submitButton(page).tap();
    await expectVerdict();
    await reload(page);
    await expectVerdict();
    await buttonNamed(page, 'Choose a fix').tap();
    await reload(page);
    await page.getByRole('button', { name: markupToPlainText(fix.text) }).tap();
    await reload(page);
    await expectFocusOn(page, markupToPlainText(fix.why));
    await expect(page.locator('main a[data-primary]')).toBeInViewport({ ratio: 1 });
  });

  await test.step('the note leads back to the verdict', async () => {
    await open(page, 'you/notes/');
    await expect(main(page).getByRole('blockquote')).toHaveText(markupToPlainText(sentence.text));
    await expect(page.getByRole('textbox')).toHaveValue(WORDS);
    await page.getByRole('link', { name: item.title }).tap();
    await expectVerdict();
  });

  await test.step('the miss comes back after a day of lessons, and a second miss doesn’t', async () => {
    for (const day of [0, 1, 2, 4]) {
      await page.clock.setFixedTime(studiedMorning.getTime() + day * DAY_MS);
      await open(page, '');
      await dayList(page).waitFor();
      await expect(dayCaseLink(page), `on day ${day}`).toHaveCount(day === 2 ? 1 : 0);
      if (day !== 2) continue;
      await dayCaseLink(page).tap();
      await pickCaseAnswer(page, { item, isCorrect: false });
      await expect(page.getByRole('textbox')).toBeEditable();
      await expect(page.getByRole('textbox')).toBeEmpty();
      await submitButton(page).click();
      await expectFocusOn(page, /^Not quite\./);
    }
  });

  await test.step('the results count each case once', async () => {
    const others = listOtherCases();
    const formatResult = (rightCount: number): string => `${rightCount} of ${rightCount + 1} right`;
    for (const path of ['you/record/', 'practise/']) {
      await open(page, path);
      await expect(main(page).getByRole('link', { name: /^Cases/ })).toContainText(formatResult(others.length));
    }
    await open(page, 'questions/');
    const row = page.locator('summary', { hasText: getQuestionText(item) });
    await expect(row).toContainText(formatResult(others.filter(({ question }) => question === item.question).length));
    await row.tap();
    await expect(page.getByRole('link', { name: item.title })).toContainText('missed');
  });
});

test('a case works from the keyboard, and each action announces the new question or result', async ({ page }) => {
  const item = readCase(FLAWED_CASE_ID);
  const flaw = item.flaw!;
  const flawIndex = item.sentences.findIndex(({ id }) => id === flaw.sentence);
  const flawText = item.sentences[flawIndex]!.text;
  const focused = page.locator(':focus');
  await page.setViewportSize({ width: 320, height: 480 });
  await offerSingleCase(page, item);
  await pressWithKeyboard(page, buttonNamed(page, 'Start'));
  await expectFocusOn(page, 'break a requirement?');
  await expectDesign(page, item);
  await expectFocusDescribedBy(page, item.picture.meaning);

  await keyboard.press(sentenceRadio(page, flaw.sentence));
  await expect(focused).toHaveAccessibleName(`${flawIndex + 1} ${markupToPlainText(flawText)}`);
  await page.keyboard.press('Tab');
  await expect(page.getByRole('group', { name: 'Which question' }).locator(':focus')).toBeAttached();
  for (const { id, text } of readCaseBank().questions) {
    await expect(focused).toHaveAccessibleName(text);
    if (id === item.question) break;
    await page.keyboard.press('ArrowDown');
  }
  for (const key of ['Space', 'Enter']) await page.keyboard.press(key);
  await expectFocusOn(page, 'How does it fail?');
  await expectFocusDescribedBy(page, flawText);
  await expect(focused).toBeInViewport({ ratio: 1 });
  expect(await isFocusCovered(page), 'the footer hides the question').toBe(false);

  await expect(page.getByRole('textbox')).toBeEditable();
  // Digits and Enter are shortcuts everywhere else.
  await keyboard.type(page.getByRole('textbox'), 'Step 2 fails.\nTwice.');
  await pressWithKeyboard(page, submitButton(page));
  await expectFocusOn(page, 'You found it.');
  for (const text of [flawText, item.story.text, getQuestionText(item), flaw.why]) {
    await expectFocusDescribedBy(page, text);
  }
  await expect(main(page)).toContainText('Step 2 fails.\nTwice.');

  await page.keyboard.press('Enter');
  await expectFocusOn(page, 'How would you fix it?');
  await expectFocusDescribedBy(page, flawText);
  // Enter mustn't skip the question.
  await page.keyboard.press('Enter');
  const lastFixText = await page.locator('[data-option] button').last().innerText();
  const fix = flaw.fixes.find(({ text }) => lastFixText.includes(markupToPlainText(text)))!;
  await page.keyboard.press('3');
  await expectFocusOn(page, markupToPlainText(fix.why));
  await expectFocusOn(page, fix.isRight ? /^Correct/ : /^Wrong/);
  await expectFocusDescribedBy(page, item.comment);

  await pressWithKeyboard(page, buttonNamed(page, /^Back/));
  await expectFocusOn(page, 'You found it.');
});

test('a double tap never skips a step of a case, or picks a second answer', async ({ page }) => {
  const item = readCase(FLAWED_CASE_ID);
  const checked = page.getByRole('radio', { checked: true });
  const expectAfterEachTap = async (control: Locator, expectState: () => Promise<void>): Promise<void> => {
    await doubleTap(control, expectState);
    await expectState();
    // A click on plain text ends the double tap, or the next tap could count as a part of it.
    await page.getByRole('heading', { level: 1 }).click();
  };
  const expectOnlyChecked =
    (...radios: readonly Locator[]) =>
    async () => {
      for (const radio of radios) await expect(radio).toBeChecked();
      await expect(checked).toHaveCount(radios.length);
    };
  await offerSingleCase(page, item);
  await expect(buttonNamed(page, 'Start')).toBeEnabled();
  await expectAfterEachTap(buttonNamed(page, 'Start'), () => expect(caseStep(page, 'read')).toBeVisible());
  // Picking the second of these closes the questions above it, and opens them below it.
  const [first, second] = [0, 2].map((index) => sentenceRadio(page, item.sentences[index]!.id)) as [Locator, Locator];
  for (const radio of [first, second]) await expectAfterEachTap(radio, expectOnlyChecked(radio));
  await expectAfterEachTap(buttonNamed(page, 'Pick a question'), expectOnlyChecked(second));
  await expectAfterEachTap(questionRadio(page, item), expectOnlyChecked(second, questionRadio(page, item)));
  await expectAfterEachTap(buttonNamed(page, 'Continue'), () => expect(caseStep(page, 'explain')).toBeVisible());
  await expectAfterEachTap(submitButton(page), () => expect(caseStep(page, 'verdict')).toBeVisible());
  const fixButtons = page.locator('[data-option] button');
  await expectAfterEachTap(buttonNamed(page, 'Choose a fix'), () => expect(fixButtons).toHaveCount(3));
  await expectAfterEachTap(buttonNamed(page, 'Skip'), () => expect(buttonNamed(page, 'Another case')).toBeVisible());
  await expect(page).toHaveURL(new RegExp(`#${item.id}$`));
});

test('the exam’s cases are the first to load any case code, and get their verdicts on a line of the result', async ({
  page,
  site,
}) => {
  const caseScripts: Promise<string | false>[] = [];
  await page.route('**/*.js', async (route) => {
    const response = await route.fetch();
    // Every step has this attribute.
    caseScripts.push(response.text().then((text) => text.includes('data-case') && response.url()));
    await route.fulfill({ response });
  });
  const listCaseScripts = async () => (await Promise.all(caseScripts)).filter(Boolean);
  await restoreSceneStudy(page, site.url, async (learner, course) => {
    await leaveOneCase(learner, course);
    learner.goTo(0);
    await takeQuiz(learner, await loadExam(course), { answered: 18 });
  });
  await open(page, '');
  await dayCaseLink(page).waitFor();
  for (const path of ['check/5.1/', sceneQuizPath]) {
    await open(page, path);
    await buttonNamed(page, /^(Start|New attempt|Retake)/).click();
    await page.locator('[data-answered=false]').waitFor();
  }
  await open(page, 'exam/#continue');
  const answers = (await planOpenQuiz(page, 0)).slice(18);
  const cases = await planExamCases(page, 1);
  await expectQuestion(page, answers[0]!);
  expect(await listCaseScripts()).toEqual([]);
  for (const answer of answers) await submitAnswer(page, answer);

  expect(cases).toHaveLength(2);
  for (const [index, answer] of cases.entries()) {
    await expectDesign(page, answer.item);
    await expect(page.locator('main header')).toContainText(`${21 + index} of 22`);
    await expect(page.locator('main :is([data-right], [data-missed])')).toHaveCount(0);
    await submitCase(page, answer);
  }
  expect(await listCaseScripts()).not.toEqual([]);
  await expectFocusOn(page, 'You got 20 of 20');
  const caseLinks = page.getByRole('row', { name: /^Cases/ }).getByRole('link');
  await expect(caseLinks.first()).toHaveAccessibleName('Question 21: wrong');
  await expect(caseLinks.last()).toHaveAccessibleName('Question 22: correct');
  await caseLinks.first().tap();
  await expectFocusOn(page, /^Not quite\./);
  await expectFocusDescribedBy(page, cases[0]!.item.story.text);
});
