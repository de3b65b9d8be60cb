/** Locates the options of the question on the first visit, without depending on their wording. */
import type { Locator, Page } from '@playwright/test';
import { readTrackFront } from './course.ts';

/** The button for the correct option, or for the first wrong one. */
export function firstQuestionOption(page: Page, isCorrect: boolean): Locator {
  const index = readTrackFront().track.hook!.options.findIndex((option) => (option.isRight === true) === isCorrect);
  return page.getByRole('group', { name: 'Your answer', exact: true }).locator('[data-option] > button').nth(index);
}
