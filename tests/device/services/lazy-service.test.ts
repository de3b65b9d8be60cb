import { expect, test } from 'vitest';
import { createLazyService } from '#device/services/lazy-service.ts';

test('a service is loaded at the first call, and gets the arguments of that call', async () => {
  let loads = 0;
  const adder = createLazyService(async () => {
    loads++;
    return { add: async (one: number, other: number) => one + other };
  });
  expect(loads).toBe(0);
  expect(await adder.add(2, 3)).toBe(5);
  expect(loads).toBe(1);
});
