// An export records which files it wrote, so that the next one can delete those and nothing else. The record may be
// uploaded with the site, so once an export has finished, it only describes files that are in the folder.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * @typedef {object} ExportRecord
 * @property {string | undefined} [course] The course's ID.
 * @property {string} [base]
 * @property {readonly string[]} files The site's files, relative to the folder.
 * @property {readonly string[]} leftovers The files of earlier exports that are still in the folder.
 */

const RECORD_FILE = '.quorum-export.json';

/**
 * Returns `undefined` if the record is missing or damaged.
 * @param {string} folder
 * @returns {ExportRecord | undefined}
 */
export function readRecord(folder) {
  const record = readJson(folder, RECORD_FILE);
  return Array.isArray(record?.files) && Array.isArray(record.leftovers) ? record : undefined;
}

/**
 * @param {string} folder
 * @param {ExportRecord} record
 */
export function writeRecord(folder, record) {
  writeFileSync(join(folder, RECORD_FILE), JSON.stringify(record));
}

/**
 * @param {string} folder
 * @param {readonly string[]} files The files of one site in that folder.
 * @returns {string | undefined}
 */
export function readCourseId(folder, files) {
  const trackFile = files.find((file) => file.startsWith('content/track-'));
  return trackFile && readJson(folder, trackFile)?.id;
}

/**
 * Returns `undefined` if the file is missing or isn't JSON.
 * @param {string} folder
 * @param {string} file
 */
function readJson(folder, file) {
  try {
    return JSON.parse(readFileSync(join(folder, file), 'utf8'));
  } catch {
    return undefined;
  }
}
