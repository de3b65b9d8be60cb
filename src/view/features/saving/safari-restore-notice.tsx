import { href } from '#device/services/device/navigation-service.ts';
import { hasSeparateStorage } from '#device/services/device/separate-storage.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';

/** The last step of installing on an Apple device: prompts the learner to restore a backup into the still-empty app. */
export function SafariRestoreNotice() {
  if (!hasSeparateStorage()) return null;
  return (
    <Notice actions={<Button href={href('/you/settings/#backup')}>Restore a backup</Button>}>
      If you’ve used Quorum in the browser, your progress is still there. Save a backup there, and restore it here.
    </Notice>
  );
}
