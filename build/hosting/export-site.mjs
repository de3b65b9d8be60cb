import { existsSync, mkdirSync, readdirSync, rmdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readCourseId, readRecord, writeRecord } from './export-record.mjs';
import { listFiles } from './list-files.mjs';
import { createSiteReader } from './packaged-site.mjs';
import { formatHeadersFile } from './site-headers.mjs';

/** @typedef {import('./export-record.mjs').ExportRecord} ExportRecord */

/**
 * Writes the packaged site from `root` into `folder`, for a host that serves it at `base`, and deletes what's left of
 * earlier exports. Returns the number of files written.
 * @param {{ root: string, folder: string, base: string }} options
 */
export function exportSite({ root, folder, base }) {
  if (existsSync(folder) && !statSync(folder).isDirectory()) {
    throw new Error(`${folder} is a file. Specify a folder for the export.`);
  }
  mkdirSync(folder, { recursive: true });
  const files = ['_headers', ...listFiles(root)];
  const earlier = readRecord(folder) ?? startRecord(folder);
  const earlierFiles = [...earlier.files, ...earlier.leftovers];
  const blockingFile = files.find((file) => !earlierFiles.includes(file) && existsSync(join(folder, file)));
  if (blockingFile) {
    throw new Error(`The export would overwrite your ${blockingFile} in ${folder}. Move it, or specify a new folder.`);
  }

  const course = readCourseId(root, files);
  const leftovers = earlier.course === course && earlier.base === base ? findPreviousAssets(earlier, files) : [];
  const keptFiles = new Set([...files, ...leftovers]);

  // The record names every file of ours at each step, so the next export can clean up after an interrupted one.
  deleteFiles(
    folder,
    earlierFiles.filter((file) => !keptFiles.has(file)),
  );
  writeRecord(folder, { course, base, files, leftovers });
  const read = createSiteReader(root, base);
  for (const file of files) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), file === '_headers' ? formatHeadersFile(base) : read(join(root, file)));
  }
  return files.length;
}

/**
 * Without a record, we can't tell our files from the owner's, so this throws unless the folder is empty. Hidden files
 * and `CNAME` don't count, so that the folder can be a new clone for GitHub Pages.
 * @param {string} folder
 * @returns {ExportRecord}
 */
function startRecord(folder) {
  const otherName = readdirSync(folder).find((name) => !name.startsWith('.') && name !== 'CNAME');
  if (otherName === undefined) return { files: [], leftovers: [] };
  throw new Error(
    `${folder} contains files, such as ${otherName}, but no record of an earlier export. Specify a new or empty folder.`,
  );
}

/**
 * An installed app that hasn't updated yet still fetches some of its scripts on demand. Those contain none of the
 * course's text, unlike its pages and content files, which are never kept.
 * @param {ExportRecord} earlier
 * @param {readonly string[]} files
 * @returns {readonly string[]}
 */
function findPreviousAssets(earlier, files) {
  const isReplacedAsset = (/** @type {string} */ file) => file.startsWith('assets/') && !files.includes(file);
  const replacedAssets = earlier.files.filter(isReplacedAsset);
  // If no asset has changed, this is the same version again, and the previous one is still the one before that.
  return replacedAssets.length > 0 ? replacedAssets : earlier.leftovers.filter(isReplacedAsset);
}

/**
 * Also deletes the folders that this leaves empty, because a folder is named after its section. It only follows names
 * that are really in `folder`, so neither a link nor an edited record can lead outside it.
 * @param {string} folder
 * @param {readonly string[]} files
 */
function deleteFiles(folder, files) {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    const prefix = `${entry.name}/`;
    const innerFiles = files.filter((file) => file.startsWith(prefix)).map((file) => file.slice(prefix.length));
    if (entry.isFile() && files.includes(entry.name)) rmSync(path);
    if (entry.isDirectory() && innerFiles.length > 0) {
      deleteFiles(path, innerFiles);
      if (readdirSync(path).length === 0) rmdirSync(path);
    }
  }
}
