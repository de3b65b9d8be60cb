import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { filesIn, readerFor } from './packaged-site.mjs';
import { headersFile } from './site-headers.mjs';

/**
 * Writes the packaged site from `root` into `folder`, for a host that serves it at `base`. Nothing is deleted, because
 * a page that is still open needs the scripts of the export before. Returns the number of files.
 * @param {{ root: string, folder: string, base: string }} options
 */
export function exportSite({ root, folder, base }) {
  refuseOthersFiles(folder);
  const read = readerFor(root, base);
  const files = filesIn(root);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, '_headers'), headersFile(base));
  for (const file of files) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), read(join(root, file)));
  }
  return files.length + 1;
}

/** A folder may hold an earlier export, and what a host or Git keeps beside it. */
function refuseOthersFiles(folder) {
  if (!existsSync(folder)) return;
  if (!statSync(folder).isDirectory()) throw new Error(`${folder} is a file. Specify a folder for the export.`);
  const names = readdirSync(folder).filter((name) => !name.startsWith('.') && name !== 'CNAME');
  const isExport = ['shell.html', 'repair.js', 'version.json'].every((name) => names.includes(name));
  if (names.length === 0 || isExport) return;
  throw new Error(
    `${folder} contains other files, such as ${names[0]}. Specify a new or empty folder, or an earlier export.`,
  );
}
