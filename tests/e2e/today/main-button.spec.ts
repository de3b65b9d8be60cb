/** Follows the main button through the first day. */
import { expect, test } from '../support/app-test.ts';
import { mainButton, studyFirstDay, listCoursePages } from '#tests/e2e/support/follow-main-button.ts';

test.use({ viewport: { width: 360, height: 740 }, contextOptions: { reducedMotion: 'reduce' } });

test('on the first day, the main button leads past the install offer, through the minutes question and the sections that fit', async ({
  page,
}) => {
  const journey = await studyFirstDay(page);
  expect(journey.pages).toEqual(listCoursePages().slice(0, 4).toSpliced(1, 0, '/minutes/'));
  await expect(page.getByRole('link', { name: /^Next section/ })).toHaveAttribute('href', listCoursePages()[4]!);
  await expect(mainButton(page)).toHaveCount(0);
});
