/**
 * The size of each protocol, minified and gzipped. This includes its rules, texts, example and invariants, and
 * everything in src/simulation/protocols that they import. All protocols share the simulator and `base`, so these are measured
 * elsewhere.
 */
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { build, type Rolldown } from 'vite';
import { expect, test } from 'vitest';
import { designModels } from '#simulation/design/catalog.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';

const PROTOCOL_BYTES = 10 * 1024;

/** Maps the id of each protocol to the file that the catalog imports. */
const entries = new Map(
  Array.from(
    readFileSync(`${repositoryRoot}/src/simulation/protocols/catalog.ts`, 'utf8').matchAll(
      /^ {2}'?([\w-]+)'?: async \(\) =>\s*\(await import\('\.\/([^']+)'\)/gm,
    ),
    ([, id = '', file = '']) => [id, file],
  ),
);

async function gzipBytesOf(file: string, external: RegExp): Promise<number> {
  const { output } = (await build({
    root: repositoryRoot,
    configFile: false,
    logLevel: 'error',
    build: {
      write: false,
      target: 'es2022',
      rolldownOptions: {
        input: `${repositoryRoot}/src/simulation/${file}`,
        preserveEntrySignatures: 'strict',
        external,
      },
    },
  })) as Rolldown.RolldownOutput;
  return gzipSync(output.map((part) => (part.type === 'chunk' ? part.code : '')).join(''), { level: 9 }).length;
}

test('every protocol in the catalog is measured', () => {
  expect([...entries.keys()]).toEqual(Object.keys(protocolCatalog));
});

test.each([...entries])('%s has at most 10 KB with its catalog entry', async (_, file) => {
  expect(await gzipBytesOf(`protocols/${file}`, /^#(simulation\/simulator|base)\//)).toBeLessThanOrEqual(
    PROTOCOL_BYTES,
  );
});

test.each(Object.keys(designModels))('the design model %s has at most 10 KB of its own', async (id) => {
  expect(await gzipBytesOf(`design/models/${id}/model.ts`, /^#/)).toBeLessThanOrEqual(PROTOCOL_BYTES);
});
