import { createHash } from 'node:crypto';

/**
 * Allows a page to use only scripts and styles that the build made, and to send requests only to its own host. So
 * text of the course can never run as code. A worker that is loaded from a file does not inherit this policy, which is
 * how the worker for sync reaches the learner's storage.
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
