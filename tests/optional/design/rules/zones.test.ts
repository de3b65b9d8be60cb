import { expect, test } from 'vitest';
import { parseZonePlacement, zonesSetting } from '#optional/design/rules/zones.ts';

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
