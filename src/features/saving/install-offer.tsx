import { useState } from 'preact/hooks';
import { dismiss, isDismissed } from '#services/device/dismissals.ts';
import { useServices } from '#services/services.ts';
import { Button } from '#ui/controls/button.tsx';
import { Notice } from '#ui/layout/notice.tsx';

/** Offers to install the app after a section or a review, until the learner dismisses the offer on this device. */
export function InstallOffer() {
  const [isClosed, setClosed] = useState(() => isDismissed('installDismissed'));
  const close = () => {
    dismiss('installDismissed');
    setClosed(true);
  };
  return isClosed ? null : <WayToInstall onDismiss={close} />;
}

/** Tells how to install the app in this browser. Shows nothing if the browser cannot, or if the app is installed. */
export function WayToInstall({ onDismiss }: { readonly onDismiss?: () => void }) {
  const { device, backup } = useServices();

  const saveBackup = async () => {
    const result = await backup.exportBackup();
    if (result.ok) device.saveFile(result.value.name, 'text/plain', result.value.text);
  };

  switch (device.install.value) {
    case 'prompt':
      return (
        <Notice onDismiss={onDismiss} actions={<Button onClick={() => void device.promptInstall()}>Install</Button>}>
          Add Quorum to your home screen to open it quickly, even offline.
        </Notice>
      );
    case 'ios':
      return (
        <Notice onDismiss={onDismiss} actions={<Button onClick={() => void saveBackup()}>Save a backup</Button>}>
          To install: tap Share, then Add to Home Screen. The installed app starts empty, because iOS gives it its own
          storage. Save a backup first, then restore it there in the settings.
        </Notice>
      );
    case 'needsHttps':
      return (
        <Notice onDismiss={onDismiss}>
          This address has no HTTPS. You can read, review and take checks, and your progress is saved here. But you
          cannot install the app, use it offline or copy with a button, and it makes no automatic copies of your
          progress. A backup from the settings takes your progress to another address.
        </Notice>
      );
    case 'unavailable':
    case 'installed':
      return null;
  }
}
