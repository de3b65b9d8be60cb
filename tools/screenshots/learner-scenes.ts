/** Scenes of a learner who skips ahead, goes through a check or takes notes. */
import type { Page } from '@playwright/test';
import { drawWrittenCheck } from '#tests/support/attempts.ts';
import { getMajorRevision } from '#content/revision.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { noExtraStudy, clickButton, type ScreenshotScene } from './scene.ts';
import { sceneTime } from './studied-weeks.ts';
import { passAllChecks, takeQuizzes } from './tab-scenes.ts';

const lessonPath = 'learn/5.2/agreeing-on-one-value/';

/**
 * Returns a `study` function that takes the check with three wrong answers. The scene then opens this subpage of the
 * attempt.
 */
const failCheck =
  (subpage: string): NonNullable<ScreenshotScene['study']> =>
  async (learner, { bank }) => {
    const items = drawWrittenCheck(bank, 3);
    return `#${await learner.takeCheck(bank, { items, answered: items.length, missed: [0, 2, 5] })}/${subpage}`;
  };

/**
 * Returns a `study` function that sets a deadline. By default, Wednesday (every scene's day) and the weekend are off.
 */
const setDeadlineIn =
  (days: number, weekdays = 0b001_1011): NonNullable<ScreenshotScene['study']> =>
  async (learner) => {
    await learner.append(
      { kind: 'settingChanged', name: 'readyBy', value: toStudyDay(sceneTime) + days },
      { kind: 'settingChanged', name: 'readyByWeekdays', value: weekdays },
    );
  };

async function takeNote(page: Page): Promise<void> {
  await page.getByRole('button', { name: /^Go to step 2/ }).click();
  await clickButton(page, 'Bookmark this step');
  await page.getByRole('textbox', { name: 'Your note' }).fill('Our billing job needs this.');
  await page.getByRole('textbox', { name: 'Your note' }).blur();
  await page.getByText('Saved', { exact: true }).waitFor();
}

export const learnerScenes: readonly ScreenshotScene[] = [
  { name: 'attempt-answer', path: 'check/5.1/', study: failCheck('answers'), readyText: 'See the section' },
  { name: 'attempt-retry', path: 'check/5.1/', study: failCheck('retry'), readyText: 'Retry 1 of 3' },
  {
    name: 'today-updated',
    path: '',
    study: noExtraStudy,
    prepare: async (page) => void (await page.addInitScript(() => localStorage.removeItem('quorum.seen-update-notes'))),
    readyText: /^What’s new$/,
  },
  {
    name: 'today-backup-due',
    path: '',
    study: noExtraStudy,
    prepare: async (page) => void (await page.addInitScript(() => localStorage.removeItem('quorum.backup-day'))),
    readyText: /you have no recent backup/,
  },
  { name: 'today-deadline', path: '', study: setDeadlineIn(13, 0), readyText: 'Choose your days' },
  { name: 'today-day-off', path: '', study: setDeadlineIn(21), readyText: 'is a day off' },
  { name: 'today-deadline-last-day', path: '', study: setDeadlineIn(0, 0), readyText: 'last study day' },
  { name: 'today-deadline-on-track', path: '', study: setDeadlineIn(60, 0b111_1111), readyText: 'on track' },
  { name: 'progress-deadline', path: 'you/', study: setDeadlineIn(21), readyText: 'needs about' },
  { name: 'minutes', path: 'minutes/', study: noExtraStudy, readyText: /^20 minutes: finish/ },
  { name: 'minutes-deadline', path: 'minutes/', study: setDeadlineIn(13, 0), readyText: /^20 minutes: finish/ },
  {
    name: 'today-deadline-revision',
    path: '',
    study: async (learner, course) => {
      await passAllChecks(learner, course);
      await setDeadlineIn(0)(learner, course);
    },
    readyText: 'The cards you often miss come first',
  },
  { name: 'today-deadline-passed', path: '', study: setDeadlineIn(-1), readyText: 'Your deadline was' },
  { name: 'today-passed', path: '', study: passAllChecks, readyText: 'See where you stand' },
  { name: 'course-end', path: 'you/finished/', study: passAllChecks, readyText: 'Next steps' },
  {
    name: 'today-finished',
    path: '',
    study: async (learner, course) => {
      learner.goTo(2);
      await passAllChecks(learner, course);
      const laterCards = (await course.content.deck()).cards.filter(
        ({ module, isDeeper }) => module !== '5.1' && !isDeeper,
      );
      // Start every 14th card, so that a few cards from the later modules are in review.
      for (const card of laterCards.filter((_, index) => index % 14 === 0)) {
        await learner.grade(card.id, getMajorRevision(card), 'review', 'hard');
      }
      learner.goTo(0);
      await learner.append({ kind: 'settingChanged', name: 'newCardsPerDay', value: 0 });
    },
    readyText: /days of study$/,
  },
  { name: 'course-record', path: 'you/record/', study: noExtraStudy, readyText: 'This record is self-assessed' },
  {
    name: 'course-record-exam',
    path: 'you/record/',
    study: async (learner, course) => {
      await passAllChecks(learner, course);
      await takeQuizzes(learner, course);
    },
    readyText: 'Final exam',
  },
  { name: 'concept-quiz-passed', path: 'concepts/partial-failure/', study: takeQuizzes, readyText: 'passed, 4 of 5' },
  {
    name: 'reader-known',
    path: lessonPath,
    act: (page) => clickButton(page, 'Skip section'),
    readyText: 'You marked this section as known',
  },
  { name: 'reader-note', path: lessonPath, act: takeNote, readyText: 'Your note' },
  { name: 'notes-empty', path: 'you/notes/', study: noExtraStudy, readyText: 'No notes yet' },
  {
    name: 'notes',
    path: lessonPath,
    act: async (page) => {
      await takeNote(page);
      await page.goto(new URL('../../../you/notes/', page.url()).href);
    },
    readyText: 'Export as Markdown',
  },
];
