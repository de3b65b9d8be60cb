import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesWithRules, pathOf } from '#tools/import-rules/files-with-rules.ts';
import { importsIn } from '#build/import-graph.ts';
import { folders, packages } from '#tools/import-rules/import-rules.ts';

const imports = Object.keys(folders).flatMap((folder) => importsIn('.', pathOf(folder)));

/** The folder of the rules that a file is in, for example `ui` for `src/ui/styles/icon.tsx`. */
const folderOf = (file: string): string | undefined =>
  Object.keys(folders).find((folder) => file.startsWith(`${pathOf(folder)}/`));

test('every folder of src has its rules', () => {
  const onDisk = readdirSync('src', { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? [entry.name] : [],
  );
  expect(Object.keys(folders).toSorted()).toEqual([...onDisk, 'authoring'].toSorted());
});

test('a folder imports only what its rules allow', () => {
  const wrong = imports.filter(({ from, to, isType }) => {
    const [folder, other] = [folderOf(from)!, folderOf(to)];
    const { imports: allowed, importsTypes = [] } = folders[folder]!;
    if (other === undefined) return /^(src|authoring|build|tests|tools)\//.test(to);
    return other !== folder && !allowed.includes(other) && !(isType && importsTypes.includes(other));
  });
  expect(wrong).toEqual([]);
});

test('a screen imports no other screen', () => {
  const screenOf = (file: string) => /^src\/screens\/([^/]+)\//.exec(file)?.[1];
  const screens = new Set(imports.map(({ from }) => /^src\/screens\/([^/]+)\/[^/]+-screen\.tsx$/.exec(from)?.[1]));
  expect(screens.size).toBeGreaterThan(10);
  expect(
    readdirSync('src/screens').filter((name) => !screens.has(name)),
    'src/screens holds only routes. What several screens share belongs in src/features.',
  ).toEqual([]);
  const wrong = imports.filter(({ from, to }) => {
    const [screen, other] = [screenOf(from), screenOf(to)];
    return screen !== undefined && other !== undefined && other !== screen;
  });
  expect(wrong).toEqual([]);
});

test('a package is imported only where it belongs', () => {
  const wrong = imports.filter(({ from, to }) => {
    const users = Object.entries(packages).find(([name]) => to === name || to.startsWith(`${name}/`))?.[1];
    return users !== undefined && !users.includes(folderOf(from)!);
  });
  expect(wrong).toEqual([]);
});

test.each([...filesWithRules('.')])('%s repeats the current rules', (file, text) => {
  // The formatter decides about spaces, and about the length of the lines in a table.
  const bare = (written: string) => written.replaceAll(/\s/g, '').replaceAll(/-{3,}/g, '---');
  const isCurrent = bare(readFileSync(join('.', file), 'utf8')) === bare(text);
  expect(isCurrent, `${file} is out of date: run \`npm run rules\``).toBe(true);
});
