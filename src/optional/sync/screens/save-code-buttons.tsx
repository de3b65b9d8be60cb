import { saveFile } from '#view/features/files/save-file.ts';
import { useServices } from '#device/services/services.ts';
import { encodeSyncCode } from '#optional/sync/services/sync-code.ts';
import type { Pairing } from '#optional/sync/worker/pairing.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { CopyButton } from '#view/ui/controls/copy-button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';

const FILE_NAME = 'quorum-sync-code.txt';

/** Buttons to copy the sync code or save it as a file. */
export function SaveSyncCodeButtons({ pairing }: { readonly pairing: Pairing }) {
  const { device } = useServices();
  const save = async (): Promise<void> => {
    const instructions =
      'To get your progress back, open Quorum, go to Settings, Sync, and paste this code. Keep it secret.';
    const isSaved = await saveFile(device, FILE_NAME, 'text/plain', `${instructions}\n\n${encodeSyncCode(pairing)}\n`);
    if (isSaved) announce(`Saved as ${FILE_NAME}.`);
  };
  return (
    <>
      <CopyButton getText={() => encodeSyncCode(pairing)} failureHint="Save the code as a file instead.">
        Copy code
      </CopyButton>
      <Button onClick={() => void save()}>Save as a file</Button>
    </>
  );
}
