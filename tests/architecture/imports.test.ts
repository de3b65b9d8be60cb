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

/** Returns the key in `folderRules` that applies to a file, such as `ui` for `src/view/ui/styles/icon.tsx`. */
const findRuleFolder = (file: string): string | undefined =>
  Object.keys(folderRules).find((folder) => file.startsWith(`${getFolderPath(folder)}/`));
const findScreenName = (file: string) => /^src\/view\/screens\/([^/]+)\//.exec(file)?.[1];
const findOptionalFeature = (file: string): string | undefined =>
  coreFiles.includes(file)
    ? undefined
    : Object.keys(optionalFeatureRules).find((feature) =>
        optionalFeatureRules[feature]!.paths.some((path) => file.startsWith(path)),
      );

/** Describes the rule that an import breaks, or returns `null` if the import is allowed. */
function findViolation({ from, to, isType }: Omit<ImportEdge, 'isDynamic'>): string | null {
  const fromFolder = findRuleFolder(from)!;
  const toFolder = findRuleFolder(to);
  if (findScreenName(from) && findScreenName(to) && findScreenName(from) !== findScreenName(to)) {
    return 'a screen imports no other screen';
  }
  const feature = findOptionalFeature(to);
  if (feature !== undefined && feature !== findOptionalFeature(from) && fromFolder !== 'authoring') {
    const { entry } = optionalFeatureRules[feature]!;
    const isRoute = from === ROUTES_PATH && to.endsWith('-screen.tsx');
    if (to !== entry && !isRoute) return `${feature} is reached only through the routes and ${entry}`;
  }
  if (toFolder === fromFolder || to.startsWith('virtual:') || (to.startsWith('node:') && fromFolder === 'authoring')) {
    return null;
  }
  const { imports: allowedFolders, importsTypes = [] } = folderRules[fromFolder]!;
  if (toFolder !== undefined) {
    return allowedFolders.includes(toFolder) || (isType && importsTypes.includes(toFolder))
      ? null
      : `${fromFolder} may not import ${toFolder}`;
  }
  const packageName = /^(@[^/]+\/)?[^/]*/.exec(to)?.[0] ?? to;
  return packageRules[packageName]?.includes(fromFolder) ? null : `${fromFolder} may not import ${packageName}`;
}

const listSubfolders = (path: string) =>
  readdirSync(path, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? [entry.name] : []));

test('src contains the six layers, and every folder in a layer has import rules', () => {
  expect(listSubfolders('src').toSorted()).toEqual(Object.keys(layers).toSorted());
  for (const layer of ['simulation', 'study', 'device', 'view'] as const) {
    expect(new Set(readdirSync(`src/${layer}`))).toEqual(new Set(layers[layer]));
  }
  expect(Object.keys(folderRules)).toEqual([...Object.values(layers).flat(), 'authoring']);
});

test('the rules don’t allow any folder to import from a higher layer', () => {
  const getLayerIndex = (folder: string) =>
    Object.values<readonly string[]>(layers).findIndex((layerFolders) => layerFolders.includes(folder));
  for (const folder of Object.values(layers).flat()) {
    const { imports: allowedFolders, importsTypes = [] } = folderRules[folder]!;
    expect(
      [...allowedFolders, ...importsTypes].filter(
        (importedFolder) => getLayerIndex(importedFolder) > getLayerIndex(folder),
      ),
      folder,
    ).toEqual([]);
  }
});

test('a folder’s tests are filed under the same layer as its code', () => {
  for (const [layer, layerFolders] of Object.entries<readonly string[]>(layers)) {
    if (layerFolders.includes(layer)) continue;
    expect(layerFolders).toEqual(expect.arrayContaining(listSubfolders(`tests/${layer}`)));
    expect(listSubfolders('tests').filter((folder) => layerFolders.includes(folder))).toEqual([]);
  }
});

test('every import follows the rules in tools/import-rules/import-rules.ts', () => {
  expect(imports.length).toBeGreaterThan(1000);
  expect(imports.filter(findViolation).map((edge) => `${edge.from} → ${edge.to}: ${findViolation(edge)}`)).toEqual([]);
});

