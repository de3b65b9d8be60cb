import { afterEach, expect, test, vi } from 'vitest';
import { applySettings } from '#app/shell/apply-settings.ts';
import { ok } from '#base/result.ts';
import { defaultSettings, type Settings } from '#study/progress/log/settings.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';

afterEach(() => {
  shortcutsEnabled.value = true;
});

test('settings are applied when the app starts, and again whenever they change', async () => {
  const services = fakeServices();
  const savedFirstPaints: unknown[] = [];
  await services.progress.append([{ kind: 'settingChanged', name: 'theme', value: 'dark' }], services.clock.now());
  applySettings({
    ...services,
    device: { ...services.device, saveFirstPaint: (firstPaint) => void savedFirstPaints.push(firstPaint) },
  });
  await vi.waitFor(() => expect(savedFirstPaints).toEqual([{ ...defaultSettings, theme: 'dark' }]));
  await services.progress.append([{ kind: 'settingChanged', name: 'shortcuts', value: false }], services.clock.now());
  await vi.waitFor(() => expect(shortcutsEnabled.value).toBe(false));
  // An event that isn't a setting change must not apply the settings a third time.
  await services.progress.append([{ kind: 'conceptKept', concept: 'crossing' }], services.clock.now());
  expect(savedFirstPaints).toHaveLength(2);
});

test('settings that didn’t exist in an older version get their defaults', async () => {
  const services = fakeServices();
  const savedFirstPaints: unknown[] = [];
  const legacySettings = { theme: 'light', textSize: 'large' } as Settings;
  const progress: ProgressStore = {
    ...services.progress,
    row: (async () => ok(legacySettings)) as ProgressStore['row'],
  };
  applySettings({
    ...services,
    progress,
    device: { ...services.device, saveFirstPaint: (firstPaint) => void savedFirstPaints.push(firstPaint) },
  });
  await vi.waitFor(() => expect(savedFirstPaints).toEqual([{ ...defaultSettings, theme: 'light', textSize: 'large' }]));
});

test('after the learner has deleted everything, the page has the default settings again', async () => {
  const services = fakeServices();
  const savedFirstPaints: unknown[] = [];
  await services.progress.append([{ kind: 'settingChanged', name: 'shortcuts', value: false }], services.clock.now());
  applySettings({
    ...services,
    device: { ...services.device, saveFirstPaint: (firstPaint) => void savedFirstPaints.push(firstPaint) },
  });
  await vi.waitFor(() => expect(shortcutsEnabled.value).toBe(false));
  await services.progress.deleteEverything();
  await vi.waitFor(() => expect(shortcutsEnabled.value).toBe(true));
  expect(savedFirstPaints.at(-1)).toEqual({ ...defaultSettings });
});

test('if the settings cannot be read, nothing is saved for the next first paint', async () => {
  const services = fakeServices();
  const savedFirstPaints: unknown[] = [];
  services.breakStorage({ kind: 'denied' });
  applySettings({
    ...services,
    device: { ...services.device, saveFirstPaint: (firstPaint) => void savedFirstPaints.push(firstPaint) },
  });
  await new Promise((resolve) => setImmediate(resolve));
  expect(savedFirstPaints).toEqual([]);
});
