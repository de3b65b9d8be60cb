import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** Quorum's licence, followed by the licence of each package that these modules come from. Throws if one is missing. */
export function buildLicenceNotices(root: string, moduleIds: readonly string[]): string {
  const folders = new Set(moduleIds.flatMap((id) => packageFolderOf(id) ?? []));
  const notices = new Set(Array.from(folders, (folder) => noticeOf(root, resolve(root, folder))));
  const own = `Quorum\n\n${textOf(join(root, 'LICENSE'))}\n\nQuorum includes the following software and fonts.`;
  return `${[own, ...[...notices].toSorted()].join(`\n\n${'='.repeat(80)}\n`)}\n`;
}

/** For packages that have no licence file, or that embed code which their licence file doesn't cover. */
const suppliedLicences: Readonly<Record<string, string>> = {
  '@sqlite.org/sqlite-wasm': 'build/licences/sqlite-wasm.txt',
  temml: 'build/licences/temml.txt',
};

function packageFolderOf(id: string): string | undefined {
  // The bundlers add small helpers of their own, as virtual modules.
  if (id.startsWith('\0vite/')) return 'node_modules/vite';
  if (id.startsWith('\0rolldown') || id.startsWith('\0@oxc-project')) return 'node_modules/rolldown';
  return /^.*node_modules\/(?:@[^/]+\/)?[^/.][^/]*/.exec(id.replace('\0', '').replaceAll('\\', '/'))?.[0];
}

function noticeOf(root: string, folder: string): string {
  const { name, version } = JSON.parse(textOf(join(folder, 'package.json'))) as { name: string; version: string };
  const supplied = suppliedLicences[name];
  const files = readdirSync(folder)
    .filter((file) => /^(?:third-party-)?(?:licen[cs]e|copying|notice)/i.test(file))
    .toSorted()
    .map((file) => join(folder, file));
  if (supplied) files.push(join(root, supplied));
  if (files.length === 0) {
    throw new Error(`${name} is bundled but has no licence file. Supply its licence in build/licences/notices.ts.`);
  }
  const text = files.map(textOf).join('\n\n');
  // Vite goes on to list its own dependencies, which only run during the build.
  const shipped = name === 'vite' ? text.replace(/\s*# Licenses of bundled dependencies[^]*/, '') : text;
  return `${name} ${version}\n\n${shipped}`;
}

const textOf = (file: string): string => readFileSync(file, 'utf8').replaceAll('\r\n', '\n').trim();
