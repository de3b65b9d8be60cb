import { computed, signal } from '@preact/signals';
import { defaultSettings, type SettingName, type Settings } from '#study/progress/log/settings.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Services } from '#device/services/services.ts';
import type { Collection } from '#study/planner/collection.ts';
import { createProgressReader } from '#view/features/page/progress-reader.ts';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import { readCollection } from '#device/services/study/read-collection.ts';

export type SettingsModel = ReturnType<typeof createSettingsModel>;

/** Holds the learner's settings and their collection. Both are updated whenever the log changes. */
export function createSettingsModel(services: Services) {
  const { progress, device } = services;
  const savedSettings = signal<Settings | null>(null);
  /** It's `null` while loading, or if the course's cards or the log can't be read. */
  const collection = signal<Collection | null>(null);
  const error = signal<StorageError | null>(null);
  /** Changes that haven't been written to the log yet, oldest first. */
  const pendingChanges = signal<readonly Partial<Settings>[]>([]);
  /** Changes are applied optimistically, and stay in effect even while they can't be saved. */
  const settings = computed<Settings | null>(
    () => savedSettings.value && Object.assign({}, savedSettings.value, ...pendingChanges.value),
  );
  const createQueue = () =>
    createWriteQueue(services, (writeError) => {
      error.value = writeError;
    });
  let writeQueue = createQueue();

  const reader = createProgressReader(progress, {
    read: () =>
      Promise.all([progress.row('settings', 'all'), readCollection(services, 'all').catch(nullIfUnavailable)]),
    show: ([settingsRow, collectionResult]) => {
      if (!settingsRow.ok) error.value = settingsRow.error;
      savedSettings.value = { ...defaultSettings, ...(settingsRow.ok ? settingsRow.value : savedSettings.value) };
      if (collectionResult?.ok) collection.value = collectionResult.value;
    },
  });

  return {
    settings,
    collection,
    error,
    watch: reader.watch,
    /** Returns the `value` and `onChange` props for a setting's control. Every change is saved immediately. */
    field: <Name extends SettingName>(name: Name) => ({
      value: (settings.value ?? defaultSettings)[name],
      onChange: (value: Settings[Name]) => {
        const change = { [name]: value };
        device.saveFirstPaint(change);
        pendingChanges.value = [...pendingChanges.peek(), change];
        void writeQueue.write([{ kind: 'settingChanged', name, value }], async () => {
          // Reload from the log before dropping the pending change, so that the old value doesn't flash back.
          await reader.reload();
          pendingChanges.value = pendingChanges.peek().filter((pendingChange) => pendingChange !== change);
        });
      },
    }),
    /** Drops the changes that couldn't be saved, so that a retry can't write them back after a deletion. */
    discardUnsaved: (): void => {
      writeQueue = createQueue();
      savedSettings.value = defaultSettings;
      pendingChanges.value = [];
      error.value = null;
    },
    retry: async () => {
      await writeQueue.flush();
      if (error.peek() === null) await reader.reload();
    },
  };
}
