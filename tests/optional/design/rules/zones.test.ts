import { expect, test } from 'vitest';
import { computeDesignAnswers } from '#optional/design/rules/answers.ts';
import type { DesignModel } from '#optional/design/rules/model.ts';
import { keyByZone, parseZonePlacement, zonesSetting } from '#optional/design/rules/zones.ts';
import { allDesignModels, sampleOfferedSettings } from './configs.ts';
import { countFaultsNeeded } from './faults-needed.ts';

const createSetting = (firstServer?: string) => zonesSetting(({ servers }) => Number(servers), firstServer);
const listPlacements = (servers: string, firstServer?: string) =>
  createSetting(firstServer)
    .choices({ servers })
    .map(({ value }) => value);

test('identical servers can be spread over up to three zones, and each placement is listed once', () => {
  // A placement lists the number of servers in each zone.
  expect(listPlacements('5')).toEqual(['5', '4+1', '3+2', '3+1+1', '2+2+1']);
});

test('placements with the primary in a different zone are distinct', () => {
  expect(listPlacements('3', 'The primary')).toEqual(['3', '2+1', '1+2', '1+1+1']);
  // The result is each server's zone index.
  expect(parseZonePlacement('1+2')).toEqual([0, 1, 1]);
});

test('adding servers keeps the number of zones that the learner chose', () => {
  expect(createSetting().initial({ servers: '5' }, '2+1')).toBe('3+2');
  expect(createSetting().initial({ servers: '5' }, '3')).toBe('5');
  expect(createSetting().initial({ servers: '5' }, '1+1+1')).toBe('2+2+1');
});

test('a key ignores the order of servers and zones, but not which servers share a zone', () => {
  const key = keyByZone([0, 7, 7], [0, 0, 1]);
  expect(keyByZone([7, 7, 0], [0, 2, 2])).toBe(key);
  expect(keyByZone([0, 7, 7], [0, 1, 1])).not.toBe(key);
  // Otherwise a fourth zone could make two different states look alike, and the search would skip one.
  expect(() => keyByZone([0], [3])).toThrow('three zones');
});

test.each(allDesignModels.filter(({ id }) => ['cassandra', 'kafka', 'redis'].includes(id)))(
  'ignoring the zones once none is left to lose doesn’t change a fault count for $id',
  (model) => {
    const modelWithZones: DesignModel = {
      ...model,
      searches: (settings) =>
        Object.fromEntries(
          Object.entries(model.searches(settings)).map(([id, search]) => {
            const { keyWithoutZones: _, ...system } = search.system;
            return [id, { ...search, system }];
          }),
        ),
    };
    for (const settings of sampleOfferedSettings(model, 12, 3)) {
      const countFaults = (searchedModel: DesignModel) =>
        computeDesignAnswers(searchedModel, { model: model.id, settings, ruledOut: [] }).answers.map((answer) => [
          countFaultsNeeded(answer, 'servers'),
          countFaultsNeeded(answer, 'zone'),
        ]);
      expect(countFaults(model), JSON.stringify(settings)).toEqual(countFaults(modelWithZones));
    }
  },
);
