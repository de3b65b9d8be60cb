import { useLayoutEffect, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { countMissingImages } from '#device/services/images/missing-images.ts';
import { useServices } from '#device/services/services.ts';
import { useLastSync } from './use-last-sync.ts';
import { Notice } from '#view/ui/layout/notice.tsx';

/** How many pictures the cards are missing, or `null` until they're counted. `isBusy` is true during a restore or a deletion. */
export function useMissingImageCount(isBusy: boolean): number | null {
  const services = useServices();
  const lastSync = useLastSync();
  const [missing, setMissing] = useState<number | null>(null);
  useLayoutEffect(() => {
    // Settings has to open even if the code of the image store can't be downloaded.
    if (!isBusy) void countMissingImages(services).then(setMissing, () => setMissing(0));
  }, [isBusy, lastSync]);
  return missing;
}

export function MissingImagesNotice({ missing }: { readonly missing: number }) {
  const services = useServices();
  if (missing === 0) return null;
  return (
    <Notice tone="bad">
      {formatCount(missing, 'image')} on your cards {missing === 1 ? 'isn’t' : 'aren’t'} on this device.{' '}
      {services.sync.isOn() && 'Images will sync once the device that has them uploads them. '}
      To get images back, restore a ZIP backup, or import their deck again.
    </Notice>
  );
}
