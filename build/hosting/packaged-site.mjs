// The package holds the site once, built for a placeholder base path. Replacing that path gives the site for any folder of
// a host, without build tools.
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { listFiles } from './list-files.mjs';

export const packagedSite = join(import.meta.dirname, '../../dist-package');

export const PLACEHOLDER_BASE = '/quorum-stand-in-base/';

/**
 * Returns a function that reads a file of the site in `root` as if the site had been built for `base`.
 * @param {string} root
 * @param {string} base
 * @returns {(file: string) => Buffer}
 */
export function createSiteReader(root, base) {
  // The slash at the end is left out, because the minifier may already have removed it.
  const rebase = (/** @type {Buffer} */ bytes) => replaceText(bytes, PLACEHOLDER_BASE.slice(0, -1), base.slice(0, -1));
  return (file) => {
    const bytes = rebase(readFileSync(file));
    if (file !== join(root, 'sw.js')) return bytes;
    // The service worker refuses a file that doesn't have the hash in its list.
    return listFiles(root)
      .map((path) => readFileSync(join(root, path)))
      .reduce((worker, original) => replaceText(worker, hashBytes(original), hashBytes(rebase(original))), bytes);
  };
}

/** @type {(bytes: Buffer, oldText: string, newText: string) => Buffer} */
const replaceText = (bytes, oldText, newText) =>
  bytes.includes(oldText) ? Buffer.from(bytes.toString().replaceAll(oldText, () => newText)) : bytes;

const hashBytes = (/** @type {Buffer} */ bytes) => hash('sha256', bytes, 'base64');
