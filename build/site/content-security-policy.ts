import { createHash } from 'node:crypto';

/**
 * Restricts a page to the build's scripts and styles, and to requests to its own host, so course text can never run as
 * code. A worker that's loaded from a file doesn't inherit this policy, which is how the sync worker can reach the
 * learner's remote storage.
 */
export function buildContentSecurityPolicy(inlineStyle: string): string {
  const hash = createHash('sha256').update(inlineStyle).digest('base64');
  return [
    "default-src 'none'",
    "script-src 'self'",
    `style-src 'self' 'sha256-${hash}'`,
    "img-src 'self' data: blob:",
    "connect-src 'self'",
    "manifest-src 'self'",
    "worker-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}
