import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readFolderImports, parseImports, type ImportEdge } from '#build/import-graph.ts';
import { ARCHITECTURE_DOC_PATH, updateFolderTable } from '#tools/import-rules/folder-table.ts';
import {
  coreFiles,
  folderRules,
  layers,
  optionalFeatureRules,
  packageRules,
  getFolderPath,
  ROUTES_PATH,
} from '#tools/import-rules/import-rules.ts';

const imports = Object.keys(folderRules).flatMap((folder) => readFolderImports('.', getFolderPath(folder)));

/** The folder of the rules that a file is in, for example `ui` for `src/view/ui/styles/icon.tsx`. */
const folderOf = (file: string): string | undefined =>
  Object.keys(folderRules).find((folder) => file.startsWith(`${getFolderPath(folder)}/`));
const screenOf = (file: string) => /^src\/view\/screens\/([^/]+)\//.exec(file)?.[1];
const partOf = (file: string): string | undefined =>
  coreFiles.includes(file)
    ? undefined
    : Object.keys(optionalFeatureRules).find((part) =>
        optionalFeatureRules[part]!.paths.some((path) => file.startsWith(path)),
      );

/** Which rule an import breaks, or `null` if it is allowed. */
function brokenRule({ from, to, isType }: Omit<ImportEdge, 'isDynamic'>): string | null {
  const folder = folderOf(from)!;
  const other = folderOf(to);
  if (screenOf(from) && screenOf(to) && screenOf(from) !== screenOf(to)) return 'a screen imports no other screen';
  const part = partOf(to);
  if (part !== undefined && part !== partOf(from) && folder !== 'authoring') {
    const { entry } = optionalFeatureRules[part]!;
    const isRoute = from === ROUTES_PATH && to.endsWith('-screen.tsx');
    if (to !== entry && !isRoute) return `${part} is reached only through the routes and ${entry}`;
  }
  if (other === folder || to.startsWith('virtual:') || (to.startsWith('node:') && folder === 'authoring')) return null;
  const { imports: allowed, importsTypes = [] } = folderRules[folder]!;
  if (other !== undefined) {
    return allowed.includes(other) || (isType && importsTypes.includes(other))
      ? null
      : `${folder} may not import ${other}`;
  }
  const name = /^(@[^/]+\/)?[^/]*/.exec(to)?.[0] ?? to;
  return packageRules[name]?.includes(folder) ? null : `${folder} may not import ${name}`;
}

const foldersIn = (path: string) =>
  readdirSync(path, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? [entry.name] : []));

test('src holds the six layers, and every folder of a layer has its rules', () => {
  expect(foldersIn('src').toSorted()).toEqual(Object.keys(layers).toSorted());
  for (const layer of ['simulation', 'study', 'device', 'view'] as const) {
    expect(new Set(readdirSync(`src/${layer}`))).toEqual(new Set(layers[layer]));
  }
  expect(Object.keys(folderRules)).toEqual([...Object.values(layers).flat(), 'authoring']);
});

test('the rules let no folder import from a later layer', () => {
  const rank = (folder: string) => Object.values<readonly string[]>(layers).findIndex((each) => each.includes(folder));
  for (const folder of Object.values(layers).flat()) {
    const { imports: allowed, importsTypes = [] } = folderRules[folder]!;
    expect(
      [...allowed, ...importsTypes].filter((other) => rank(other) > rank(folder)),
      folder,
    ).toEqual([]);
  }
});

test('the tests of a folder lie in the same layer as its code', () => {
  for (const [layer, inside] of Object.entries<readonly string[]>(layers)) {
    if (inside.includes(layer)) continue;
    expect(inside).toEqual(expect.arrayContaining(foldersIn(`tests/${layer}`)));
    expect(foldersIn('tests').filter((folder) => inside.includes(folder))).toEqual([]);
  }
});

test('every import follows the rules in tools/import-rules/import-rules.ts', () => {
  expect(imports.length).toBeGreaterThan(1000);
  expect(imports.filter(brokenRule).map((each) => `${each.from} → ${each.to}: ${brokenRule(each)}`)).toEqual([]);
});

test.each([
  ['src/base/a.ts', 'src/view/app/app.tsx'],
  ['src/view/app/a.ts', 'authoring/parse/parse.ts'],
  ['src/view/app/a.ts', 'tests/support/scripted-learner.ts'],
  ['src/view/screens/today/a.ts', 'src/view/screens/lesson/lesson-model.ts'],
  ['src/view/screens/today/a.ts', 'src/device/storage/database.ts'],
  ['src/view/ui/a.ts', 'src/content/text/markup.ts'],
  ['src/view/screens/today/a.ts', 'idb'],
  ['src/device/services/a.ts', 'zod/mini'],
  ['src/study/progress/a.ts', '@preact/signals'],
  ['src/view/app/a.ts', 'a-package-without-a-rule'],
  ['src/view/app/a.ts', 'node:fs'],
])('%s may not import %s', (from, to) => {
  expect(brokenRule({ from, to, isType: false })).not.toBeNull();
});

test.each([
  ['src/view/screens/today/a.ts', "import { a } from '#simulation/design/catalog.ts';", 'the design tool'],
  ['src/view/screens/lab/a.ts', "export * from '#simulation/design/catalog.ts';", 'the design tool'],
  ['src/view/features/page/a.ts', "import type { A } from '#simulation/lab/lab-settings.ts';", 'the lab'],
  ['src/view/app/a.ts', "import('#view/screens/card-import/import-screen.tsx');", 'the import of cards'],
  [ROUTES_PATH, "import('#view/screens/sync/join-form.tsx');", 'sync'],
  ['src/device/services/a.ts', "new Worker(new URL('../workers/sync-worker.ts', import.meta.url));", 'sync'],
])('in %s, %s goes past the entry of %s', (from, code, part) => {
  expect(parseImports(from, code).map(brokenRule)).toEqual([expect.stringContaining(`${part} is reached only`)]);
});

test.each(Object.entries(optionalFeatureRules))(
  '%s has its files, and the architecture names its entry',
  (part, rule) => {
    expect(rule.paths.filter((path) => !imports.some(({ to }) => to.startsWith(path)))).toEqual([]);
    expect(partOf(rule.entry)).toBe(part);
    expect(readFileSync(ARCHITECTURE_DOC_PATH, 'utf8')).toContain(rule.entry);
  },
);

test('a widget may name a type of a pure folder, but not one of a service', () => {
  expect(brokenRule({ from: 'src/view/ui/a.ts', to: 'src/content/text/markup.ts', isType: true })).toBeNull();
  expect(brokenRule({ from: 'src/view/ui/a.ts', to: 'src/device/services/services.ts', isType: true })).not.toBeNull();
});

test('src/view/screens holds only routes', () => {
  const screens = new Set(
    imports.map(({ from }) => /^src\/view\/screens\/([^/]+)\/[^/]+-screen\.tsx$/.exec(from)?.[1]),
  );
  expect(screens.size).toBeGreaterThan(10);
  expect(
    readdirSync('src/view/screens').filter((name) => !screens.has(name)),
    'What several screens share belongs in src/view/features.',
  ).toEqual([]);
});

test('the table of the architecture repeats the current rules', () => {
  // The formatter decides about spaces, and about the length of the lines in a table.
  const bare = (written: string) => written.replaceAll(/\s/g, '').replaceAll(/-{3,}/g, '---');
  const text = readFileSync(ARCHITECTURE_DOC_PATH, 'utf8');
  expect(bare(text) === bare(updateFolderTable(text)), 'It is out of date: run `npm run rules`.').toBe(true);
});
