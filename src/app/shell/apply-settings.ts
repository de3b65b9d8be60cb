import { defaultSettings } from '#study/progress/log/settings.ts';
import { readFirstPaint } from '#device/services/browser/first-paint.ts';
import type { Services } from '#device/services/services.ts';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';

/** Applies the learner's settings now, and whenever they change in this tab, in another tab or through a restore. */
export function applySettings({ progress, device }: Services): void {
  // Use the copy in localStorage until the log has been read, so that disabled shortcuts don't briefly work while the
  // page is loading.
  shortcutsEnabled.value = readFirstPaint().shortcuts ?? true;
  const loadAndApply = async () => {
    const row = await progress.row('settings', 'all');
    if (!row.ok) return;
    const settings = { ...defaultSettings, ...row.value };
    shortcutsEnabled.value = settings.shortcuts;
    device.saveFirstPaint(settings);
  };
  void loadAndApply();
  progress.subscribe((changedKinds) => {
    if (changedKinds.has('settings')) void loadAndApply();
  });
}
