import { useState } from 'preact/hooks';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import styles from './lab-page.module.css';

export const labScreen: Screen<object> = {
  isFocused: true,
  load: async () => ({}),
  title: () => 'Lab',
  View: LabView,
};

const loadLab = async () => (await import('./lab.tsx')).Lab;

/** The page's frame. The simulator is loaded lazily, after the first paint. */
function LabView() {
  const [protocolName, setProtocolName] = useState<string | undefined>(undefined);
  const [isProtocolDialogOpen, setProtocolDialogOpen] = useState(false);
  const protocolButton = protocolName && (
    <button
      type="button"
      class={styles.protocol}
      aria-haspopup="dialog"
      aria-label={`Protocol: ${protocolName}`}
      onClick={() => setProtocolDialogOpen(true)}
    >
      {protocolName}
      <Icon name="chevron" />
    </button>
  );
  const header = <PageHeader title="Lab" back={{ path: '/practise/', name: 'Practise' }} end={protocolButton} />;
  return (
    <StudyFrame class={styles.page} hue="indigo" header={header}>
      <Deferred
        load={loadLab}
        props={{
          onProtocolNameChange: setProtocolName,
          isProtocolDialogOpen,
          onCloseProtocolDialog: () => setProtocolDialogOpen(false),
        }}
      />
    </StudyFrame>
  );
}
