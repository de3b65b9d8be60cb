/** A case or an exam is started on this version and finished on the last release, or the other way round. */
import type { Page } from '@playwright/test';
import { expectFocusOn } from '../support/announcements.ts';
import { expect, firstMorning, open } from '../support/app-test.ts';
import { lastRelease, thisVersion, type SiteBuild } from '../support/builds.ts';
import { caseStep, pickCaseAnswer, readOpenCase, submitCase } from '../support/case-taker.ts';
import { dumpDatabase } from '../support/database.ts';
import { test as devicesTest } from '../support/devices-test.ts';
import { fixCheckSeed } from '../support/fixed-seed.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { planExamCases, planOpenQuiz, submitAnswer, submitButton } from '../support/quiz-taker.ts';
import { joinSync, syncBothDevices } from '../support/syncing.ts';

const test = devicesTest.extend<{ readonly pageOn: (build: SiteBuild) => Page }>({
  pageOn: async ({ page: laptop, newDevice, code }, use) => {
    const phone = await newDevice(lastRelease);
    await phone.clock.setFixedTime(firstMorning);
    for (const page of [laptop, phone]) {
      await fixCheckSeed(page.context());
      await joinSync(page, code);
    }
    await use((build) => (build === lastRelease ? phone : laptop));
  },
});
test.use({ serviceWorkers: 'block' });

const WORDS = 'Nobody checks what happened to the first one.';

// `questionCount` and `caseCount` are how many of the exam's items are answered before the handover.
const handovers = [
  { name: 'this version', from: thisVersion, to: lastRelease, questionCount: 17, caseCount: 0 },
  { name: 'the last release', from: lastRelease, to: thisVersion, questionCount: 20, caseCount: 1 },
];

for (const { name, from, to, questionCount, caseCount } of handovers) {
  test(`a case that ${name} left with a note can be finished on the other`, async ({ pageOn }) => {
    const [starter, finisher] = [pageOn(from), pageOn(to)];
    await open(starter, 'questions/cases/');
    await buttonNamed(starter, 'Try it anyway').click();
    const item = await readOpenCase(starter);
    await pickCaseAnswer(starter, { item, isCorrect: false });
    await starter.getByRole('textbox').fill(WORDS);
    await starter.getByRole('textbox').blur();
    await expect.poll(async () => JSON.stringify((await dumpDatabase(starter)).events)).toContain(WORDS);
    await syncBothDevices(starter, finisher);

    await open(finisher, 'questions/cases/');
    await buttonNamed(finisher, 'Continue').click();
    await pickCaseAnswer(finisher, { item, isCorrect: false });
    await expect(finisher.getByRole('textbox')).toHaveValue(WORDS);
    await finisher.getByRole('textbox').fill(`${WORDS} Or the second.`);
    await submitButton(finisher).click();
    await expectFocusOn(finisher, /^Not quite\./);
    await syncBothDevices(finisher, starter);
    await open(starter, `questions/cases/#${item.id}`);
    await expect(caseStep(starter, 'verdict')).toContainText(`${WORDS} Or the second.`);
  });

  test(`an exam that ${name} left can be finished on the other, with the same score on both`, async ({ pageOn }) => {
    const [starter, finisher] = [pageOn(from), pageOn(to)];
    await open(starter, 'exam/');
    await buttonNamed(starter, 'Start').click();
    const answers = await planOpenQuiz(starter, 2, from.outDir);
    const cases = await planExamCases(starter, 1);
    expect(cases).toHaveLength(2);
    for (const answer of answers.slice(0, questionCount)) await submitAnswer(starter, answer);
    for (const answer of cases.slice(0, caseCount)) await submitCase(starter, answer);
    await starter.getByRole('img', { name: `${questionCount + caseCount} answered` }).waitFor();
    await syncBothDevices(starter, finisher);

    await open(finisher, 'exam/');
    await buttonNamed(finisher, 'Continue').click();
    // Each version may have its own wording of a question.
    const finisherAnswers = await planOpenQuiz(finisher, 2, to.outDir);
    for (const answer of finisherAnswers.slice(questionCount)) await submitAnswer(finisher, answer);
    for (const answer of cases.slice(caseCount)) await submitCase(finisher, answer);
    await expectFocusOn(finisher, 'You got 18 of 20');
    await expect(finisher).toHaveURL(/#[^/]+$/);
    const { hash } = new URL(finisher.url());
    await syncBothDevices(finisher, starter);
    for (const page of [starter, finisher]) {
      await open(page, `exam/${hash}`);
      await expectFocusOn(page, 'You got 18 of 20');
      await expect(page.getByRole('table').getByRole('link')).toHaveCount(answers.length + cases.length);
      await open(page, 'practise/questions/');
      await expect(page.getByRole('link', { name: /Final exam/ })).toContainText('18 of 20');
    }
  });
}
