/**
 * Checks each protocol's minified and gzipped size. That includes its rules, texts, example and invariants, and
 * everything they import from `src/simulation/protocols`. All protocols share the simulator and `base`, so those are
 * measured elsewhere.
 */
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { build, type Rolldown } from 'vite';
import { expect, test } from 'vitest';
import { designModels } from '#optional/design/rules/catalog.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';

const MAX_PROTOCOL_BYTES = 10 * 1024;

/** Maps each protocol's ID to the file that the catalog imports for it. */
const fileByProtocolId = new Map(
  Array.from(
    readFileSync(`${repositoryRoot}/src/simulation/protocols/catalog.ts`, 'utf8').matchAll(
      /^ {2}'?([\w-]+)'?: async \(\) =>\s*\(await import\('\.\/([^']+)'\)/gm,
    ),
    ([, id = '', file = '']) => [id, file],
  ),
);

async function measureGzipBytes(file: string, external: RegExp): Promise<number> {
  const { output } = (await build({
    root: repositoryRoot,
    configFile: false,
    logLevel: 'error',
    build: {
      write: false,
      target: 'es2022',
      rolldownOptions: {
        input: `${repositoryRoot}/src/${file}`,
        preserveEntrySignatures: 'strict',
        external,
      },
    },
  })) as Rolldown.RolldownOutput;
  return gzipSync(output.map((outputFile) => (outputFile.type === 'chunk' ? outputFile.code : '')).join(''), {
    level: 9,
  }).length;
}

test('every protocol in the catalog is measured', () => {
  expect([...fileByProtocolId.keys()]).toEqual(Object.keys(protocolCatalog));
});

test.each([...fileByProtocolId])('%s is at most 10 KB, including its catalog entry', async (_, file) => {
  expect(
    await measureGzipBytes(`simulation/protocols/${file}`, /^#(simulation\/simulator|base)\//),
  ).toBeLessThanOrEqual(MAX_PROTOCOL_BYTES);
});

test.each(Object.keys(designModels))('the design model %s is at most 10 KB, excluding shared code', async (id) => {
  expect(await measureGzipBytes(`optional/design/rules/models/${id}/model.ts`, /^#/)).toBeLessThanOrEqual(
    MAX_PROTOCOL_BYTES,
  );
});
