import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findImportCycles, readFolderImports } from '#build/import-graph.ts';

test.each(['src', 'authoring'])('no file of %s imports itself through others, not even for a type', (folder) => {
  expect(findImportCycles(readFolderImports('.', folder))).toEqual([]);
});

/** Writes `files` into a temporary folder, and expects these circles among them. */
function check(files: Readonly<Record<string, string>>, circles: readonly string[]) {
  const root = mkdtempSync(join(tmpdir(), 'circles-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [file, code] of Object.entries(files)) {
    mkdirSync(join(root, dirname(file)), { recursive: true });
    writeFileSync(join(root, file), code);
  }
  expect(findImportCycles(readFolderImports(root, 'src'))).toEqual(circles);
}

test('a circle at run time is found, and named as a chain of files', () => {
  check(
    {
      'src/view/app/start.ts': "import { a } from '#base/a.ts';\nexport const start = a;",
      'src/base/a.ts': "export * from './b.ts';",
      'src/base/b.ts': "export const b = () => import('./c.ts');",
      'src/base/c.ts': "import { a } from './a.ts';\nexport const c = a;",
    },
    ['src/base/a.ts → src/base/b.ts → src/base/c.ts → src/base/a.ts'],
  );
});

test('a circle of types is found as well', () => {
  check(
    {
      'src/view/ui/child.tsx': "import type { Props } from './parent.tsx';\nexport const Child = (_: Props) => null;",
      'src/view/ui/parent.tsx':
        "import { Child } from '#view/ui/child.tsx';\nexport type Props = { child: typeof Child };",
    },
    ['src/view/ui/child.tsx → src/view/ui/parent.tsx → src/view/ui/child.tsx'],
  );
});

test('files that import each other in one direction make no circle', () => {
  check(
    {
      'src/view/ui/a.ts': "import { b } from './b.ts';\nimport { c } from './c.ts';\nexport const a = b + c;",
      'src/view/ui/b.ts': "import { c } from './c.ts';\nexport const b = c;",
      'src/view/ui/c.ts': 'export const c = 1;',
    },
    [],
  );
});
