import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

/**
 * Returns Quorum's licence, then the licence of each package that the bundled modules come from. Throws if a package
 * has no licence text.
 */
export function buildLicenceNotices(root: string, moduleIds: readonly string[]): string {
  const folders = new Set(moduleIds.flatMap((id) => findPackageFolder(id) ?? []));
  // The same package can be installed in several folders, so remove duplicate notices too.
  const notices = new Set(Array.from(folders, (folder) => buildPackageNotice(root, resolve(root, folder))));
  const quorumNotice = `Quorum\n\n${readText(join(root, 'LICENSE'))}\n\nQuorum includes the following software and fonts.`;
  return `${[quorumNotice, ...[...notices].toSorted()].join(`\n\n${'='.repeat(80)}\n`)}\n`;
}

/**
 * The paths of the licence files that we add for packages that have none, or that embed code which their own licence
 * file doesn't cover.
 */
const extraLicencePaths: Readonly<Record<string, string>> = {
  '@sqlite.org/sqlite-wasm': 'build/licences/sqlite-wasm.txt',
  temml: 'build/licences/temml.txt',
};

/** Returns the folder of the package that a module belongs to, or `undefined` for our own code. */
function findPackageFolder(id: string): string | undefined {
  // Vite and Rolldown inject their own small helpers as virtual modules.
  if (id.startsWith('\0vite/')) return 'node_modules/vite';
  if (id.startsWith('\0rolldown') || id.startsWith('\0@oxc-project')) return 'node_modules/rolldown';
  // Match up to the last `node_modules/name` or `node_modules/@scope/name`, ignoring hidden folders such as `.cache`.
  return /^.*node_modules\/(?:@[^/]+\/)?[^/.][^/]*/.exec(id.replace('\0', '').replaceAll('\\', '/'))?.[0];
}

function buildPackageNotice(root: string, folder: string): string {
  const { name, version } = JSON.parse(readText(join(folder, 'package.json'))) as { name: string; version: string };
  const extraLicencePath = extraLicencePaths[name];
  const files = readdirSync(folder)
    .filter((file) => /^(?:third-party-)?(?:licen[cs]e|copying|notice)/i.test(file))
    .toSorted()
    .map((file) => join(folder, file));
  if (extraLicencePath) files.push(join(root, extraLicencePath));
  if (files.length === 0) {
    throw new Error(`${name} is bundled but has no licence file. Supply its licence in build/licences/notices.ts.`);
  }
  const text = files.map(readText).join('\n\n');
  // Vite's licence file also lists its own dependencies, but those only run during the build.
  const relevantText = name === 'vite' ? text.replace(/\s*# Licenses of bundled dependencies[^]*/, '') : text;
  return `${name} ${version}\n\n${relevantText}`;
}

const readText = (file: string): string => readFileSync(file, 'utf8').replaceAll('\r\n', '\n').trim();
