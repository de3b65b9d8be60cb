/** Browsers separate storage by origin and not by path, so other sites on Quorum's origin can read the sync code. */
import { href, siteOrigin } from '#device/services/browser/navigation-service.ts';

/** Returns `null` if Quorum is served from the root, where it presumably has the origin to itself. */
export function getSharedOriginWarning(): string | null {
  if (href('/') === '/') return null;
  const { host } = new URL(siteOrigin());
  return `Quorum is in a folder of ${host}. Any other site at ${host} that you open in this browser can read your sync code, and use it to access your storage and decrypt your progress.`;
}
