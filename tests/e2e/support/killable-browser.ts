import { chromium, type BrowserContext } from '@playwright/test';
import { startDebuggableChromium, type DebuggableChromium } from '#tests/support/debuggable-chromium.ts';

interface KillableBrowser extends Pick<DebuggableChromium, 'kill'> {
  readonly context: BrowserContext;
}

/** Starts Chromium with its profile in `profileFolder`. The returned `kill` ends all of its processes at once. */
export async function startKillableBrowser(profileFolder: string): Promise<KillableBrowser> {
  const { devToolsUrl, kill } = await startDebuggableChromium(profileFolder);
  try {
    const [context] = (await chromium.connectOverCDP(devToolsUrl)).contexts();
    if (context === undefined) throw new Error('the browser has no profile');
    return { context, kill };
  } catch (error) {
    await kill();
    throw error;
  }
}
