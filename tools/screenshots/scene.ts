import type { Page } from '@playwright/test';
import type { CheckBank, ModuleContent } from '#content/compiled.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import type { ScriptedLearner } from '#tests/support/scripted-learner.ts';

/** The course, along with the lessons and the check bank of its first module (5.1), which most scenes use. */
export interface SceneCourse {
  readonly content: ContentService;
  readonly module: ModuleContent;
  readonly bank: CheckBank;
}

/** A screen in a particular state. */
export interface ScreenshotScene {
  /** The scene's name, which is also used for its screenshot files. */
  readonly name: string;
  /** The URL to open, relative to the base path. */
  readonly path: string;
  /**
   * Simulates what the learner did after the standard three weeks of study (see `studied-weeks.ts`). It may return the
   * URL hash to open. A scene without `study` is a first visit, with no progress at all.
   */
  readonly study?: (learner: ScriptedLearner, course: SceneCourse) => Promise<string | void>;
  /** Runs before the screen is opened. */
  readonly prepare?: (page: Page, course: SceneCourse) => Promise<void>;
  /** Runs once the screen is open, to get it into the right state. */
  readonly act?: (page: Page, host: SceneHost) => Promise<void>;
  /** Whether the scene needs a service worker. */
  readonly hasServiceWorker?: true;
  /** Text that's visible once the screen is ready. */
  readonly readyText: string | RegExp;
}

export interface SceneHost {
  /** Changes the served `sw.js`, so that the app finds an update the next time it checks. */
  readonly publishNewVersion: () => void;
}

/** A `study` function for a learner who has done the standard three weeks of study and nothing else. */
export const noExtraStudy = async (): Promise<void> => {};

export const clickButton = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click();

export async function checkRadio(page: Page, index: number): Promise<void> {
  await page.getByRole('radio').nth(index).check();
}

/** Steps through the simulated run on the page to its end. */
export async function stepRunToEnd(page: Page): Promise<void> {
  const nextStepButton = page.getByRole('button', { name: 'Next step', exact: true });
  await nextStepButton.waitFor();
  while ((await nextStepButton.getAttribute('aria-disabled')) !== 'true') await nextStepButton.click();
}
