import { useState } from 'preact/hooks';
import type { Screen } from '#view/features/page/screen.ts';
import { PageSection, SettingsPage } from '#view/features/page/settings-page.tsx';
import { useSync } from './use-sync.ts';
import { ConflictList } from '#view/features/writing/conflict-list.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { Banner } from '#view/ui/drawing/banner.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { SyncCodeSection } from './sync-code-section.tsx';
import { ConnectionSection } from './connection-section.tsx';
import { JoinForm } from './join-form.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import type { CoverDrawing } from '#content/figures/drawing.ts';
import { AccessForm } from './access-form.tsx';
import { getSharedOriginWarning } from './shared-origin.ts';
import { SyncStatusSection } from './sync-status-section.tsx';

export const syncScreen: Screen<null> = {
  load: async () => null,
  title: () => 'Sync',
  View: SyncView,
};

/** Lets the learner set up or join sync, and shows its status once it's on. */
function SyncView() {
  const sync = useSync();
  // The pressed button disappears after connecting or disconnecting, so the content that replaces it takes the focus.
  const [lastAction, setLastAction] = useState<'connected' | 'disconnected' | null>(null);
  const onConnected = () => setLastAction('connected');
  if (sync === null) return <SettingsPage title="Sync" notice={null} children={null} />;
  if (!isSecureContext) {
    const message =
      'Sync needs this site to be served over HTTPS, because browsers only offer encryption on secure sites.';
    return <SettingsPage title="Sync" notice={<Notice tone="bad">{message}</Notice>} children={null} />;
  }
  const { pairing } = sync.state.value;
  const originWarning = getSharedOriginWarning();
  const originNotice = originWarning && <Notice>{originWarning}</Notice>;
  if (pairing !== null) {
    return (
      <SettingsPage title="Sync" notice={null}>
        <div class="stack" key="status">
          <SyncStatusSection sync={sync} access={pairing.access} wasJustEnabled={lastAction === 'connected'} />
          <ConflictList />
          <SyncCodeSection sync={sync} pairing={pairing} />
        </div>
        <div class="stack" key="connection">
          <ConnectionSection sync={sync} pairing={pairing} onDisconnected={() => setLastAction('disconnected')} />
          {originNotice}
        </div>
      </SettingsPage>
    );
  }
  const introduction = (
    <p tabIndex={-1} key={lastAction} ref={lastAction === 'disconnected' ? focusOnMount : null}>
      {lastAction === 'disconnected'
        ? 'Sync is off on this device. Your progress is still here, and whatever was synced is still in the storage.'
        : 'Sync keeps your phone and your laptop up to date, using storage you already have. Your progress is encrypted before it leaves this device.'}{' '}
      Join with a code, or <a href="#first-device">set up the first device</a>. To move your progress without setting
      anything up, <a href={href('/you/settings/#backup')}>use a backup</a>.
    </p>
  );
  return (
    <SettingsPage
      title="Sync"
      notice={
        <>
          <Banner>
            <DrawingView drawing={syncDrawing} />
          </Banner>
          {introduction}
          {originNotice}
        </>
      }
    >
      <div class="stack">
        <PageSection title="Join with a code">
          <Sheet>
            <p>If another device already syncs, show its code under Settings, Sync. A saved code works too.</p>
            <JoinForm sync={sync} onConnected={onConnected} />
          </Sheet>
        </PageSection>
      </div>
      <div class="stack">
        <PageSection title="Set up the first device" id="first-device">
          <Sheet>
            <AccessForm sync={sync} onConnected={onConnected} />
          </Sheet>
        </PageSection>
      </div>
    </SettingsPage>
  );
}

const focusOnMount = (element: HTMLElement | null): void => moveFocus(element, { scrolls: true });

const syncDrawing: CoverDrawing = {
  meaning: 'A phone and a laptop exchange progress through your own storage.',
  isWide: true,
  nodes: [
    { id: 'phone', at: [40, 40], name: 'Phone', state: 'filled', hue: 'amber' },
    { id: 'storage', at: [160, 40], name: 'Your storage', size: 'large', hue: 'teal' },
    { id: 'laptop', at: [280, 40], name: 'Laptop', state: 'filled', hue: 'indigo' },
  ],
  wires: [
    { from: 'phone', to: 'storage', hue: 'amber', message: {} },
    { from: 'laptop', to: 'storage', hue: 'indigo', message: {} },
  ],
};
