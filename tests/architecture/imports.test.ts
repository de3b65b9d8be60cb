import { existsSync, globSync, readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readFolderImports, parseImports, type ImportEdge } from '#build/bundle/import-graph.ts';
import { ARCHITECTURE_DOC_PATH, updateFolderTable } from '#tools/import-rules/folder-table.ts';
import { folderRules, getFolderPath, layers, packageRules, pureLayers } from '#tools/import-rules/import-rules.ts';

const folders = Object.keys(folderRules);
const imports = ['src', 'authoring'].flatMap((folder) => readFolderImports('.', folder));

/** Returns the key in `folderRules` that applies to a file, such as `ui` for `src/view/ui/styles/icon.tsx`. */
const findRuleFolder = (file: string): string | undefined =>
  file === 'src/main.tsx' ? 'app' : folders.find((folder) => file.startsWith(`${getFolderPath(folder)}/`));
/** The other optional features have a single screen each, so their subfolders aren't separate screens. */
const findScreenFolder = (file: string) => /^src\/(view|optional\/design)\/screens\/[^/]+\//.exec(file)?.[0];
const findOptionalFeature = (path: string) => /^(?:src|tests)\/optional\/([^/]+)\//.exec(path)?.[1];

/** Describes the rule that an import breaks, or returns `null` if the import is allowed. */
function findViolation({ from, to, isType, isDynamic }: ImportEdge): string | null {
  const fromFolder = findRuleFolder(from)!;
  const toFolder = findRuleFolder(to);
  if (findScreenFolder(from) && findScreenFolder(to) && findScreenFolder(from) !== findScreenFolder(to)) {
    return 'a screen imports no other screen';
  }
  if (toFolder === fromFolder || to.startsWith('virtual:') || (to.startsWith('node:') && fromFolder === 'authoring')) {
    return null;
  }
  if (toFolder !== undefined) {
    const { imports: allowedFolders, importsTypes = [], importsLazily = [] } = folderRules[fromFolder]!;
    if (importsLazily.includes(toFolder)) return isDynamic || isType ? null : `load ${toFolder} with import()`;
    return allowedFolders.includes(toFolder) || (isType && importsTypes.includes(toFolder))
      ? null
      : `${fromFolder} may not import ${toFolder}`;
  }
  const packageName = /^(@[^/]+\/)?[^/]*/.exec(to)?.[0] ?? to;
  return packageRules[packageName]?.includes(fromFolder) ? null : `${fromFolder} may not import ${packageName}`;
}

const listSubfolders = (path: string) =>
  readdirSync(path, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? [`${path}/${entry.name}`] : []));

/** Lists every folder that a folder's rule allows, in any form. */
function listAllowedFolders(folder: string): readonly string[] {
  const { imports: allowedFolders, importsTypes = [], importsLazily = [] } = folderRules[folder]!;
  return [...allowedFolders, ...importsTypes, ...importsLazily];
}

test('every file in src has import rules, and every folder that has rules exists', () => {
  const files = globSync('src/**/*.{ts,tsx,css}').map((file) => file.replaceAll('\\', '/'));
  expect(files.filter((file) => findRuleFolder(file) === undefined)).toEqual([]);
  expect(folders.map(getFolderPath).filter((path) => !existsSync(path))).toEqual([]);
});

test('the rules only let the core import from its own layer or a lower one', () => {
  const foldersByLayer = Object.values<readonly string[]>(layers);
  for (const [index, layerFolders] of foldersByLayer.entries()) {
    const lowerFolders = foldersByLayer.slice(0, index + 1).flat();
    expect(lowerFolders).toEqual(expect.arrayContaining(layerFolders.flatMap(listAllowedFolders)));
  }
});

test('the rules only let an optional feature import the core and its own lower folders', () => {
  const names = ['rules', 'worker', 'services', 'screens'];
  for (const folder of folders.filter((candidate) => getFolderPath(candidate).startsWith('src/optional/'))) {
    const [feature, name = ''] = folder.split('/');
    expect(names).toContain(name);
    const coreFolders = name === 'rules' ? pureLayers.map((layer) => layers[layer]) : Object.values(layers);
    const lowerFolders = names.slice(0, names.indexOf(name)).map((lowerName) => `${feature}/${lowerName}`);
    expect([...coreFolders.flat(), ...lowerFolders], folder).toEqual(
      expect.arrayContaining([...listAllowedFolders(folder)]),
    );
  }
});

