import { defaultSettings } from '#study/progress/log/settings.ts';
import { readFirstPaint } from '#device/services/device/first-paint.ts';
import type { Services } from '#device/services/services.ts';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';

/** Keeps the page in step with the settings, wherever they are changed: here, in another tab, or by a restore. */
export function applySettings({ progress, device }: Services): void {
  // Do this before the log has been read, because shortcuts that are switched off must not work in the first moments of
  // a page either.
  shortcutsEnabled.value = readFirstPaint().shortcuts ?? true;
  const apply = async () => {
    const row = await progress.row('settings', 'all');
    if (!row.ok) return;
    const settings = { ...defaultSettings, ...row.value };
    shortcutsEnabled.value = settings.shortcuts;
    device.saveFirstPaint(settings);
  };
  void apply();
  progress.subscribe((kinds) => {
    if (kinds.has('settings')) void apply();
  });
}
