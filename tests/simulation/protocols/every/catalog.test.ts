import { expect, test } from 'vitest';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';

const isEntry = (value: unknown): value is CatalogEntry =>
  typeof value === 'object' && value !== null && 'example' in value && 'brokenRules' in value;

const exportedEntries = Object.values(
  import.meta.glob<Record<string, unknown>>('../../../../src/simulation/protocols/**/*.ts', { eager: true }),
)
  .flatMap((module) => Object.values(module))
  .filter(isEntry);

test('every protocol is in the catalog under its own id and names its source', async () => {
  const catalogEntries = await Promise.all(
    Object.entries(protocolCatalog).map(async ([id, load]) => [id, await load()] as const),
  );
  expect(new Set(catalogEntries.map(([, entry]) => entry))).toEqual(new Set(exportedEntries));
  for (const [id, entry] of catalogEntries) {
    expect(entry.id).toBe(id);
    // A source has to include a year, or refer to documentation.
    expect(entry.source).toMatch(/\d{4}|documentation|docs/i);
  }
});
