import { getMajorRevision, getRevision } from '#content/revision.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import type { Located } from '../issue.ts';
import { getValueAtPath } from '../json-path.ts';
import type { VersionedContent } from './releases.ts';

export const getNextMinorRevision = (thing: VersionedContent): string =>
  `${getMajorRevision(thing)}.${Number(getRevision(thing).split('.')[1]) + 1}`;

/** The text of a file with the next minor revision for one thing in it. The order of the keys stays as it is. */
export function bumpMinorRevision(text: string, { value, path }: Located<VersionedContent>): string {
  const rev = getNextMinorRevision(value);
  const wanted: unknown = JSON.parse(text);
  Object.assign(getValueAtPath(wanted, path) as object, { rev });

  // Other things in the file may have the same revision, and a block or an option may have the same id. So we try the
  // edit at every place that looks right, and take the one that gives the wanted value.
  const pattern = value.rev === undefined ? `(\\s*)"id"\\s*:\\s*"${value.id}"` : `"rev"\\s*:\\s*"${value.rev}"`;
  for (const { 0: found, 1: space, index } of text.matchAll(new RegExp(pattern, 'g'))) {
    const edit = space === undefined ? `"rev": "${rev}"` : `${found},${space}"rev": "${rev}"`;
    const edited = text.slice(0, index) + edit + text.slice(index + found.length);
    if (canonicalJson(JSON.parse(edited)) === canonicalJson(wanted)) return edited;
  }
  return `${JSON.stringify(wanted, null, 2)}\n`;
}
