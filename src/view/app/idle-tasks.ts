/** What the app does after its start, each in a moment of its own when the browser is idle. */
import { isInstallBannerDue } from '#view/features/saving/install-banner-due.ts';
import { dismiss } from '#device/services/device/dismissals.ts';
import { whenIdle } from '#device/services/device/when-idle.ts';
import type { Services } from '#device/services/services.ts';
import { loadAllStyles } from '#view/ui/styles/stylesheets.ts';
import { preserveScrollOnResize } from './preserve-scroll.ts';

/** `isHeld` says whether the learner is in the middle of something. */
export function startIdleTasks(services: Services, isHeld: () => boolean): void {
  preserveScrollOnResize();
  whenIdle(loadAllStyles);
  services.device.install.subscribe((install) => {
    isInstallBannerDue.value = install !== 'installed';
    // A tab of the browser cannot tell later that the app is installed.
    if (install === 'installed') dismiss('installDismissed');
  });
  whenIdle(async () => (await import('#device/services/updates/update-notes.ts')).loadUpdateNotes(services.content));
  whenIdle(async () => (await import('./remember-days.ts')).startRememberingDays(services, isHeld));
  whenIdle(async () => (await import('#device/services/study/legacy-texts.ts')).migrateLegacyTexts(services));
  whenIdle(async () => (await import('./weekly-snapshots.ts')).scheduleWeeklySnapshots(services.snapshots));
  whenIdle(async () => (await import('./persist-storage.ts')).schedulePersistenceRequests(services, isHeld));
  // Earlier releases put a number on the app's icon, which would otherwise stay there for ever.
  whenIdle(() => void navigator.clearAppBadge?.().catch(() => {}));
  const startSync = (): void => void (services.sync.isOn() && services.sync.open());
  whenIdle(startSync);
  // Another tab may switch sync on.
  addEventListener('storage', startSync);
}
