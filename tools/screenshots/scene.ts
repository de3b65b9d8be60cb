import type { Page } from '@playwright/test';
import type { CheckBank, ModuleContent } from '#content/compiled.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import type { ScriptedLearner } from '#tests/support/scripted-learner.ts';

export interface SceneCourse {
  readonly content: ContentService;
  readonly module: ModuleContent;
  readonly bank: CheckBank;
}

/** A screen in a certain state. */
export interface ScreenshotScene {
  /** The name of its file. */
  readonly name: string;
  /** Relative to the base path. */
  readonly path: string;
  /**
   * What the learner has done after the usual weeks. It may return the hash to open. Without this, the scene is a first
   * visit.
   */
  readonly study?: (learner: ScriptedLearner, course: SceneCourse) => Promise<string | void>;
  /** What to do before the screen is opened. */
  readonly prepare?: (page: Page, course: SceneCourse) => Promise<void>;
  /** What to do on the screen after it is open. */
  readonly act?: (page: Page, host: SceneHost) => Promise<void>;
  /** Whether the scene needs a service worker. */
  readonly hasServiceWorker?: true;
  /** A text that is visible once the screen is ready. */
  readonly readyText: string | RegExp;
}

export interface SceneHost {
  /** Releases a newer version of the app. */
  readonly publishNewVersion: () => void;
}

/** The learner has studied for the usual weeks and has done nothing else. */
export const noExtraStudy = async (): Promise<void> => {};

export const clickButton = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click();

export async function checkRadio(page: Page, option: number): Promise<void> {
  await page.getByRole('radio').nth(option).check();
}

/** Steps through a run to its end. */
export async function stepRunToEnd(page: Page): Promise<void> {
  const step = page.getByRole('button', { name: 'Next step', exact: true });
  await step.waitFor();
  while ((await step.getAttribute('aria-disabled')) !== 'true') await step.click();
}
