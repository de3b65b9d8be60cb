import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readFolderImports } from '#build/bundle/import-graph.ts';
import { findImportCycles } from '#tools/import-rules/import-cycles.ts';

test.each(['src', 'authoring'])('%s has no import cycles, not even through type-only imports', (folder) => {
  expect(findImportCycles(readFolderImports('.', folder))).toEqual([]);
});

/** Writes `files` to a temporary folder, and expects exactly these import cycles. */
function expectCycles(files: Readonly<Record<string, string>>, cycles: readonly string[]) {
  const root = mkdtempSync(join(tmpdir(), 'circles-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [file, code] of Object.entries(files)) {
    mkdirSync(join(root, dirname(file)), { recursive: true });
    writeFileSync(join(root, file), code);
  }
  expect(findImportCycles(readFolderImports(root, 'src'))).toEqual(cycles);
}

test('a runtime import cycle is reported as a chain of files', () => {
  expectCycles(
    {
      'src/app/start.ts': "import { a } from '#base/a.ts';\nexport const start = a;",
      'src/base/a.ts': "export * from './b.ts';",
      'src/base/b.ts': "export const b = () => import('./c.ts');",
      'src/base/c.ts': "import { a } from './a.ts';\nexport const c = a;",
    },
    ['src/base/a.ts → src/base/b.ts → src/base/c.ts → src/base/a.ts'],
  );
});

test('a cycle through a type-only import is reported too', () => {
  expectCycles(
    {
      'src/view/ui/child.tsx': "import type { Props } from './parent.tsx';\nexport const Child = (_: Props) => null;",
      'src/view/ui/parent.tsx':
        "import { Child } from '#view/ui/child.tsx';\nexport type Props = { child: typeof Child };",
    },
    ['src/view/ui/child.tsx → src/view/ui/parent.tsx → src/view/ui/child.tsx'],
  );
});

test('imports that only go in one direction aren’t reported as a cycle', () => {
  expectCycles(
    {
      'src/view/ui/a.ts': "import { b } from './b.ts';\nimport { c } from './c.ts';\nexport const a = b + c;",
      'src/view/ui/b.ts': "import { c } from './c.ts';\nexport const b = c;",
      'src/view/ui/c.ts': 'export const c = 1;',
    },
    [],
  );
});
