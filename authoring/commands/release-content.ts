import { resolve } from 'node:path';
import { buildContent } from '../build-content.ts';
import { readContent } from '../parse/read-content.ts';
import { getNextMinorRevision, bumpMinorRevision } from '#authoring/release/bump-revision.ts';
import { buildNextLedger, findUnversionedEdits } from '../release/releases.ts';
import { decideBuildVerdict } from '../verdict.ts';
import { writeContentFile } from '../write-content.ts';

/**
 * Bumps the minor revision of everything that was edited without a new revision, and updates the ledger of released
 * content. Writes nothing if the content has any other issue that would stop a build.
 */
export function main(root: string): number {
  const files = readContent(root);
  const textByPath = new Map(files.map(({ path, text }) => [path, text]));
  const initialBuild = buildContent(root, files);
  const edits = initialBuild.course ? findUnversionedEdits(initialBuild.course) : [];
  for (const edit of edits) textByPath.set(edit.file, bumpMinorRevision(textByPath.get(edit.file) ?? '', edit));
  const bumpedFiles = files.map((file) => ({ ...file, text: textByPath.get(file.path) ?? file.text }));

  const { course, ...findings } = edits.length === 0 ? initialBuild : buildContent(root, bumpedFiles);
  const { mustStop, report } = decideBuildVerdict(findings, 'publish');
  if (report !== null) console.error(report);
  if (course === undefined || mustStop) return 1;
  for (const { path, text } of bumpedFiles) {
    if (edits.some(({ file }) => file === path)) writeContentFile(resolve(root, path), text);
  }
  for (const { file, value } of edits) {
    console.log(`${file}: ${value.id} is now at revision ${getNextMinorRevision(value)}`);
  }
  if (edits.length > 0) {
    console.log(
      "That's right for a wording change. A check question or case with a new answer needs a new id, and a card with a new fact needs a major revision.",
    );
  }
  const ledger = buildNextLedger(course);
  writeContentFile(resolve(root, course.ledger.file), JSON.stringify(ledger));
  console.log(`Released ${Object.keys(ledger).length} ids.`);
  return 0;
}

if (import.meta.main) process.exitCode = main(process.cwd());
