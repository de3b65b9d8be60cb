import { useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { removeUnusedImages } from '#device/services/images/unused-images.ts';
import { useServices } from '#device/services/services.ts';
import { describeBackupError, formatMegabytes } from '#view/features/backup/backup-messages.ts';
import { type CommandOutcome, OutcomeNotice } from '#view/features/backup/outcome-notice.tsx';
import { useProgress } from '#view/features/page/use-progress.ts';
import { useLastSync } from './use-last-sync.ts';
import { Button } from '#view/ui/controls/button.tsx';

interface StoredImagesPanelProps {
  /** True during a restore, its undo, or a deletion. These change the images separately from the log. */
  readonly isBusy: boolean;
}

/** Shows how much space the images use, and lets the learner remove those that are no longer on any card. */
export function StoredImagesPanel({ isBusy }: StoredImagesPanelProps) {
  const { images, progress } = useServices();
  const lastSync = useLastSync();
  const [outcome, setOutcome] = useState<CommandOutcome | null>(null);
  const { value: sizes = new Map<string, number>() } = useProgress(images.sizes, {
    rereadOn: [outcome, isBusy, lastSync],
  });
  const removeUnused = async (): Promise<CommandOutcome> => {
    const result = await removeUnusedImages({ images, progress }, [...sizes.keys()]);
    if (!result.ok) return { isSuccess: false, message: describeBackupError(result.error) };
    const message = result.value > 0 ? `Removed ${formatCount(result.value, 'image')}.` : 'Every image is on a card.';
    return { isSuccess: true, message };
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
          <Button onClick={() => void removeUnused().then(setOutcome)}>Remove unused images</Button>
        </div>
      )}
      <OutcomeNotice outcome={outcome} />
    </>
  );
}
