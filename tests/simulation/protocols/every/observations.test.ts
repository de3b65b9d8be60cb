import { describe, expect, it } from 'vitest';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { initialWorld } from '#simulation/simulator/apply.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { schedule } from '#simulation/simulator/schedule.ts';
import type { World } from '#simulation/simulator/world.ts';

const MAX_MOVES = 80;

/** Returns the initial world and the worlds after each of the first `MAX_MOVES` moves of a timed run with seed 7. */
function listWorlds({ example }: CatalogEntry, broken: string | undefined): World<AnyProtocol>[] {
  const { config, timed } = example(broken);
  const worlds = [initialWorld(config)];
  for (const { world } of schedule(config, 7, timed)) if (worlds.push(world) > MAX_MOVES) break;
  return worlds;
}

describe.each(Object.entries(protocolCatalog))('%s', async (_, load) => {
  const entry = await load();
  const { observations = {}, brokenRules } = entry;
  const names = Object.keys(observations);

  it('has observations, each of which is always a number, always a boolean or always a string', () => {
    expect(names).not.toEqual([]);
    for (const broken of [undefined, ...Object.keys(brokenRules)]) {
      const worlds = listWorlds(entry, broken);
      for (const name of names) {
        expect(name).toMatch(/^[a-z][a-zA-Z0-9]*$/);
        const values = worlds.map((world) => observations[name]?.(world));
        expect(new Set(values.map((value) => typeof value)).size, name).toBe(1);
        expect(['number', 'boolean', 'string'], name).toContain(typeof values[0]);
        expect(
          values.every((value) => typeof value !== 'number' || Number.isFinite(value)),
          name,
        ).toBe(true);
      }
    }
  });
});