test.each([
  ['src/base/a.ts', 'src/app/app.tsx'],
  ['src/app/a.ts', 'authoring/parse/parse.ts'],
  ['src/app/a.ts', 'tests/support/scripted-learner.ts'],
  ['src/view/screens/today/a.ts', 'src/view/screens/lesson/lesson-model.ts'],
  ['src/view/screens/today/a.ts', 'src/device/storage/database.ts'],
  ['src/view/ui/a.ts', 'src/content/text/markup.ts'],
  ['src/view/screens/today/a.ts', 'idb'],
  ['src/device/services/a.ts', 'zod/mini'],
  ['src/study/progress/a.ts', '@preact/signals'],
  ['src/app/a.ts', 'a-package-without-a-rule'],
  ['src/app/a.ts', 'node:fs'],
])('%s may not import %s', (from, to) => {
  expect(findViolation({ from, to, isType: false })).not.toBeNull();
});

test.each([
  ['src/view/screens/today/a.ts', "import { a } from '#optional/design/rules/catalog.ts';", 'the design tool'],
  ['src/optional/lab/screens/a.ts', "export * from '#optional/design/rules/catalog.ts';", 'the design tool'],
  ['src/view/features/page/a.ts', "import type { A } from '#optional/lab/rules/lab-settings.ts';", 'the lab'],
  ['src/app/a.ts', "import('#optional/card-files/screens/import-screen.tsx');", 'the import of cards'],
  [ROUTES_PATH, "import('#optional/sync/screens/join-form.tsx');", 'sync'],
  ['src/device/services/a.ts', "new Worker(new URL('../workers/sync-worker.ts', import.meta.url));", 'sync'],
])('in %s, %s bypasses the entry point of %s', (from, code, feature) => {
  expect(parseImports(from, code).map(findViolation)).toEqual([expect.stringContaining(`${feature} is reached only`)]);
});

test.each(Object.entries(optionalFeatureRules))(
  'the paths listed for %s are in use, and the architecture doc names its entry point',
  (feature, rule) => {
    expect(rule.paths.filter((path) => !imports.some(({ to }) => to.startsWith(path)))).toEqual([]);
    expect(findOptionalFeature(rule.entry)).toBe(feature);
    expect(readFileSync(ARCHITECTURE_DOC_PATH, 'utf8')).toContain(rule.entry);
  },
);

test('a UI component may import types from a pure folder, but not from a service', () => {
  expect(findViolation({ from: 'src/view/ui/a.ts', to: 'src/content/text/markup.ts', isType: true })).toBeNull();
  expect(
    findViolation({ from: 'src/view/ui/a.ts', to: 'src/device/services/services.ts', isType: true }),
  ).not.toBeNull();
});

test('src/view/screens only contains folders that have a screen', () => {
  const screens = new Set(imports.map(({ from }) => /^src\/view\/screens\/([^/]+)\/.+-screen\.tsx$/.exec(from)?.[1]));
  expect(screens.size).toBeGreaterThan(10);
  expect(
    readdirSync('src/view/screens').filter((name) => !screens.has(name)),
    'What several screens share belongs in src/view/features.',
  ).toEqual([]);
});

test('the architecture doc has a generated folder table, and says where the import rules are', () => {
  const text = readFileSync(ARCHITECTURE_DOC_PATH, 'utf8');
  const { owns } = folderRules['base']!;
  expect(updateFolderTable(text.replace(owns, 'something else'))).toContain(`| \`src/base\` | ${owns} |\n`);
  expect(text).toContain('tools/import-rules/import-rules.ts');
});

test('the table in the architecture doc matches the current folders', () => {
  // Ignore whitespace and the length of a table's divider lines, because the formatter controls both.
  const stripFormatting = (markdown: string) => markdown.replaceAll(/\s/g, '').replaceAll(/-{3,}/g, '---');
  const text = readFileSync(ARCHITECTURE_DOC_PATH, 'utf8');
  expect(
    stripFormatting(text) === stripFormatting(updateFolderTable(text)),
    'It is out of date: run `npm run rules`.',
  ).toBe(true);
});
