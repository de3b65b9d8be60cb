import { expect, test } from 'vitest';
import { startRememberingDays } from '#app/background/remember-days.ts';
import { readFirstPaint } from '#device/services/browser/first-paint.ts';
import { hasRememberedDays } from '#device/services/browser/remembered-days.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';

test('the days are remembered for a learner who has started but isn’t yet marked as returning', async () => {
  const services = fakeServices();
  const { progress, clock } = services;
  await progress.append([{ kind: 'drillAnswered', family: 'quorums', level: 1, isRight: true }], clock.now());
  expect(readFirstPaint().isReturning).toBeUndefined();
  startRememberingDays(services, () => false);
  await expect.poll(hasRememberedDays).toBe(true);
});
