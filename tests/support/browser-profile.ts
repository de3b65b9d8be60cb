/** Creates and removes the temporary folders that hold a browser's profile during a test. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export const createProfileFolder = (): Promise<string> => mkdtemp(join(tmpdir(), 'quorum-profile-'));

/**
 * Removes a folder of browser profiles. Playwright only waits for a browser's main process, and the other processes may
 * keep writing files for a moment, so this retries for up to 25 seconds. `rmSync` wouldn't work, because it only
 * deletes the files once, and then fails with ENOTEMPTY if a new file has appeared.
 */
export const removeProfiles = (folder: string): Promise<void> =>
  rm(folder, { recursive: true, force: true, maxRetries: 50, retryDelay: 20 });
