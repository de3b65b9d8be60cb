import type { Page } from '@playwright/test';
import { assert } from '#base/assert.ts';
import { buildCasePractice } from '#study/progress/course/build-quizzes.ts';
import type { ScriptedLearner } from '#tests/support/scripted-learner.ts';
import { loadExam, takeQuiz } from './quiz-scenes.ts';
import { checkRadio, clickButton, type SceneCourse, type ScreenshotScene } from './scene.ts';

const FLAWED_CASE = 'encoding-videos-new-source';
const SOUND_CASE = 'encoding-videos-fixed-source';
const FLAW_INDEX = 4;
const path = 'questions/cases/';

/** Starts a case and, unless `isRight` is undefined, answers it. Returns the URL hash that opens it. */
export async function takeCase(
  learner: ScriptedLearner,
  course: SceneCourse,
  id: string,
  isRight?: boolean,
): Promise<string> {
  const bank = await course.content.cases();
  const index = bank?.cases.findIndex((item) => item.id === id) ?? -1;
  assert(bank !== undefined && index >= 0, `there is no case ${id}`);
  const assessment = buildCasePractice({ ...bank, cases: bank.cases.slice(index, index + 1) });
  await takeQuiz(learner, assessment, {
    answered: isRight === undefined ? 0 : 1,
    missed: isRight ? [] : [0],
    seed: index,
  });
  return isRight === undefined ? '#start' : `#${id}`;
}

const startCase: ScreenshotScene['study'] = (learner, course) => takeCase(learner, course, FLAWED_CASE);

const takeFiveCases: ScreenshotScene['study'] = async (learner, course) => {
  const cases = (await course.content.cases())?.cases ?? [];
  learner.goTo(2);
  for (const index of [0, 2, 6, 12, 20]) await takeCase(learner, course, cases[index]?.id ?? '', index % 4 === 0);
  learner.goTo(0);
};

async function pickFlaw(page: Page): Promise<void> {
  await checkRadio(page, FLAW_INDEX);
  await page.getByRole('radio', { name: /just slow/ }).check();
}

async function explainFlaw(page: Page): Promise<void> {
  await pickFlaw(page);
  await clickButton(page, 'Continue');
  await page.getByRole('textbox').fill('The worker could pause after its check, and write an old video later.');
}

async function submitFlaw(page: Page): Promise<void> {
  await explainFlaw(page);
  await page.getByRole('button', { name: 'Submit' }).press('Enter');
}

const findFlaw: ScreenshotScene['study'] = (learner, course) => takeCase(learner, course, FLAWED_CASE, true);

export const caseScenes: readonly ScreenshotScene[] = [
  { name: 'case-first-visit', path, readyText: 'Try it anyway' },
  { name: 'case-design', path, study: startCase, readyText: 'break a requirement?' },
  { name: 'case-question', path, study: startCase, act: pickFlaw, readyText: 'Which question' },
  { name: 'case-explain', path, study: startCase, act: explainFlaw, readyText: 'How does it fail?' },
  { name: 'case-found', path, study: startCase, act: submitFlaw, readyText: 'What you said' },
  {
    name: 'case-missed',
    path,
    study: (learner, course) => takeCase(learner, course, FLAWED_CASE, false),
    readyText: 'Not quite.',
  },
  {
    name: 'case-sound',
    path,
    study: (learner, course) => takeCase(learner, course, SOUND_CASE, true),
    readyText: 'Another case',
  },
  { name: 'case-fixes', path, study: findFlaw, act: (page) => clickButton(page, 'Choose a fix'), readyText: 'Skip' },
  {
    name: 'case-comment',
    path,
    study: findFlaw,
    act: async (page) => {
      await clickButton(page, 'Choose a fix');
      await page.getByRole('group', { name: 'Your answer' }).getByRole('button').first().press('Enter');
    },
    readyText: 'Another case',
  },
  { name: 'case-results', path: 'questions/', study: takeFiveCases, readyText: /^\d of \d right first time$/ },
  {
    name: 'case-in-exam',
    path: 'exam/',
    study: async (learner, course) => void (await takeQuiz(learner, await loadExam(course), { answered: 20 })),
    act: (page) => clickButton(page, 'Continue'),
    readyText: 'break a requirement?',
  },
];
