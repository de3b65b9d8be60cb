import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { type BackupReason, postponeBackupReminder } from '#device/services/backup/backup-reminder.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import styles from './install.module.css';
import { StickyBanner } from './sticky-banner.tsx';

const warnings: Readonly<Record<BackupReason, string>> = {
  evictable: 'This browser may delete your progress, and you have no recent backup.',
  'sync-failing': 'Sync hasn’t worked for a week, and you have no recent backup.',
};

/** Asks for a backup, until the learner saves one or dismisses the request for a week. */
export function BackupBanner({ reason }: { readonly reason: BackupReason }): VNode | null {
  const services = useServices();
  const [isClosed, setClosed] = useState(false);
  if (isClosed) return null;
  const close = (): void => {
    postponeBackupReminder(services);
    setClosed(true);
  };
  return (
    <StickyBanner label="Backup" isWarning>
      <div class={`quiet ${styles.words}`}>
        <p class={styles.warning}>{warnings[reason]}</p>
      </div>
      <Button variant="quiet" href={href('/you/settings/#backup')}>
        Back up
      </Button>
      <IconButton icon="cross" label="Dismiss for a week" onClick={close} />
    </StickyBanner>
  );
}
