/** Background tasks that run after startup, each in its own idle callback. */
import { isInstallBannerDue } from '#view/features/saving/install-banner-due.ts';
import { nullIfImportFailed } from '#device/services/null-if-import-failed.ts';
import { dismiss } from '#device/services/browser/dismissals.ts';
import { whenIdle } from '#device/services/browser/when-idle.ts';
import type { Services } from '#device/services/services.ts';
import { loadAllStyles } from '#view/ui/styles/stylesheets.ts';
import { preserveScrollOnResize } from '#app/navigation/preserve-scroll.ts';

/** `isHeld` returns whether the learner is in the middle of an activity, such as a review or a check. */
export function startIdleTasks(services: Services, isHeld: () => boolean): void {
  preserveScrollOnResize();
  whenIdle(loadAllStyles);
  services.device.install.subscribe((installState) => {
    isInstallBannerDue.value = installState !== 'installed';
    // Dismiss the install banner now, because a browser tab has no way to detect later that the app is installed.
    if (installState === 'installed') dismiss('installDismissed');
  });
  whenIdle(async () => (await import('#device/services/updates/update-notes.ts')).loadUpdateNotes(services.content));
  whenIdle(async () => (await import('./remember-days.ts')).startRememberingDays(services, isHeld));
  whenIdle(async () => (await import('#device/services/study/legacy-texts.ts')).migrateLegacyTexts(services));
  whenIdle(async () => (await import('./routine-snapshots.ts')).scheduleRoutineSnapshots(services, isHeld));
  whenIdle(async () => (await import('./persist-storage.ts')).schedulePersistenceRequests(services, isHeld));
  whenIdle(async () =>
    (await import('#view/features/formulas/offline-maths.ts')).keepFormulasOffline(services.progress),
  );
  const startSyncIfOn = (): void => void (services.sync.isOn() && services.sync.open().catch(nullIfImportFailed));
  whenIdle(startSyncIfOn);
  // Another tab may turn sync on.
  addEventListener('storage', startSyncIfOn);
}
