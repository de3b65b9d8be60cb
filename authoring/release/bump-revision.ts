import { getMajorRevision, getRevision } from '#content/revision.ts';
import { isDeepStrictEqual } from 'node:util';
import type { Located } from '../issue.ts';
import { getValueAtPath } from '../json-path.ts';
import type { VersionedContent } from './releases.ts';

export const getNextMinorRevision = (content: VersionedContent): string =>
  `${getMajorRevision(content)}.${Number(getRevision(content).split('.')[1]) + 1}`;

/**
 * Returns the file's text with one entry's `rev` raised to the next minor revision. It edits the text in place if it
 * can, and otherwise reformats the whole file.
 */
export function bumpMinorRevision(text: string, { value, path }: Located<VersionedContent>): string {
  const rev = getNextMinorRevision(value);
  const expectedJson: unknown = JSON.parse(text);
  Object.assign(getValueAtPath(expectedJson, path) as object, { rev });

  // Replace the entry's `rev` or, if it has none, add one after its `id`. Other entries might have the same revision,
  // and a block or option the same ID, so try the edit at every match and keep the one that gives the expected JSON.
  const pattern = value.rev === undefined ? `(\\s*)"id"\\s*:\\s*"${value.id}"` : `"rev"\\s*:\\s*"${value.rev}"`;
  for (const { 0: matchedText, 1: indentation, index } of text.matchAll(new RegExp(pattern, 'g'))) {
    const replacement = indentation === undefined ? `"rev": "${rev}"` : `${matchedText},${indentation}"rev": "${rev}"`;
    const editedText = text.slice(0, index) + replacement + text.slice(index + matchedText.length);
    if (isDeepStrictEqual(JSON.parse(editedText), expectedJson)) return editedText;
  }
  return `${JSON.stringify(expectedJson, null, 2)}\n`;
}