test('the folders of the tests mirror src', () => {
  const parents = ['tests/simulation', 'tests/study', 'tests/device', 'tests/view', 'tests/optional'];
  const testFolders = [...parents, ...listSubfolders('tests/optional')].flatMap(listSubfolders);
  // A feature's `released` folder checks what earlier releases stored, and its `support` folder has its test helpers.
  const mirroredFolders = testFolders.filter((path) => !/^tests\/optional\/.+\/(released|support)$/.test(path));
  expect(mirroredFolders.filter((path) => !existsSync(path.replace('tests', 'src')))).toEqual([]);
  const nestedNames = folders.filter((folder) => getFolderPath(folder).split('/').length > 2);
  expect(nestedNames.filter((folder) => existsSync(`tests/${folder.split('/')[0]}`))).toEqual([]);
});

test('an optional feature’s tests import no other feature', () => {
  const crossings = readFolderImports('.', 'tests/optional').filter(
    ({ from, to }) => findOptionalFeature(to) && findOptionalFeature(to) !== findOptionalFeature(from),
  );
  expect(crossings).toEqual([]);
});

test('every import follows the rules in tools/import-rules/import-rules.ts', () => {
  expect(imports.length).toBeGreaterThan(1000);
  expect(imports.filter(findViolation).map((edge) => `${edge.from} → ${edge.to}: ${findViolation(edge)}`)).toEqual([]);
});

const findViolations = (from: string, code: string) => parseImports(from, code).map(findViolation);

test.each([
  // Layers and screens.
  ['src/base/a.ts', "import '#app/app.tsx';"],
  ['src/app/a.ts', "import '#authoring/parse/parse.ts';"],
  ['src/app/a.ts', "import '#tests/support/scripted-learner.ts';"],
  ['src/view/screens/today/a.ts', "import '#view/screens/lesson/a.ts';"],
  ['src/optional/design/screens/tool/a.ts', "import '#optional/design/screens/review/a.ts';"],
  ['src/optional/lab/screens/a.ts', "import '#view/screens/lesson/a.ts';"],
  ['src/view/screens/today/a.ts', "import '#device/storage/a.ts';"],
  ['src/optional/sync/screens/a.ts', "import '#device/storage/a.ts';"],
  ['src/view/ui/a.ts', "import '#content/text/a.ts';"],
  ['src/view/ui/a.ts', "import type { A } from '#device/services/a.ts';"],
  // The core never imports a feature, in any form.
  ['src/view/screens/today/a.ts', "import '#optional/sync/screens/a.ts';"],
  ['src/view/features/page/a.ts', "import type { A } from '#optional/lab/rules/a.ts';"],
  ['src/view/screens/settings/a.ts', "import('#optional/design/services/a.ts');"],
  ['src/device/storage/a.ts', "export * from '#optional/card-files/rules/a.ts';"],
  ['src/device/services/a.ts', "new Worker(new URL('../../optional/sync/worker/a.ts', import.meta.url));"],
  // A feature imports neither another feature nor the app.
  ['src/optional/lab/screens/a.ts', "import type { A } from '#optional/design/rules/a.ts';"],
  ['src/optional/lab/screens/a.ts', "import '#app/routes.ts';"],
  // Inside a feature, imports go one way, and its rules are pure.
  ['src/optional/sync/services/a.ts', "import type { A } from '#optional/sync/screens/a.ts';"],
  ['src/optional/sync/worker/a.ts', "import '#optional/sync/services/a.ts';"],
  ['src/optional/sync/screens/a.ts', "import '#optional/sync/worker/a.ts';"],
  ['src/optional/design/rules/a.ts', "import '#optional/design/worker/a.ts';"],
  ['src/optional/design/rules/a.ts', "import type { A } from '#device/storage/a.ts';"],
  // The app loads a feature on demand, and authoring only needs its rules.
  ['src/app/a.ts', "import '#optional/sync/screens/a.ts';"],
  ['authoring/a.ts', "import '#optional/design/services/a.ts';"],
  // Packages.
  ['src/view/screens/today/a.ts', "import 'idb';"],
  ['src/device/services/a.ts', "import 'zod/mini';"],
  ['src/study/progress/a.ts', "import '@preact/signals';"],
  ['src/optional/lab/rules/a.ts', "import 'preact';"],
  ['src/app/a.ts', "import 'a-package-without-a-rule';"],
  ['src/app/a.ts', "import 'node:fs';"],
])('%s may not contain %s', (from, code) => {
  expect(findViolations(from, code)).toEqual([expect.any(String)]);
});

test.each([
  ['src/view/ui/a.ts', "import type { A } from '#content/text/a.ts';"],
  ['src/view/screens/today/a.ts', "import type { A } from '#device/storage/a.ts';"],
  ['src/optional/sync/screens/a.ts', "import type { A } from '#optional/sync/worker/a.ts';"],
  ['src/app/a.ts', "import('#optional/sync/screens/a.ts');"],
  ['authoring/a.ts', "import '#optional/design/rules/a.ts';"],
])('%s may contain %s', (from, code) => {
  expect(findViolations(from, code)).toEqual([null]);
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
