/** Finds content that the build would otherwise ignore without any error: misnamed files and duplicate JSON keys. */
import { visit } from 'jsonc-parser';
import { formatList } from '#base/format-list.ts';
import type { ContentIssue } from '../issue.ts';
import { formatJsonPath } from '../json-path.ts';
import type { ContentFile } from './parse-json.ts';

/**
 * Matches `.json` and its likely misspellings, with or without a second extension added by an editor. Backups such as
 * `.json.bak` don't match.
 */
const JSON_LIKE_EXTENSION = /\.(h?json[c5l]?|jsn|josn|jsno)(\.(txt|rtf|md|docx?|js))?[ .]*$/i;
/** Matches a data file in another format, or without an extension, in a location that's reserved for content. */
const OTHER_FORMAT_PATH =
  /^((?:(?:modules\/[^/]+\/(?:sections|cards|check)|cases)\/[\w -]+)|concepts|questions)(\.(txt|ya?ml|[ct]sv))?$/i;

/** Whether a file seems to be intended as content. Both `name` and `allNames` are paths within the course's folder. */
export function looksLikeContent(name: string, allNames: readonly string[]): boolean {
  const stem = OTHER_FORMAT_PATH.exec(name)?.[1];
  // If there's a JSON file with the same name, this is probably just the spreadsheet that it was generated from.
  return JSON_LIKE_EXTENSION.test(name) || (stem !== undefined && !allNames.includes(`${stem}.json`));
}

export const createMisnamedFileIssue = ({ path }: ContentFile): ContentIssue => ({
  file: path,
  path: '',
  reason:
    'this file is ignored, because its name does not end in “.json”; save it as JSON under such a name, or move it out of the course',
});

/** A JSON object whose closing brace hasn't been reached yet. */
interface OpenObject {
  /** The line number of each key's first occurrence. */
  readonly firstLineByKey: Map<string, number>;
  /** The later occurrences of those keys. */
  readonly duplicates: { readonly key: string; readonly line: number; readonly path: string }[];
}

/**
 * Reports duplicate keys, because `JSON.parse` only keeps the last value. Two entries that were accidentally merged
 * duplicate many keys, so there's only one issue per object.
 */
export function checkDuplicateKeys(file: ContentFile): readonly ContentIssue[] {
  const issues: ContentIssue[] = [];
  const openObjects: OpenObject[] = [];
  visit(file.text, {
    onObjectBegin: () => void openObjects.push({ firstLineByKey: new Map(), duplicates: [] }),
    onObjectProperty(key, _offset, _length, lineIndex, _column, getPath) {
      const object = openObjects.at(-1);
      if (object?.firstLineByKey.has(key)) {
        object.duplicates.push({ key, line: lineIndex + 1, path: formatJsonPath(getPath()) });
      } else object?.firstLineByKey.set(key, lineIndex + 1);
    },
    onObjectEnd() {
      const object = openObjects.pop();
      const firstDuplicate = object?.duplicates[0];
      if (!object || !firstDuplicate) return;
      const duplicateKeys = [...new Set(object.duplicates.map(({ key }) => `“${key}”`))];
      const problem = `“${firstDuplicate.key}” already stands in line ${object.firstLineByKey.get(firstDuplicate.key)}, so the earlier ${formatList(duplicateKeys)}`;
      const advice = 'if a new entry begins here, put “}, {” before it, and otherwise keep only one';
      const reason = `line ${firstDuplicate.line}: ${problem} ${duplicateKeys.length > 1 ? 'are' : 'is'} ignored; ${advice}`;
      issues.push({ file: file.path, path: firstDuplicate.path, reason });
    },
  });
  return issues;
}
