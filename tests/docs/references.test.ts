import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { applyDiff } from './apply-sample.ts';
import { findCodeBlocks } from './code-blocks.ts';
import { findCommandError, findCommands, findMentionedPaths } from './commands.ts';
import { guideDocuments as followed } from './follow-guide.ts';

const root = resolve(import.meta.dirname, '../..');

const read = (file: string): string => readFileSync(join(root, file), 'utf8');

const everyDocument = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.md'))
  .map((file) => `docs/${file.replaceAll('\\', '/')}`)
  .concat('README.md', 'CONTRIBUTING.md')
  .map((file) => ({ file, markdown: read(file) }));

/** `how-to.release.test.ts` checks the how-to guides that it follows, because they name files that they create themselves. */
const documents = everyDocument.filter(({ file }) => !(file.startsWith('docs/how-to/') && followed.includes(file)));

test('every command in the documents exists, with the files that it names', () => {
  const commands = documents.flatMap(({ file, markdown }) =>
    findCommands(markdown).map((command) => ({ file, command })),
  );
  expect(commands).toContainEqual({ file: 'README.md', command: 'npm run dev' });
  const errors = commands.map(({ file, command }) => ({ file, command, error: findCommandError(root, command) }));
  expect(errors.filter(({ error }) => error !== null)).toEqual([]);
});

test('every file that the documents name or link to exists', () => {
  const paths = documents.flatMap(({ file, markdown }) =>
    findMentionedPaths(markdown, dirname(file)).map((path) => ({ file, path })),
  );
  expect(paths).toContainEqual({ file: 'README.md', path: 'docs/architecture.md' });
  expect(paths.filter(({ path }) => !existsSync(join(root, path)))).toEqual([]);
});

/** The anchors that GitHub makes of a document's headings. */
const anchorsIn = (markdown: string): readonly string[] =>
  Array.from(markdown.matchAll(/^#+ (.+)$/gm), ([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^a-z0-9 -]/g, '')
      .replaceAll(' ', '-'),
  );

test('every link to a part of a document finds its heading', () => {
  const links = everyDocument.flatMap(({ file, markdown }) =>
    Array.from(markdown.matchAll(/\]\(([\w./-]*)#([^)]+)\)/g), ([, path, anchor = '']) => ({
      file,
      target: path ? join(dirname(file), path) : file,
      anchor,
    })),
  );
  expect(links).toContainEqual(expect.objectContaining({ anchor: 'words-to-know' }));
  expect(links.filter(({ target, anchor }) => !anchorsIn(read(target)).includes(anchor))).toEqual([]);
});

test('the first change of a contributor fits the lesson that it edits', () => {
  const [change] = findCodeBlocks(read('CONTRIBUTING.md')).filter(({ language }) => language === 'diff');
  const lesson = read(change!.file!);
  expect(applyDiff(lesson, change!.text)).not.toBe(lesson);
});
