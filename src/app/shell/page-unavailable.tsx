import { DownloadFailureText } from '#view/features/page/download-failure.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { ScreenHeader } from '#view/ui/layout/screen-header.tsx';

/** Shown instead of a page whose code or content isn't cached on the device and can't be downloaded. */
export function PageUnavailable({ error }: { readonly error: unknown }) {
  return (
    <>
      <ScreenHeader title="Not on this device" />
      <p>
        <DownloadFailureText offlineMessage="This page hasn’t been downloaded yet, and the network didn’t respond. Your progress is safe. Try again once you’re online." />
      </p>
      <p>
        <small>{error instanceof Error ? error.message : String(error)}</small>
      </p>
      <Button variant="go" onClick={() => location.reload()}>
        Try again
      </Button>
      <Button href={href('/')}>Go to Today</Button>
    </>
  );
}
