import { expect, test } from 'vitest';
import { lockModel } from '#simulation/design/models/lock/model.ts';
import { toConfigFragment, parseConfigFragment } from '#simulation/design/config-link.ts';

const link = 'service=consensus&lease=60&work=1&renewal=never&fencing=checked&without=pause,cut&v=1';

const refusalOf = (fragment: string) => {
  const read = parseConfigFragment(lockModel, fragment);
  return read.ok ? null : read.error;
};

test('a link of version 1 opens, and is written the same way again', () => {
  const read = parseConfigFragment(lockModel, link);
  expect(read).toMatchObject({
    value: { settings: { service: 'consensus', lease: '60' }, ruledOut: ['pause', 'cut'] },
  });
  expect(read.ok && toConfigFragment(lockModel, read.value)).toBe(link);
});

test('a link that is cut short anywhere is refused', () => {
  for (let length = 0; length < link.length; length++) expect(refusalOf(link.slice(0, length))).toMatch(/incomplete/);
});

test.each([
  ['v=2', /newer version/],
  ['service=consul&v=1', /“consul” isn’t available/],
  ['colour=red&v=1', /no setting “colour”/],
  ['__proto__=1&v=1', /no setting “__proto__”/],
  ['lease=%E0&v=1', /damaged/],
  ['lease=1&lease=60&v=1', /damaged/],
  ['without=bugs&v=1', /damaged/],
  ['service=redlock&fencing=checked&v=1', /no fencing token/],
])('%s is refused with its reason', (fragment, reason) => {
  expect(refusalOf(fragment)).toMatch(reason);
});
