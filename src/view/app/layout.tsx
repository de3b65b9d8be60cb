import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { href } from '#device/services/device/navigation-service.ts';
import { storageName } from '#device/services/device/storage-names.ts';
import { whenIdle } from '#device/services/device/when-idle.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { LiveRegion } from '#view/ui/layout/live-region.tsx';
import { Logo } from '#view/ui/styles/logo.tsx';
import type { AppUpdates } from './app-navigation.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import styles from './layout.module.css';
import type { Tab } from './routes.ts';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { useServices } from '#device/services/services.ts';
import { offlineError } from '#device/services/updates/offline-error.ts';
import { rebuildFraction } from './rebuild-fraction.ts';
import { useAppKeys } from './use-app-keys.ts';

const tabs = [
  { tab: 'today', name: 'Today', path: '/' },
  { tab: 'learn', name: 'Learn', path: '/learn/' },
  { tab: 'practise', name: 'Practise', path: '/practise/' },
  { tab: 'you', name: 'Progress', path: '/you/' },
  // Only the sidebar has room for these two. In the tab bar, they're part of Progress.
  { tab: 'settings', name: 'Settings', path: '/you/settings/' },
  { tab: 'sync', name: 'Sync', path: '/you/sync/' },
] as const;

const loadEmptiedNotice = () =>
  import('#view/features/backup/storage-cleared-notice.tsx').then((file) => file.StorageClearedNotice);
const loadInterruptedNotice = () =>
  import('#view/features/backup/interrupted-notice.tsx').then((file) => file.InterruptedNotice);
const loadOfflineNotice = () => import('./offline-notice.tsx').then((file) => file.OfflineNotice);
const loadRebuildNotice = () => import('./rebuild-notice.tsx').then((file) => file.RebuildNotice);
const loadReturnButton = () => import('./return-button.tsx').then((file) => file.ReturnButton);
const loadUpdatePrompt = () => import('./update-prompt.tsx').then((file) => file.UpdatePrompt);

interface LayoutProps {
  readonly tab: Tab | null;
  /** Whether the tabs are hidden. */
  readonly isFocused: boolean | undefined;
  readonly updates: AppUpdates;
  /** Such as "review" or "check", if the learner came from there to look something up. */
  readonly cameFrom: string | undefined;
  readonly children: ComponentChildren;
}

/** The frame around every screen: a bottom bar on a phone, a rail at the left from 900 px. */
export function Layout({ tab: current, isFocused, updates, cameFrom, children }: LayoutProps) {
  useAppKeys();
  const mayBeInterrupted = useHasUnfinishedWork();
  useEffect(() => {
    // If the code is unavailable, we go on without it.
    const stop = onWindowEvents({ focusin: load, pointerdown: load });
    function load() {
      stop();
      void import('./input-handlers.ts').then(
        (file) => file.installInputHandlers(),
        () => {},
      );
    }
    return stop;
  }, []);
  return (
    <div class={styles.frame} data-focused={isFocused}>
      <a class={styles.skip} href="#main">
        Skip to content
      </a>
      <nav class={styles.tabs} aria-label="Main">
        <a class={styles.brand} href={href('/')} aria-label="Quorum, today">
          <Logo />
          <span>Quorum</span>
        </a>
        {tabs.map(({ tab, name, path }) => (
          <a key={tab} class={styles.tab} href={href(path)} data-tab={tab} aria-current={currentOf(tab, current)}>
            <Icon name={tab} />
            <span>{name}</span>
          </a>
        ))}
      </nav>
      <main id="main" class={styles.main}>
        {rebuildFraction.value < 1 && <Deferred load={loadRebuildNotice} props={{}} />}
        <Emptied />
        {mayBeInterrupted && !isFocused && <Deferred load={loadInterruptedNotice} props={{}} />}
        {offlineError.value && !isFocused && (
          <Deferred load={loadOfflineNotice} props={{ error: offlineError.value }} />
        )}
        {cameFrom && <Deferred load={loadReturnButton} props={{ cameFrom }} />}
        {children}
      </main>
      {updates.isOffered.value && <Deferred load={loadUpdatePrompt} props={{ updates }} />}
      <LiveRegion />
    </div>
  );
}

function currentOf(tab: Tab, current: Tab | null): 'page' | 'true' | undefined {
  if (tab === current) return 'page';
  return tab === 'you' && (current === 'settings' || current === 'sync') ? 'true' : undefined;
}

/**
 * Says that the browser has emptied its storage. The notice stays until the learner closes it, because it also shows
 * whether the progress could be restored.
 */
function Emptied() {
  const { wasEmptied } = useServices().device;
  const [isOpen, setOpen] = useState(false);
  if (wasEmptied.value && !isOpen) setOpen(true);
  return isOpen ? <Deferred load={loadEmptiedNotice} props={{ onClose: () => setOpen(false) }} /> : null;
}

/** Whether an import or a restore has left its note (`services/backup/interruptions.ts`). No start waits for the answer. */
function useHasUnfinishedWork(): boolean {
  const [hasNote, setHasNote] = useState(false);
  useEffect(() => {
    const look = async () => {
      const databases = (await indexedDB.databases?.()) ?? [];
      setHasNote(databases.some(({ name }) => name === storageName('workDatabase')));
    };
    // A browser that denies its storage, or cannot list it, has no note to show.
    whenIdle(() => void look().catch(() => {}));
  }, []);
  return hasNote;
}
