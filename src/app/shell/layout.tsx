import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { href } from '#device/services/browser/navigation-service.ts';
import { storageName } from '#device/services/browser/storage-names.ts';
import { whenIdle } from '#device/services/browser/when-idle.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { LiveRegion } from '#view/ui/layout/live-region.tsx';
import { Logo } from '#view/ui/styles/logo.tsx';
import type { AppUpdates } from '#app/navigation/app-navigation.ts';
import styles from './layout.module.css';
import { OfflineNotice } from './offline-notice.tsx';
import type { Tab } from '../routes.ts';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { useServices } from '#device/services/services.ts';
import { offlineError } from '#device/services/updates/offline-error.ts';
import { rebuildFraction } from './rebuild-fraction.ts';
import { useAppKeys } from '#app/input/use-app-keys.ts';

const tabs = [
  { tab: 'today', name: 'Today', path: '/' },
  { tab: 'learn', name: 'Learn', path: '/learn/' },
  { tab: 'practise', name: 'Practise', path: '/practise/' },
  { tab: 'you', name: 'Progress', path: '/you/' },
  // Only the sidebar has room for these two. On a phone, each tab's header links to Settings.
  { tab: 'settings', name: 'Settings', path: '/you/settings/' },
  { tab: 'sync', name: 'Sync', path: '/you/sync/' },
] as const;

const loadStorageClearedNotice = () =>
  import('#view/features/backup/storage-cleared-notice.tsx').then((file) => file.StorageClearedNotice);
const loadInterruptedNotice = () =>
  import('#view/features/backup/interrupted-notice.tsx').then((file) => file.InterruptedNotice);
const loadRebuildNotice = () => import('./rebuild-notice.tsx').then((file) => file.RebuildNotice);
const loadReturnButton = () => import('./return-button.tsx').then((file) => file.ReturnButton);
const loadUpdatePrompt = () => import('./update-prompt.tsx').then((file) => file.UpdatePrompt);

interface LayoutProps {
  /** The tab to highlight, or `null` on a page that isn't part of any tab. */
  readonly tab: Tab | null;
  /** True for a screen that hides the tabs, so that the learner can concentrate. */
  readonly isFocused: boolean | undefined;
  readonly updates: AppUpdates;
  /** The screen that the learner left to look something up, such as "review" or "check". */
  readonly cameFrom: string | undefined;
  readonly children: ComponentChildren;
}

/** The frame around every screen. Its tabs are a bottom bar on a phone, and a left sidebar from a width of 900 px. */
export function Layout({ tab: currentTab, isFocused: isDistractionFree, updates, cameFrom, children }: LayoutProps) {
  useAppKeys();
  const hasUnfinishedWork = useHasUnfinishedWork();
  return (
    <div class={styles.frame} data-focused={isDistractionFree}>
      <a class={styles.skip} href="#main">
        Skip to content
      </a>
      <nav class={styles.tabs} aria-label="Main">
        <a class={styles.brand} href={href('/')} aria-label="Quorum, today">
          <Logo />
          <span>Quorum</span>
        </a>
        {tabs.map(({ tab, name, path }) => (
          <a
            key={tab}
            class={styles.tab}
            href={href(path)}
            data-tab={tab}
            aria-current={getAriaCurrent(tab, currentTab)}
          >
            <Icon name={tab} />
            <span>{name}</span>
          </a>
        ))}
      </nav>
      <main id="main" class={styles.main}>
        {rebuildFraction.value < 1 && <Deferred load={loadRebuildNotice} props={{}} />}
        <LazyStorageClearedNotice />
        {hasUnfinishedWork && !isDistractionFree && <Deferred load={loadInterruptedNotice} props={{}} />}
        {offlineError.value && !isDistractionFree && <OfflineNotice error={offlineError.value} />}
        {cameFrom && <Deferred load={loadReturnButton} props={{ cameFrom }} />}
        {children}
      </main>
      {updates.isOffered.value && <Deferred load={loadUpdatePrompt} props={{ updates }} />}
      <LiveRegion />
    </div>
  );
}

/** Settings and Sync are part of Progress, so the Progress tab is also marked as current on those pages. */
function getAriaCurrent(tab: Tab, currentTab: Tab | null): 'page' | 'true' | undefined {
  if (tab === currentTab) return 'page';
  return tab === 'you' && (currentTab === 'settings' || currentTab === 'sync') ? 'true' : undefined;
}

/**
 * Tells the learner that the browser has cleared its storage. The notice stays open until they close it, because it
 * also shows whether their progress could be restored.
 */
function LazyStorageClearedNotice() {
  const { wasStorageWiped } = useServices().device;
  const [isOpen, setOpen] = useState(false);
  if (wasStorageWiped.value && !isOpen) setOpen(true);
  return isOpen ? <Deferred load={loadStorageClearedNotice} props={{ onClose: () => setOpen(false) }} /> : null;
}

/**
 * Whether an import or a restore may have been interrupted. Each keeps a record of its work in a separate database (see
 * `src/device/services/backup/interruptions.ts`), and this only checks whether that database exists. The check runs
 * when the browser is idle, so it never delays startup.
 */
function useHasUnfinishedWork(): boolean {
  const [hasUnfinishedWork, setHasUnfinishedWork] = useState(false);
  useEffect(() => {
    const checkDatabases = async () => {
      const databases = (await indexedDB.databases?.()) ?? [];
      setHasUnfinishedWork(databases.some(({ name }) => name === storageName('workDatabase')));
    };
    // If the browser denies storage or can't list its databases, there's nothing to report.
    whenIdle(() => void checkDatabases().catch(() => {}));
  }, []);
  return hasUnfinishedWork;
}
