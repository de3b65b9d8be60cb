import { formatCount } from '#base/plural.ts';
import { ok } from '#base/result.ts';
import { countMissingImages } from '#device/services/images/missing-images.ts';
import { useServices } from '#device/services/services.ts';
import { useProgress } from '#view/features/page/use-progress.ts';
import { useLastSync } from './use-last-sync.ts';
import { Notice } from '#view/ui/layout/notice.tsx';

/**
 * Returns how many of the cards' images are missing, or `null` until they've been counted. Pass `isBusy` during a
 * restore or a deletion, and the images are counted again once it has finished.
 */
export function useMissingImageCount(isBusy: boolean): number | null {
  const lastSync = useLastSync();
  const { value: missingCount } = useProgress(
    // Fall back to 0, because Settings has to open even if the image store's code can't be downloaded.
    async (services) => (isBusy ? null : ok(await countMissingImages(services).catch(() => 0))),
    { kinds: [], rereadOn: [isBusy, lastSync] },
  );
  return missingCount ?? null;
}

export function MissingImagesNotice({ missingCount }: { readonly missingCount: number }) {
  const services = useServices();
  if (missingCount === 0) return null;
  return (
    <Notice tone="bad">
      {formatCount(missingCount, 'image')} on your cards {missingCount === 1 ? 'isn’t' : 'aren’t'} on this device.{' '}
      {services.sync.isOn() && 'Images will sync once the device that has them uploads them. '}
      To get images back, restore a ZIP backup, or import their deck again.
    </Notice>
  );
}
