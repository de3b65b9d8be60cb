/** The question of the first visit, whatever its words are. */
import type { Locator, Page } from '@playwright/test';
import { readTrackFront } from './course.ts';

/** The right option, or the first wrong one. */
export function firstQuestionOption(page: Page, isRight: boolean): Locator {
  const index = readTrackFront().track.hook!.options.findIndex((option) => (option.isRight === true) === isRight);
  return page.getByRole('group', { name: 'Your answer', exact: true }).locator('[data-option] > button').nth(index);
}
