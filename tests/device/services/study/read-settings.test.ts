import { expect, test } from 'vitest';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { readSettings } from '#device/services/study/read-settings.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';

test('a setting has its default if it was never changed or cannot be read', async () => {
  const services = fakeServices();
  expect(await readSettings(services.progress)).toEqual(defaultSettings);
  await services.progress.append([{ kind: 'settingChanged', name: 'newCardsPerDay', value: 3 }], services.clock.now());
  expect(await readSettings(services.progress)).toMatchObject({ ...defaultSettings, newCardsPerDay: 3 });
  services.breakStorage({ kind: 'denied' });
  expect(await readSettings(services.progress)).toEqual(defaultSettings);
});
