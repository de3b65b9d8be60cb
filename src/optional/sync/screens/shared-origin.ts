/** Browsers separate storage by origin and not by path, so other sites on Quorum's origin can read the sync code. */
import { href, siteOrigin } from '#device/services/browser/navigation-service.ts';

/**
 * These hosts serve an account's main site at `<account>.<domain>/`, and its other projects in folders below that.
 * GitLab can also give a project its own subdomain, but that looks just like an account's.
 */
const SHARED_DOMAINS = ['github.io', 'gitlab.io', 'codeberg.page', 'frama.io', 'grebedoc.dev'];

/** Returns `null` if Quorum is served from the root of any other host, where it presumably has the origin to itself. */
export function getSharedOriginWarning(): string | null {
  const { host, hostname } = new URL(siteOrigin());
  const risk = `Any other site at ${host} that you open in this browser can read your sync code, and use it to access your storage and decrypt your progress.`;
  if (href('/') !== '/') return `Quorum is in a folder of ${host}. ${risk}`;
  const sharedDomain = SHARED_DOMAINS.find((domain) => hostname.endsWith(`.${domain}`));
  return sharedDomain ? `On ${sharedDomain}, an account’s projects can share one address. ${risk}` : null;
}
