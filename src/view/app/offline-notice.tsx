import { useEffect, useState } from 'preact/hooks';
import { dismiss, isDismissed } from '#device/services/device/dismissals.ts';
import type { OfflineError } from '#device/services/updates/offline-error.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';

function reasonOf(error: OfflineError): string {
  switch (error.kind) {
    case 'unsupported':
      return 'this browser doesn’t allow offline use, as happens in private windows and inside other apps';
    case 'changed':
      return `the host or the network changes the file ${error.file} in transit`;
    case 'failed':
      return 'not all of its files could be downloaded and saved. It will try again on your next visit';
  }
}

/** Takes back the promise of the front page that the app works offline. */
export function OfflineNotice({ error }: { readonly error: OfflineError }) {
  const [isClosed, setClosed] = useState(() => isDismissed('offlineDismissed'));
  const words = `Quorum needs a connection here, because ${reasonOf(error)}.`;
  useEffect(() => void (isClosed || announce(words)), []);
  const close = () => {
    dismiss('offlineDismissed');
    setClosed(true);
  };
  return isClosed ? null : <Notice onDismiss={close}>{words}</Notice>;
}
