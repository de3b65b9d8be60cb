import { useEffect, useState } from 'preact/hooks';
import { dismiss, isDismissed } from '#device/services/browser/dismissals.ts';
import type { OfflineError } from '#device/services/updates/offline-error.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { loadAllStyles } from '#view/ui/styles/stylesheets.ts';

function describeOfflineError(error: OfflineError): string {
  switch (error.kind) {
    case 'unsupported':
      return 'this browser doesn’t allow offline use, as happens in private windows and inside other apps';
    case 'changed':
      return `the host or the network changes the file ${error.file} in transit`;
    case 'failed':
      return 'not all of its files could be downloaded and saved. It will try again on your next visit';
  }
}

/**
 * The front page promises that the app works offline, so this notice explains why it doesn't in this browser. Its code
 * isn't loaded lazily, because the reason may be that the server has gone.
 */
export function OfflineNotice({ error }: { readonly error: OfflineError }) {
  const [isClosed, setClosed] = useState(() => isDismissed('offlineDismissed'));
  const message = `Quorum needs a connection here, because ${describeOfflineError(error)}.`;
  useEffect(() => {
    if (isClosed) return;
    announce(message);
    void loadAllStyles();
  }, []);
  const close = () => {
    dismiss('offlineDismissed');
    setClosed(true);
  };
  return isClosed ? null : <Notice onDismiss={close}>{message}</Notice>;
}
