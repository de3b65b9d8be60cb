/**
 * Safari deletes a site's storage after seven days of Safari use without a visit to that site. An installed app is
 * exempt, but starts with empty storage (https://webkit.org/blog/10218/).
 */
import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { createBackupModel } from '#view/features/backup/backup-model.ts';
import { BackupOutcome } from '#view/features/backup/backup-outcome.tsx';
import { siteOrigin } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import styles from './install.module.css';

export interface InstallProps {
  /** Whether the learner has any progress to transfer to the installed app. */
  readonly hasProgress: boolean;
}

/** Whether this browser deletes the learner's progress after seven days without a visit. */
export function useIsStorageAtRisk(): boolean {
  const installState = useServices().device.install.value;
  return installState === 'ios' || installState === 'safari';
}

/** Explains how to install the app in this browser, or why it can't be installed. */
export function InstallSteps({ hasProgress }: InstallProps): VNode {
  const { device } = useServices();
  const installState = device.install.value;
  switch (installState) {
    case 'prompt':
      return (
        <>
          <p>Add Quorum to your home screen to open it quickly, even offline.</p>
          <Button onClick={() => void device.promptInstall()}>Install</Button>
          <LocalhostHint />
        </>
      );
    case 'ios':
    case 'safari':
      return <AppleSteps browser={installState} hasProgress={hasProgress} />;
    case 'needsHttps':
      return (
        <p>
          This site doesn’t use HTTPS. You can study here, but you can’t install the app, use it offline or use the copy
          buttons. Your progress isn’t copied automatically, so keep a backup.
        </p>
      );
    case 'unavailable':
      return (
        <>
          <p>
            Open your browser’s menu, and choose “Install” or “Add to Home screen”. If it has neither, a bookmark will
            do, because Quorum doesn’t have to be installed to work offline.
          </p>
          <LocalhostHint />
        </>
      );
    case 'installed':
      return <p>Quorum is installed on this device.</p>;
  }
}

/** A hint for someone who has just run `npm start`, because a phone can't open that URL. */
const LocalhostHint = (): VNode | null =>
  new URL(siteOrigin()).hostname === 'localhost' ? (
    <p class="quiet">
      A phone can’t open this localhost URL. To install Quorum on one, follow “Put it on your phone” in the README.
    </p>
  ) : null;

const appleInstallText = {
  ios: {
    launcher: 'home screen',
    install:
      'Tap Share, which may be inside the … menu. Scroll down or tap “View More”, choose “Add to Home Screen”, and leave “Open as Web App” on.',
  },
  safari: { launcher: 'Dock', install: 'Choose “Add to Dock” in the File menu, which needs macOS 14 or later.' },
};

function AppleSteps({
  browser,
  hasProgress,
}: InstallProps & { readonly browser: keyof typeof appleInstallText }): VNode {
  const services = useServices();
  const backup = useMemo(() => createBackupModel(services), []);
  const { launcher, install: installInstruction } = appleInstallText[browser];
  return (
    <>
      <p>
        This browser deletes your progress if you don’t open Quorum for seven days, but not if you use the app from your{' '}
        {launcher}. That app starts empty, so{' '}
        {hasProgress ? 'bring your progress with you.' : 'install it before you start.'}
      </p>
      <ol class={styles.steps}>
        {hasProgress && (
          <li>
            Save your progress as a file.
            <div class={`stack ${styles.backup}`}>
              <Button isDisabled={backup.state.value.isBusy} onClick={() => void backup.save()}>
                Save a backup
              </Button>
              <BackupOutcome model={backup} />
            </div>
          </li>
        )}
        <li>{installInstruction}</li>
        <li>Open Quorum from its new icon while you’re still online.</li>
        {hasProgress && <li>Choose “Restore a backup” there, and pick the file from your downloads.</li>}
      </ol>
    </>
  );
}
