import { useEffect, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { removeUnusedImages } from '#device/services/images/unused-images.ts';
import { useServices } from '#device/services/services.ts';
import { describeBackupError, formatMegabytes } from '#view/features/backup/backup-messages.ts';
import { type CommandOutcome, OutcomeNotice } from '#view/features/backup/outcome-notice.tsx';
import { useLastSync } from './use-last-sync.ts';
import { Button } from '#view/ui/controls/button.tsx';

interface StoredPicturesProps {
  /** Whether a restore, its undo or a deletion is running. They change the pictures apart from the log. */
  readonly isBusy: boolean;
}

/** Says how much room the pictures take, and gives back the room of those that no card shows any more. */
export function StoredImagesPanel({ isBusy }: StoredPicturesProps) {
  const { images, progress } = useServices();
  const lastSync = useLastSync();
  const [sizes, setSizes] = useState<ReadonlyMap<string, number>>(new Map());
  const [outcome, setOutcome] = useState<CommandOutcome | null>(null);
  const load = () => void images.sizes().then((read) => read.ok && setSizes(read.value));
  useEffect(() => {
    load();
    return progress.subscribe(load);
  }, [outcome, isBusy, lastSync]);
  const tidy = async (): Promise<CommandOutcome> => {
    const removed = await removeUnusedImages({ images, progress }, [...sizes.keys()]);
    if (!removed.ok) return { isGood: false, words: describeBackupError(removed.error) };
    const words = removed.value > 0 ? `Removed ${formatCount(removed.value, 'image')}.` : 'Every image is on a card.';
    return { isGood: true, words };
  };
  return (
    <>
      {sizes.size > 0 && (
        <div class="stack">
          <p>
            This device stores {formatCount(sizes.size, 'image')} using at most{' '}
            {formatMegabytes([...sizes.values()].reduce((sum, bytes) => sum + bytes, 0))}. Images from deleted cards
            stay until you remove them here. If you then restore such a card, its images will be missing.
          </p>
          <Button onClick={() => void tidy().then(setOutcome)}>Remove unused images</Button>
        </div>
      )}
      <OutcomeNotice outcome={outcome} />
    </>
  );
}
