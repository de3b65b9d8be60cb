/** Finds what an author has written but the build would leave out, although every file that it reads is valid JSON. */
import { visit } from 'jsonc-parser';
import { formatList } from '#base/format-list.ts';
import type { ContentIssue } from '../issue.ts';
import { formatJsonPath } from '../json-path.ts';
import type { ContentFile } from './parse-json.ts';

/** Endings that are meant as `.json`, also with what a text editor adds. Backups such as `.json.bak` are not among them. */
const ALMOST_JSON = /\.(h?json[c5l]?|jsn|josn|jsno)(\.(txt|rtf|md|docx?|js))?[ .]*$/i;
/** Data in another format, or without an ending, in a place where only content belongs. */
const OTHER_FORMAT =
  /^((?:modules\/[^/]+\/(?:sections|cards|check)\/[\w -]+)|concepts|questions)(\.(txt|ya?ml|[ct]sv))?$/i;

/** Whether a file seems to be meant as content. `names` are the paths of all files inside the course's folder. */
export function looksLikeContent(name: string, names: readonly string[]): boolean {
  const stem = OTHER_FORMAT.exec(name)?.[1];
  // A table beside a JSON file of the same name is probably what that file was made from.
  return ALMOST_JSON.test(name) || (stem !== undefined && !names.includes(`${stem}.json`));
}

export const createMisnamedFileIssue = ({ path }: ContentFile): ContentIssue => ({
  file: path,
  path: '',
  reason:
    'this file is ignored, because its name does not end in “.json”; save it as JSON under such a name, or move it out of the course',
});

interface OpenObject {
  /** The line in which each key first stands. */
  readonly lines: Map<string, number>;
  readonly repeats: { readonly key: string; readonly line: number; readonly path: string }[];
}

/** `JSON.parse` keeps only the last value of a key. Two entries that have run together repeat many, but get one issue. */
export function checkDuplicateKeys(file: ContentFile): readonly ContentIssue[] {
  const issues: ContentIssue[] = [];
  const open: OpenObject[] = [];
  visit(file.text, {
    onObjectBegin: () => void open.push({ lines: new Map(), repeats: [] }),
    onObjectProperty(key, _offset, _length, linesBefore, _column, pathOf) {
      const object = open.at(-1);
      if (object?.lines.has(key)) object.repeats.push({ key, line: linesBefore + 1, path: formatJsonPath(pathOf()) });
      else object?.lines.set(key, linesBefore + 1);
    },
    onObjectEnd() {
      const object = open.pop();
      const first = object?.repeats[0];
      if (!object || !first) return;
      const keys = [...new Set(object.repeats.map(({ key }) => `“${key}”`))];
      const loss = `“${first.key}” already stands in line ${object.lines.get(first.key)}, so the earlier ${formatList(keys)}`;
      const advice = 'if a new entry begins here, put “}, {” before it, and otherwise keep only one';
      const reason = `line ${first.line}: ${loss} ${keys.length > 1 ? 'are' : 'is'} ignored; ${advice}`;
      issues.push({ file: file.path, path: first.path, reason });
    },
  });
  return issues;
}
