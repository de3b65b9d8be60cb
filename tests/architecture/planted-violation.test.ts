import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { getPackageProgram, toSpawnArguments } from '#build/commands/set-up.ts';
import { folderRules, getFolderPath, layers, pureLayers } from '#tools/import-rules/import-rules.ts';
import pureProject from '../../src/tsconfig.pure.json' with { type: 'json' };

/** A temporary project with one violation per file, so that nothing is ever planted in the real source tree. */
const tempProject = mkdtempSync(join(tmpdir(), 'planted-'));

const folders = Object.keys(folderRules);
const pureFolders = [
  ...pureLayers.flatMap((layer) => layers[layer]),
  ...folders.filter((folder) => folder.endsWith('/rules')),
];
const screenPaths = [
  'src/view/screens/today',
  'src/view/features/page',
  ...folders.filter((folder) => folder.endsWith('/screens')).map(getFolderPath),
];

/** Each `says` pattern matches the name of the lint rule that should report the file. */
const violations: readonly { readonly file: string; readonly code: string; readonly says: RegExp }[] = [
  ...pureFolders.flatMap((folder) => [
    {
      file: `${getFolderPath(folder)}/clock.ts`,
      code: 'export const planted = () => new Date();\n',
      says: /no-restricted-globals/,
    },
    {
      file: `${getFolderPath(folder)}/chance.ts`,
      code: 'export const planted = () => Math.random();\n',
      says: /no-restricted-properties/,
    },
  ]),
  {
    file: 'src/view/screens/today/sideways.ts',
    code: "import { x } from '../lesson/lesson-model.ts';\nexport const planted = x;\n",
    says: /no-restricted-imports/,
  },
  ...['location.hash', 'window.history.state', 'document.location', "addEventListener('popstate', () => {})"].flatMap(
    (code, index) =>
      screenPaths.map((path) => ({
        file: `${path}/address-${index}.ts`,
        code: `export const planted = () => ${code};\n`,
        says: /no-restricted-(globals|properties)/,
      })),
  ),
  { file: 'src/device/services/default.ts', code: 'export default 1;\n', says: /no-default-export/ },
];

interface Diagnostic {
  readonly code: string;
  readonly filename: string;
}
let diagnostics: readonly Diagnostic[] = [];

beforeAll(() => {
  for (const { file, code } of violations) {
    mkdirSync(join(tempProject, file, '..'), { recursive: true });
    writeFileSync(join(tempProject, file), code);
  }
  copyFileSync('.oxlintrc.json', join(tempProject, '.oxlintrc.json'));
  const lintResult = spawnSync(
    ...toSpawnArguments(getPackageProgram('oxlint'), ['--format', 'json', 'src'], { cwd: tempProject }),
  );
  diagnostics = (JSON.parse(String(lintResult.stdout)) as { diagnostics: Diagnostic[] }).diagnostics;
}, 60_000);

afterAll(() => rmSync(tempProject, { recursive: true, force: true }));

describe('the linter rejects', () => {
  test.each(violations)('$file', ({ file, says }) => {
    const codes = diagnostics
      .filter(({ filename }) => filename.replaceAll('\\', '/').endsWith(file))
      .map(({ code }) => code);
    expect(codes.join(' ')).toMatch(says);
  });
});

test('every file and folder that has a lint override exists', () => {
  const { overrides } = JSON.parse(readFileSync('.oxlintrc.json', 'utf8')) as { overrides: { files: string[] }[] };
  const paths = overrides.flatMap(({ files }) => files).map((pattern) => pattern.replace(/\*.*/, ''));
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
});

test('the compiler checks every pure layer and every feature’s rules without the DOM types', () => {
  expect(pureProject.include).toEqual([...pureLayers, 'optional/*/rules']);
});

test('a pure folder that uses the DOM doesn’t compile', () => {
  const tsconfigPath = join(tempProject, 'tsconfig.json');
  writeFileSync(join(tempProject, 'src/base/dom.ts'), 'export const planted = document.title;\n');
  writeFileSync(
    tsconfigPath,
    JSON.stringify({
      extends: join(process.cwd(), 'src/tsconfig.pure.json'),
      include: ['src/base/dom.ts'],
      exclude: [],
    }),
  );
  const compileResult = spawnSync(...toSpawnArguments(getPackageProgram('tsc'), ['-p', tsconfigPath]));
  expect(String(compileResult.stdout)).toMatch(/base\/dom\.ts.*Cannot find name 'document'/);
}, 60_000);
