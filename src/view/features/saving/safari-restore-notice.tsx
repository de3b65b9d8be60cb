import { href } from '#device/services/browser/navigation-service.ts';
import { hasSeparateStorage } from '#device/services/browser/separate-storage.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';

/**
 * The installed app on an Apple device doesn't share Safari's storage, so this offers to restore a backup. It doesn't
 * check whether the app is empty, so only render it on a first visit.
 */
export function SafariRestoreNotice() {
  if (!hasSeparateStorage()) return null;
  return (
    <Notice actions={<Button href={href('/you/settings/#backup')}>Restore a backup</Button>}>
      If you’ve used Quorum in the browser, your progress is still there. Save a backup there, and restore it here.
    </Notice>
  );
}
