import { DownloadFailureText } from '#view/features/page/download-failure.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';

export function DrillsUnavailable() {
  return (
    <Notice>
      <DownloadFailureText offlineMessage="Some questions haven’t been downloaded yet. Reload when you’re back online." />
    </Notice>
  );
}
