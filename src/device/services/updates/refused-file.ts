import { href } from '#device/services/device/navigation-service.ts';

/** One or two failures are normal while a new version is being deployed. */
const MIN_CONSECUTIVE_FAILURES = 3;

/**
 * Some hosts modify files in transit, which stops any new version from installing. Returns the path, relative to the
 * app's root, of the last file that failed the service worker's check. Returns `null` if there have been fewer than
 * `minFailures` failures.
 */
export async function findRefusedFile(minFailures = MIN_CONSECUTIVE_FAILURES): Promise<string | null> {
  try {
    // The service worker caches the details under this URL (`src/device/service-worker/refused-file.ts`).
    const response = await caches.match(href('/refused-file'));
    if (response === undefined) return null;
    const { url, failures } = (await response.json()) as { readonly url: string; readonly failures: number };
    return failures < minFailures ? null : new URL(url).pathname.slice(href('/').length);
  } catch {
    // Storage access is denied, so no version can be saved on this device anyway.
    return null;
  }
}
