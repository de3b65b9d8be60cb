import { formatCount } from '#base/plural.ts';
import { serialiseCardFilter } from '#device/services/cards/card-filter.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import type { CardsModel } from './cards-model.ts';
import {
  filterCrammableCards,
  handOverSelectedCards,
  shouldStartWithCore,
  SELECTED_CARDS_QUERY,
} from './cram-round.ts';

/** Crams the ticked cards while the learner is selecting, and otherwise those that the filter shows. */
export function CramButton({ model }: { readonly model: CardsModel }) {
  const { navigation } = useServices();
  const list = model.list.value;
  const filter = model.filter.value;
  const chosen = model.chosen.value;
  const isSelecting = model.ticked.value !== null;
  const cards = list ? filterCrammableCards(chosen, list.collection, isSelecting || filter.show === 'away') : [];
  if (isSelecting) {
    const handOver = () =>
      handOverSelectedCards(
        navigation,
        chosen.map(({ card }) => card.id),
      );
    return cards.length === 0 ? (
      <Button isDisabled>Cram</Button>
    ) : (
      <Button href={href(`/cards/cram/${SELECTED_CARDS_QUERY}`)} onClick={handOver}>
        Cram {formatCount(cards.length, 'card')}
      </Button>
    );
  }
  if (cards.length === 0) return null;
  const asked = shouldStartWithCore(filter) ? cards.filter(({ card }) => !('isDeeper' in card)) : cards;
  return (
    <Button variant="quiet" href={href(`/cards/cram/${serialiseCardFilter(filter)}`)}>
      {/* A phone has no room for another number in this row. */}
      Cram
      <span class="hidden-text"> {formatCount(asked.length, 'card')}</span>
    </Button>
  );
}
