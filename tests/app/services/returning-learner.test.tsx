import { expect, test, vi } from 'vitest';
import { trackReturningLearner } from '#app/services/returning-learner.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';

test('any event except a setting change marks the learner as returning, even a single drill', async () => {
  const services = fakeServices();
  const { progress, clock } = services;
  const saveFirstPaint = vi.fn();
  const events = vi.fn(progress.events);
  trackReturningLearner({
    ...services,
    progress: { ...progress, events },
    device: { ...services.device, saveFirstPaint },
  });
  await progress.append([{ kind: 'settingChanged', name: 'theme', value: 'dark' }], clock.now());
  await vi.waitFor(() => expect(events).toHaveResolved());
  expect(saveFirstPaint).not.toHaveBeenCalled();
  await progress.append([{ kind: 'drillAnswered', family: 'quorums', level: 1, isRight: true }], clock.now());
  await vi.waitFor(() => expect(saveFirstPaint).toHaveBeenCalledWith({ isReturning: true }));
});

test('a device that has lost the flag gets it back at the next start', async () => {
  const services = fakeServices();
  await services.progress.append([{ kind: 'conceptKept', concept: 'crossing' }], services.clock.now());
  const saveFirstPaint = vi.spyOn(services.device, 'saveFirstPaint');
  trackReturningLearner(services);
  await vi.waitFor(() => expect(saveFirstPaint).toHaveBeenCalledWith({ isReturning: true }));
});
