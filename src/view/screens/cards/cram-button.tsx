import { formatCount } from '#base/plural.ts';
import { serialiseCardFilter } from '#device/services/cards/card-filter-url.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import type { CardsModel } from './cards-model.ts';
import {
  filterCrammableCards,
  handOverSelectedCards,
  shouldStartWithCore,
  SELECTED_CARDS_QUERY,
} from './cram-round.ts';

/**
 * Links to a cram round of the selected cards or, if the learner isn't selecting, of the cards that match the filter.
 */
export function CramButton({ model }: { readonly model: CardsModel }) {
  const { navigation } = useServices();
  const list = model.list.value;
  const filter = model.filter.value;
  const targetCards = model.targetCards.value;
  const isSelecting = model.selectedIds.value !== null;
  // Suspended cards only count if they're selected, or if the list is showing suspended cards ('away').
  const crammableCards = list
    ? filterCrammableCards(targetCards, list.collection, isSelecting || filter.show === 'away')
    : [];
  if (isSelecting) {
    const handOverSelection = () =>
      handOverSelectedCards(
        navigation,
        targetCards.map(({ card }) => card.id),
        list?.cards ?? [],
      );
    return crammableCards.length === 0 ? (
      <Button isDisabled>Cram</Button>
    ) : (
      <Button href={href(`/cards/cram/${SELECTED_CARDS_QUERY}`)} onClick={handOverSelection}>
        Cram {formatCount(crammableCards.length, 'card')}
      </Button>
    );
  }
  if (crammableCards.length === 0) return null;
  // The count leaves out optional cards (`isDeeper`) if the round will start without them.
  const initialCards = shouldStartWithCore(filter)
    ? crammableCards.filter(({ card }) => !('isDeeper' in card))
    : crammableCards;
  return (
    <Button variant="quiet" href={href(`/cards/cram/${serialiseCardFilter(filter)}`)}>
      {/* This row is too narrow on a phone for another number, so only screen readers get the count. */}
      Cram
      <span class="hidden-text"> {formatCount(initialCards.length, 'card')}</span>
    </Button>
  );
}
