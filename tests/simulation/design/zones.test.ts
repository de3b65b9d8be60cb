import { expect, test } from 'vitest';
import { parseZonePlacement, zonesSetting } from '#simulation/design/zones.ts';

const setting = (firstServer?: string) => zonesSetting(({ servers }) => Number(servers), firstServer);
const placements = (servers: string, firstServer?: string) =>
  setting(firstServer)
    .choices({ servers })
    .map(({ value }) => value);

test('servers that are alike can be placed in up to three zones, each way once', () => {
  expect(placements('5')).toEqual(['5', '4+1', '3+2', '3+1+1', '2+2+1']);
});

test('it matters which zone has the primary', () => {
  expect(placements('3', 'The primary')).toEqual(['3', '2+1', '1+2', '1+1+1']);
  expect(parseZonePlacement('1+2')).toEqual([0, 1, 1]);
});

test('more servers stay in as many zones as the learner has chosen', () => {
  expect(setting().initial({ servers: '5' }, '2+1')).toBe('3+2');
  expect(setting().initial({ servers: '5' }, '3')).toBe('5');
  expect(setting().initial({ servers: '5' }, '1+1+1')).toBe('2+2+1');
});
