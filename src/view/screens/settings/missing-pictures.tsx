import { useEffect, useState } from 'preact/hooks';
import { counted } from '#base/counted.ts';
import { countMissingImages } from '#services/images/missing-images.ts';
import { useServices } from '#services/services.ts';
import { useLastSync } from './use-last-sync.ts';
import { Notice } from '#ui/layout/notice.tsx';

/** Says for as long as it is so that cards lack their pictures. `isBusy` is true during a restore or a deletion. */
export function MissingPictures({ isBusy }: { readonly isBusy: boolean }) {
  const services = useServices();
  const lastSync = useLastSync();
  const [missing, setMissing] = useState(0);
  useEffect(() => {
    if (!isBusy) void countMissingImages(services).then(setMissing);
  }, [isBusy, lastSync]);
  if (missing === 0) return null;
  return (
    <Notice tone="bad">
      {counted(missing, 'picture')} of your cards {missing === 1 ? 'is' : 'are'} not on this device.{' '}
      {services.sync.isOn() && 'Sync brings pictures once the device that has them has sent them. '}
      To get pictures back, restore a backup that is a ZIP file, or import their deck again.
    </Notice>
  );
}
