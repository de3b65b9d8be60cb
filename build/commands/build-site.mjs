import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { packagedSite, PLACEHOLDER_BASE } from '../hosting/packaged-site.mjs';
import { root, runLocal } from './set-up.mjs';

/**
 * Builds the site that `npm start` serves, and returns its folder. The server keeps reading from that folder, so each
 * course and base path gets its own, and no other command writes there.
 * @param {string} base
 */
export function buildServedSite(base) {
  const name = createHash('sha256')
    .update(`${base} ${process.env.COURSE ?? ''}`)
    .digest('hex')
    .slice(0, 12);
  return buildSite('start', base, join(root, '.cache', 'served', name));
}

export const buildPackagedSite = () => buildSite('production', PLACEHOLDER_BASE, packagedSite);

/**
 * If the build fails, the process ends.
 * @param {'start' | 'production'} mode
 * @param {string} base
 * @param {string} folder
 */
function buildSite(mode, base, folder) {
  const args = ['build', '--mode', mode, '--logLevel', 'warn', '--outDir', folder];
  const status = runLocal('vite', args, { BASE_PATH: base });
  if (status !== 0) process.exit(status);
  return folder;
}
