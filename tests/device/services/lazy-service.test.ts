import { expect, test } from 'vitest';
import { createLazyService } from '#device/services/lazy-service.ts';

test('a service is loaded on the first call, and receives that call’s arguments', async () => {
  let loadCount = 0;
  const adder = createLazyService(async () => {
    loadCount++;
    return { add: async (a: number, b: number) => a + b };
  });
  expect(loadCount).toBe(0);
  expect(await adder.add(2, 3)).toBe(5);
  expect(loadCount).toBe(1);
});
