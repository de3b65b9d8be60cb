import type { VNode } from 'preact';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import styles from './install.module.css';
import { StickyBanner } from './sticky-banner.tsx';

/** Asks for a backup. It can't be dismissed, because it goes away as soon as the learner has made one. */
export function BackupBanner(): VNode {
  return (
    <StickyBanner label="Backup" isWarning>
      <div class={`quiet ${styles.words}`}>
        <p class={styles.warning}>This browser may delete your progress, and you have no recent backup.</p>
      </div>
      <Button variant="quiet" href={href('/you/settings/#backup')}>
        Back up
      </Button>
    </StickyBanner>
  );
}
