import { useMemo } from 'preact/hooks';
import { queryOfFilter } from '#services/cards/card-filter.ts';
import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import type { CardsModel } from './cards-model.ts';
import { countForToday } from './decks.ts';

/** Reviews the due and new cards among those that a filter shows. Unlike in cramming, the grades count. */
export function ReviewButton({ model }: { readonly model: CardsModel }) {
  const [list, found, filter] = [model.list.value, model.found.value, model.filter.value];
  const query = queryOfFilter(filter);
  const count = useMemo(() => (list ? countForToday(list, filter, found) : 0), [found]);
  if (count === 0) return null;
  return (
    <Button variant="quiet" href={href(`/review/${query}`)}>
      Review {count}
      <span class="hidden-text"> {count === 1 ? 'card' : 'cards'}</span>
    </Button>
  );
}
