/** Lists the files that the service worker precaches. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PrecacheEntry } from 'workbox-precaching';
import { listFiles } from '#build/hosting/list-files.mjs';

/** A larger file has probably been included by accident, and every learner would have to download it. */
const MAX_FILE_BYTES = 2 * 1024 * 1024;

/** File names in these folders include a content hash, so the files don't need a revision. */
const HASHED_FOLDER = /^(assets|content)\//;

/**
 * Returns a precache entry for each file that matches a pattern. A pattern is a path in `outDir`, or a regular
 * expression for such paths. Throws if a pattern matches nothing or a file is too large.
 */
export function buildPrecacheList(outDir: string, patterns: readonly (string | RegExp)[]): readonly PrecacheEntry[] {
  const paths = listFiles(outDir).toSorted();
  return patterns.flatMap((pattern) => {
    const matches = paths.filter((path) => (typeof pattern === 'string' ? path === pattern : pattern.test(path)));
    if (matches.length === 0) throw new Error(`The service worker needs ${pattern}, but no file in ${outDir} matches.`);
    return matches.map((url) => buildEntry(outDir, url));
  });
}

function buildEntry(outDir: string, url: string): PrecacheEntry {
  const bytes = readFileSync(join(outDir, url));
  if (bytes.length > MAX_FILE_BYTES) {
    throw new Error(
      `${url} has ${bytes.length} bytes, but the service worker keeps at most ${MAX_FILE_BYTES} per file.`,
    );
  }
  const hash = createHash('sha256').update(bytes).digest('base64');
  // Hosts may rewrite HTML, so the service worker verifies pages differently (see
  // `src/device/service-worker/page-version.ts`).
  if (url.endsWith('.html')) return { revision: hash, url };
  return { integrity: `sha256-${hash}`, revision: HASHED_FOLDER.test(url) ? null : hash.slice(0, 8), url };
}
