import { useLayoutEffect, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { countMissingImages } from '#device/services/images/missing-images.ts';
import { useServices } from '#device/services/services.ts';
import { useLastSync } from './use-last-sync.ts';
import { Notice } from '#view/ui/layout/notice.tsx';

/**
 * Returns how many of the cards' images are missing, or `null` until they've been counted. Pass `isBusy` during a
 * restore or a deletion, and the images are counted again once it has finished.
 */
export function useMissingImageCount(isBusy: boolean): number | null {
  const services = useServices();
  const lastSync = useLastSync();
  const [missingCount, setMissingCount] = useState<number | null>(null);
  useLayoutEffect(() => {
    // Fall back to 0, because Settings has to open even if the image store's code can't be downloaded.
    if (!isBusy) void countMissingImages(services).then(setMissingCount, () => setMissingCount(0));
  }, [isBusy, lastSync]);
  return missingCount;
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
