/** Many hosts delete the files of a version when they publish the next one. A better connection does not help then. */
import { useEffect, useState } from 'preact/hooks';
import type { DeviceService } from '#device/services/device/device-service.ts';
import { useServices } from '#device/services/services.ts';

const REPLACED =
  'A new version of Quorum has been published, so this version can no longer download the part it needs here. Choose “Update now” when it appears, or reload the page, and then try again. Your progress is safe.';

/** Says why a part of the app could not be downloaded. `offlineWords` are right if the host still has this version. */
export const describeDownloadFailure = async (device: DeviceService, offlineWords: string): Promise<string> =>
  (await device.isVersionReplaced()) ? REPLACED : offlineWords;

/** The same for a screen, which shows `offlineWords` until the host has answered. */
export function DownloadFailureText({ offlineWords }: { readonly offlineWords: string }) {
  const { device } = useServices();
  const [words, setWords] = useState(offlineWords);
  useEffect(() => void describeDownloadFailure(device, offlineWords).then(setWords), [offlineWords]);
  return <>{words}</>;
}
