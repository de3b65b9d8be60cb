import { href } from '#services/device/navigation-service.ts';
import type { TodaysQueue } from '#services/study/todays-queue.ts';
import { Button } from '#ui/controls/button.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import { counted } from '#features/words/counted.ts';

/** What today's review holds, in cards and minutes. It only stands out while there are cards to review. */
export function ReviewOffer({ queue }: { readonly queue: TodaysQueue | null }) {
  const isDue = queue !== null && queue.entries.length > 0;
  const { words, action, path = '/review/' } = offerFor(queue);
  return (
    <Sheet as="section">
      <h2>Review</h2>
      <p class="quiet">{words}</p>
      <Button variant={isDue ? 'go' : 'plain'} href={href(path)}>
        {action}
      </Button>
    </Sheet>
  );
}

function offerFor(queue: TodaysQueue | null) {
  if (queue === null) return { words: 'The cards that are due today.', action: 'Review' };
  if (queue.entries.length > 0)
    return { words: `${counted(queue.entries.length, 'card')} · ${queue.minutes} min`, action: 'Review' };
  if (queue.rows.size > 0)
    return { words: 'Nothing is due, but you can cram any cards.', action: 'Choose cards to cram', path: '/cards/' };
  return { words: 'Nothing is due. Reading adds new cards.', action: 'Choose a section', path: '/learn/' };
}
