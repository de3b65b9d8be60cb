import { href } from '#device/services/device/navigation-service.ts';

/** One or two failures are normal while a new version is being deployed. */
const FAILURES_IN_A_ROW = 3;

/**
 * Some hosts change files on the way, and then no new version can be installed. Returns the name of such a file, or
 * `null` if there is none.
 */
export async function findRefusedFile(leastFailures = FAILURES_IN_A_ROW): Promise<string | null> {
  try {
    // The service worker leaves a note at this address (`src/device/service-worker/refused-file.ts`).
    const note = await caches.match(href('/refused-file'));
    if (note === undefined) return null;
    const { url, failures } = (await note.json()) as { readonly url: string; readonly failures: number };
    return failures < leastFailures ? null : new URL(url).pathname.slice(href('/').length);
  } catch {
    // Storage is denied, so no version is saved on this device anyway.
    return null;
  }
}
