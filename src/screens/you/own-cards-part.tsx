import { href } from '#services/device/navigation-service.ts';
import { LinkRow } from '#ui/controls/link-row.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import { Part } from '#features/page/you-page.tsx';
import { RetiredCards } from './retired-cards.tsx';
import type { YouModel } from './you-model.ts';

/** Leads to the cards that the learner has written, edited or taken out of the reviews. */
export function OwnCardsPart({ model }: { readonly model: YouModel }) {
  const counts = model.state.value?.cardCounts;
  return (
    <Part title="Your cards">
      <Sheet tone="list">
        <LinkRow href={href('/cards/?from=mine')} end={counts?.own}>
          Your own cards
        </LinkRow>
        <LinkRow href={href('/cards/?show=edited')} end={counts?.edited}>
          Edited cards
        </LinkRow>
        <LinkRow href={href('/cards/?show=away')} end={counts?.putAway}>
          Cards put away
        </LinkRow>
      </Sheet>
      <RetiredCards cards={model.state.value?.retired ?? []} />
    </Part>
  );
}
