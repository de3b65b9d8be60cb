import { computed, signal } from '@preact/signals';
import { defaultSettings, type SettingName, type Settings } from '#study/progress/log/settings.ts';
import type { OutlookInput } from '#study/planner/outlook.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import type { Services } from '#device/services/services.ts';
import type { Deadline } from '#study/planner/deadline.ts';
import { hasMissedChosenDays } from '#study/planner/missed-days.ts';
import { getDayPlan } from '#study/planner/day-plan.ts';
import { buildOutlookInput } from '#study/planner/outlook-input.ts';
import { loadAndWatch, createLatestLoader } from '#view/features/page/screen-model.ts';
import { createWriteQueue } from '#view/features/saving/write-queue.ts';
import { readCollection } from '#device/services/study/read-collection.ts';

export type SettingsModel = ReturnType<typeof createSettingsModel>;

/** The learner's settings, and the plan that follows from them. Both are updated whenever the log changes. */
export function createSettingsModel(services: Services) {
  const { progress, device } = services;
  const saved = signal<Settings | null>(null);
  /** `null` if the course's cards or the log cannot be read. */
  const plan = signal<OutlookInput | null>(null);
  const deadline = signal<Deadline | null>(null);
  const hasFinished = signal(false);
  const hasMissedDays = signal(false);
  const error = signal<StorageError | null>(null);
  /** Changes that are not in the log yet, oldest first. */
  const unwritten = signal<readonly Partial<Settings>[]>([]);
  /** A changed setting takes effect at once, and stays in effect even while it cannot be saved. */
  const settings = computed<Settings | null>(() => saved.value && Object.assign({}, saved.value, ...unwritten.value));
  const writeQueue = createWriteQueue(services, (found) => {
    error.value = found;
  });

  const load = createLatestLoader(async (isLatest) => {
    const [row, collection] = await Promise.all([
      progress.row('settings', 'all'),
      readCollection(services, 'all').catch(nullIfUnavailable),
    ]);
    if (!isLatest()) return;
    if (!row.ok) error.value = row.error;
    saved.value = { ...defaultSettings, ...(row.ok && row.value) };
    hasFinished.value = collection?.ok === true && collection.value.studyRows.isCoursePassed;
    hasMissedDays.value =
      collection?.ok === true && hasMissedChosenDays(collection.value.studyRows, collection.value.today);
    deadline.value = collection?.ok ? getDayPlan(collection.value).deadline : null;
    const next = collection?.ok ? buildOutlookInput(collection.value) : null;
    // A new plan is played through again, which a change of the theme should not have to wait for.
    if (JSON.stringify(next) !== JSON.stringify(plan.peek())) plan.value = next;
  });

  return {
    settings,
    plan,
    deadline,
    hasFinished,
    hasMissedDays,
    error,
    watch: () => loadAndWatch(progress, load),
    /** What a field needs in order to show a setting and to change it. Every change is saved at once. */
    field: <Name extends SettingName>(name: Name) => ({
      value: (settings.value ?? defaultSettings)[name],
      onChange: (value: Settings[Name]) => {
        const change = { [name]: value };
        device.saveFirstPaint(change);
        unwritten.value = [...unwritten.peek(), change];
        void writeQueue.write([{ kind: 'settingChanged', name, value }], async () => {
          // We read the log before we drop the pending change, so that the old setting does not reappear for a moment.
          await load();
          unwritten.value = unwritten.peek().filter((each) => each !== change);
        });
      },
    }),
    retry: async () => {
      await writeQueue.flush();
      if (error.peek() === null) await load();
    },
  };
}
