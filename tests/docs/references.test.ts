import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { applyDiff } from './apply-sample.ts';
import { findCodeBlocks } from './code-blocks.ts';
import { findCommandError, findCommands, findMentionedPaths } from './commands.ts';
import { guideDocuments as followedGuides } from './follow-guide.ts';

const root = resolve(import.meta.dirname, '../..');

const readRepoFile = (file: string): string => readFileSync(join(root, file), 'utf8');

const allDocuments = globSync('docs/**/*.md', { cwd: root })
  .map((file) => file.replaceAll('\\', '/'))
  .concat('README.md', 'CONTRIBUTING.md', 'CHANGELOG.md')
  .map((file) => ({ file, markdown: readRepoFile(file) }));

/** Excludes the how-to guides that `how-to.release.test.ts` checks, because they mention files that they create. */
const documents = allDocuments.filter(
  ({ file }) => !(file.startsWith('docs/how-to/') && followedGuides.includes(file)),
);

test('every command in the docs exists, and so do the files that it names', () => {
  const commands = documents.flatMap(({ file, markdown }) =>
    findCommands(markdown).map((command) => ({ file, command })),
  );
  expect(commands).toContainEqual({ file: 'README.md', command: 'npm run dev' });
  const errors = commands.map(({ file, command }) => ({ file, command, error: findCommandError(root, command) }));
  expect(errors.filter(({ error }) => error !== null)).toEqual([]);
});

test('every file that the docs mention or link to exists', () => {
  const paths = documents.flatMap(({ file, markdown }) =>
    findMentionedPaths(markdown, dirname(file)).map((path) => ({ file, path })),
  );
  expect(paths).toContainEqual({ file: 'README.md', path: 'docs/architecture.md' });
  expect(paths.filter(({ path }) => !existsSync(join(root, path)))).toEqual([]);
});

/** Lists the anchors that GitHub generates for a document's headings. */
const listAnchors = (markdown: string): readonly string[] =>
  Array.from(markdown.matchAll(/^#+ (.+)$/gm), ([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^a-z0-9 -]/g, '')
      .replaceAll(' ', '-'),
  );

test('every link with an anchor points to an existing heading', () => {
  const links = allDocuments.flatMap(({ file, markdown }) =>
    Array.from(markdown.matchAll(/\]\(([\w./-]*)#([^)]+)\)/g), ([, path, anchor = '']) => ({
      file,
      target: path ? join(dirname(file), path) : file,
      anchor,
    })),
  );
  expect(links).toContainEqual(expect.objectContaining({ anchor: 'words-to-know' }));
  expect(links.filter(({ target, anchor }) => !listAnchors(readRepoFile(target)).includes(anchor))).toEqual([]);
});

test('the example first change in CONTRIBUTING.md applies to its lesson', () => {
  const [change] = findCodeBlocks(readRepoFile('CONTRIBUTING.md')).filter(({ language }) => language === 'diff');
  const lesson = readRepoFile(change!.file!);
  expect(applyDiff(lesson, change!.text)).not.toBe(lesson);
});
