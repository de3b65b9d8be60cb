/**
 * Explains why part of the app failed to download. Many hosts delete the old version's files when they publish a new
 * one, and in that case a better connection won't help.
 */
import { useEffect, useState } from 'preact/hooks';
import type { DeviceService } from '#device/services/browser/device-service.ts';
import { useServices } from '#device/services/services.ts';

const VERSION_REPLACED_MESSAGE =
  'A new version of Quorum has been published, so this version can no longer download the part it needs here. Choose “Update now” when it appears, or reload the page, and then try again. Your progress is safe.';

const NOT_DOWNLOADED_MESSAGE =
  'This part of Quorum hasn’t been downloaded yet. Go online, reload the page and try again.';

/** Returns the message for a failed download, which is `offlineMessage` if the host still serves this version. */
export const describeDownloadFailure = async (
  device: DeviceService,
  offlineMessage = NOT_DOWNLOADED_MESSAGE,
): Promise<string> => ((await device.isVersionReplaced()) ? VERSION_REPLACED_MESSAGE : offlineMessage);

/** The component version of `describeDownloadFailure`. It shows `offlineMessage` until the host has responded. */
export function DownloadFailureText({ offlineMessage }: { readonly offlineMessage: string }) {
  const { device } = useServices();
  const [message, setMessage] = useState(offlineMessage);
  useEffect(() => void describeDownloadFailure(device, offlineMessage).then(setMessage), [offlineMessage]);
  return <>{message}</>;
}
