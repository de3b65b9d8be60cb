/** This file has its own process, because `zod/compile` affects every schema that's created after it has loaded. */
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { validateEvent } from '#device/storage/validation/event-schema.ts';
import { historyArbitrary } from '#tests/support/histories.ts';

const replacements = [undefined, null, true, '', 'x'.repeat(300), -1e20, 0.5, [], {}];

/** Returns copies of a value, each with one field or element replaced, at any depth. */
function listDamagedCopies(value: unknown): readonly unknown[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, child]) =>
    [...replacements, ...listDamagedCopies(child)].map((replacement) =>
      Array.isArray(value) ? value.with(Number(key), replacement) : { ...value, [key]: replacement },
    ),
  );
}

test('the compiled schemas in a worker accept and reject the same events as a page does', async () => {
  await import('zod/compile');
  vi.resetModules();
  const compiled = await import('#device/storage/validation/event-schema.ts');
  const events = (await fc.sample(historyArbitrary, { numRuns: 100, seed: 1 })).flatMap(({ all }) => all);
  for (const event of new Map(events.map((sample) => [sample.kind, sample])).values()) {
    const values = [event, ...listDamagedCopies(event)];
    expect(values.map(compiled.validateEvent)).toEqual(values.map(validateEvent));
  }
});
