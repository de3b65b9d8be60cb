import { render, type VNode } from 'preact';
import { useState } from 'preact/hooks';
import { shareFile } from '#device/services/browser/share-sheet.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';

/** A file for which the share sheet didn't open. */
interface UnsavedFile {
  readonly file: File;
  /** True if the share sheet probably just needs a new user gesture. */
  readonly needsTap: boolean;
  readonly download: () => void;
}

/**
 * Shows a dialog until the learner shares the file, downloads it or gives up, and resolves to whether it was shared.
 * The dialog has its own root, so that it can open above any screen or dialog.
 */
export function showSharePrompt(unsavedFile: UnsavedFile): Promise<boolean> {
  const root = document.body.appendChild(document.createElement('div'));
  return new Promise((resolve) => {
    const close = (isShared: boolean): void => {
      render(null, root);
      root.remove();
      resolve(isShared);
    };
    render(<SharePrompt {...unsavedFile} onClose={close} />, root);
  });
}

interface SharePromptProps extends UnsavedFile {
  readonly onClose: (isShared: boolean) => void;
}

function SharePrompt({ file, needsTap, download, onClose }: SharePromptProps): VNode {
  const [failureCount, setFailureCount] = useState(0);
  // Focus the message after each failure, so that a screen reader reads it.
  const messageRef = useFocus<HTMLParagraphElement>(failureCount > 0 && failureCount);
  const hasFailed = !needsTap || failureCount > 0;
  // If the learner cancels the share sheet, this dialog stays open, because the file may have taken a while to prepare.
  const share = async (): Promise<void> => {
    const result = await shareFile(file);
    if (result === 'shared') onClose(true);
    else if (result !== 'cancelled') setFailureCount((count) => count + 1);
  };
  // The app can't tell whether a download worked here, so it doesn't count as saved.
  const downloadInstead = (): void => {
    download();
    onClose(false);
  };
  return (
    <Dialog
      title="Not saved yet"
      titleId="share-prompt-title"
      isOpen
      onClose={() => onClose(false)}
      actions={
        <>
          {hasFailed && <Button onClick={downloadInstead}>Download</Button>}
          <Button variant="go" onClick={() => void share()}>
            {hasFailed ? 'Try again' : 'Share file'}
          </Button>
        </>
      }
    >
      <p ref={messageRef}>
        {hasFailed
          ? `Couldn’t share ${file.name}. Try again, or download it and check that it appears in the Files app.`
          : `${file.name} is ready. Tap “Share file”, then choose “Save to Files” or send it to another device.`}
      </p>
    </Dialog>
  );
}
