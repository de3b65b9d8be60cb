import { expect, test } from 'vitest';
import { lockModel } from '#optional/design/rules/models/lock/model.ts';
import { toConfigFragment, parseConfigFragment } from '#optional/design/rules/config-link.ts';

/**
 * The fragment of a link to the lock model. `without` lists the faults that are ruled out, and `v` is the format
 * version.
 */
const link = 'service=consensus&lease=60&work=1&renewal=never&fencing=checked&without=pause,cut&v=1';

const getParseError = (fragment: string) => {
  const result = parseConfigFragment(lockModel, fragment);
  return result.ok ? null : result.error;
};

test('a version 1 link is parsed, and serialises back to the same link', () => {
  const result = parseConfigFragment(lockModel, link);
  expect(result).toMatchObject({
    value: { settings: { service: 'consensus', lease: '60' }, ruledOut: ['pause', 'cut'] },
  });
  expect(result.ok && toConfigFragment(lockModel, result.value)).toBe(link);
});

test('a truncated link is rejected, wherever it’s cut', () => {
  for (let length = 0; length < link.length; length++) {
    expect(getParseError(link.slice(0, length))).toMatch(/incomplete/);
  }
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
])('%s is rejected with an explanation', (fragment, errorPattern) => {
  expect(getParseError(fragment)).toMatch(errorPattern);
});
