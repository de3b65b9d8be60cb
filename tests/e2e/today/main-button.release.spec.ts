/** Follows the main button through the whole course and the month after it. */
import { markupToPlainText } from '#content/text/markup.ts';
import { expect, morningAfter, open, test } from '../support/app-test.ts';
import { readConceptPages, readCourseModules, readModuleContent } from '../support/course.ts';
import {
  FAILED_CHECK_PATH,
  mainButton,
  studyForADay,
  studyFirstDay,
  listCoursePages,
} from '#tests/e2e/support/follow-main-button.ts';

test.use({ viewport: { width: 360, height: 740 }, contextOptions: { reducedMotion: 'reduce' } });

const DAYS_AFTER_COURSE = 30;
const CLOSING_SECTION_PATH = '/learn/5.3/six-questions-for-a-checkout/';
test('the main button ends every day of the course and the month after, skips optional content and only repeats a failed check', async ({
  page,
}) => {
  test.slow();
  const journey = await studyFirstDay(page);
  const coursePages = listCoursePages().toSpliced(-1, 0, CLOSING_SECTION_PATH);
  const expectedPages = coursePages.toSpliced(1, 0, '/minutes/');
  for (let day = 1, daysAfterCourse = 0; daysAfterCourse < DAYS_AFTER_COURSE; day++) {
    if (journey.pages.includes(coursePages.at(-1)!)) daysAfterCourse++;
    expect(day - daysAfterCourse).toBeLessThan(expectedPages.length);
    await page.clock.setFixedTime(morningAfter(day));
    await open(page, '');
    await page.locator('[data-visitor=returning]').waitFor();
    if (await page.getByRole('heading', { name: 'Nothing is due' }).isVisible()) {
      await expect(mainButton(page)).toHaveCount(0);
    } else await studyForADay(page, journey);
  }
  expect(journey.pages).toContain('/review/');
  expect(new Set(journey.practice.map((path) => path.split('/')[1]))).toEqual(
    new Set(['quiz', 'puzzles', 'questions', 'exam']),
  );
  const pages = journey.pages.filter((path) => path !== '/review/');
  const retakeIndex = pages.lastIndexOf(FAILED_CHECK_PATH);
  expect(pages.toSpliced(retakeIndex, 1)).toEqual(expectedPages);
  expect(retakeIndex).toBeLessThan(pages.indexOf('/check/5.2/'));
  const sectionsWithPuzzle = readCourseModules()
    .map(({ id }) => readModuleContent(id))
    .flatMap(({ sections, practice }) =>
      sections.filter(({ id }) => practice.some(({ tile, section }) => tile && section === id)),
    );
  const sectionQuestionCount = readConceptPages().questions.filter(({ section }) => section).length;
  expect([new Set(journey.puzzles).size, new Set(journey.questions).size, journey.questions.length]).toEqual([
    sectionsWithPuzzle.length,
    sectionQuestionCount,
    sectionQuestionCount,
  ]);
  const summarySentences = readConceptPages().concepts.flatMap(({ summary }) =>
    Object.values(summary ?? {}).map(markupToPlainText),
  );
  expect(summarySentences).not.toEqual([]);
  expect(journey.concepts.toSorted()).toEqual(summarySentences.toSorted());

  await open(page, 'you/finished/');
  await expect(mainButton(page)).toHaveText('Done');
});
