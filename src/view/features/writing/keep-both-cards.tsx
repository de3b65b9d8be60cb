import type { ComponentChildren } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { StorageError } from '#device/storage/progress-store.ts';
import { useServices } from '#device/services/services.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';

interface KeepBothCardsProps {
  /** The keys of fused card texts. */
  readonly keys: readonly string[];
  /** Called before the button disappears, so that the parent can move the focus. */
  readonly onStart: () => void;
}

/** Offers to separate cards that two decks were imported into. */
export function KeepBothCards({ keys, onStart }: KeepBothCardsProps): ComponentChildren {
  const services = useServices();
  const [error, setError] = useState<StorageError | null>(null);
  const queue = useMemo(() => createWriteQueue(services, setError), [services]);
  const separate = (): void => {
    onStart();
    void queue.add(async () => {
      const { separateFusedCards } = await import('#device/services/cards/separate-fused-cards.ts');
      const result = await separateFusedCards(services, keys);
      if (result.ok) announce('Kept both versions, as separate cards.');
      return result;
    });
  };
  return (
    <div class="stack">
      <p>
        {keys.length === 1 ? 'This card was' : `${keys.length.toLocaleString('en-GB')} cards were`} imported on two
        devices with different text. If you keep both versions, one keeps the schedule, and the other becomes a new card
        in its own deck.
      </p>
      <Button onClick={separate}>{keys.length === 1 ? 'Keep both' : 'Keep both for all of them'}</Button>
      <StorageNotice error={error} onRetry={() => void queue.flush()} />
    </div>
  );
}
