import { href } from '#device/services/browser/navigation-service.ts';

/** One or two failures are normal while a new version is being deployed. */
const MIN_CONSECUTIVE_FAILURES = 3;

/**
 * Returns the path, relative to the app's root, of the last file that the service worker rejected while installing a
 * new version. Returns `null` if there have been fewer than `minFailures` failures in a row. Repeated failures happen
 * on hosts that modify files in transit.
 */
export async function findRefusedFile(minFailures = MIN_CONSECUTIVE_FAILURES): Promise<string | null> {
  try {
    // The service worker caches the details under this URL (`src/device/service-worker/refused-file.ts`).
    const response = await caches.match(href('/refused-file'));
    if (response === undefined) return null;
    const { url, failures } = (await response.json()) as { readonly url: string; readonly failures: number };
    return failures < minFailures ? null : new URL(url).pathname.slice(href('/').length);
  } catch {
    // This usually means that storage access is denied, in which case no version can be saved on this device anyway.
    return null;
  }
}
