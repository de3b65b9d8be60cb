/** A browser profile on disk, so that a test can close the browser and reopen it with the same data. */
import { chromium, type BrowserContext, type BrowserContextOptions, type LaunchOptions } from '@playwright/test';
import { createProfileFolder, removeProfiles } from '#tests/support/browser-profile.ts';

/** The action timeout in the Playwright config doesn't apply here, because the test launches this browser itself. */
const ACTION_TIMEOUT_MS = 20_000;

interface Profile {
  /** Launches the browser with this profile, with its clock frozen at `time`. */
  readonly start: (time: Date) => Promise<BrowserContext>;
  readonly remove: () => Promise<void>;
}

export async function createProfile(options: LaunchOptions & BrowserContextOptions): Promise<Profile> {
  const folder = await createProfileFolder();
  return {
    start: async (time) => {
      const context = await chromium.launchPersistentContext(folder, options);
      context.setDefaultTimeout(ACTION_TIMEOUT_MS);
      await context.clock.setFixedTime(time);
      return context;
    },
    remove: () => removeProfiles(folder),
  };
}
