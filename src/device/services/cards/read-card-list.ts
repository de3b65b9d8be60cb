/**
 * Lists all course cards and own cards, with their state. This reads every card's text, so the path from Today to the
 * daily review avoids it.
 */
import { ok, type Result } from '#base/result.ts';
import { cardSideToPlainText } from '#content/own-cards/card-plain-text.ts';
import { fillClozes, parseClozes } from '#content/own-cards/clozes.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { type CardList, getOwnCardWritings, type ListedCard, normaliseCardSearchText } from '#study/cards/card-list.ts';
import type { Collection } from '#study/planner/collection.ts';
import { resolveDeckNames } from '#study/progress/decks/deck-naming.ts';
import {
  buildDeckImports,
  selectImportsWithCards,
  emptyImportsRow,
  isOwnedOrDeletedByLearner,
} from '#study/progress/decks/imports.ts';
import { compareText } from '#study/progress/log/event-order.ts';
import { IMPORT_FIELD, hasWritingContent, getFieldText, type WritingRow } from '#study/progress/writing/writing.ts';
import type { Services } from '#device/services/services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { mapInSlices } from './time-slicing.ts';
import { writingToOwnCards, getCardWording } from '#study/cards/study-card.ts';

/**
 * Reads the full card list. If the own cards haven't changed since an earlier list was read, pass that list's `own` to
 * avoid reading them again.
 */
export async function readCardList(
  services: Pick<Services, 'content' | 'progress' | 'clock'>,
  cachedOwnCards?: CardList['own'],
): Promise<Result<CardList, StorageError>> {
  const [collectionResult, importsRow, writings] = await Promise.all([
    readCollection(services, 'all'),
    services.progress.row('imports', 'all'),
    cachedOwnCards ? ok([]) : services.progress.rows('ownCard'),
  ]);
  if (!collectionResult.ok) return collectionResult;
  if (!importsRow.ok) return importsRow;
  if (!writings.ok) return writings;
  const collection = collectionResult.value;
  const conceptNames = new Map(collection.deck.concepts.map(({ id, name }) => [id, name]));
  const ownCards = cachedOwnCards ?? (await listOwnCards(writings.value, collection, conceptNames));
  const courseCards = collection.deck.cards.map((card) => {
    const wording = getCardWording(card, collection.rows.get(card.id));
    const texts =
      'text' in wording ? [] : [wording.prompt, wording.answer ?? '', wording.note ?? ''].map(markupToPlainText);
    const topics = [card.heading ?? '', conceptNames.get(card.concept) ?? ''];
    const searchText = normaliseCardSearchText([...texts, ...topics].join('\n'));
    return { card, searchText, importLabel: '', isDeleted: false };
  });
  const ownWritings = getOwnCardWritings(ownCards);
  const imports = buildDeckImports(ownWritings, importsRow.value ?? emptyImportsRow);
  const importsWithCards = selectImportsWithCards(imports, ownWritings);
  const deckNames = resolveDeckNames(importsWithCards);
  const importedDecks = importsWithCards.map((deckImport) => ({
    ...deckImport,
    name: deckNames.get(deckImport.id) ?? '',
  }));
  return ok({ cards: [...ownCards, ...courseCards], own: ownCards, imports, importedDecks, collection });
}

/**
 * Lists the cards that these writings generate, newest first, including those that the learner deleted. Cards
 * that were created together keep their order from the file, which is also the order they're introduced in.
 */
export async function listOwnCards(
  writings: readonly WritingRow[],
  { deck, ownCardIds }: Collection,
  conceptNames: ReadonlyMap<string, string>,
): Promise<readonly ListedCard[]> {
  const indexById = new Map(ownCardIds.map((id, index) => [id, index]));
  const toSortableEntries = (writing: WritingRow) => {
    const cards = writingToOwnCards(writing, deck);
    const firstCard = cards[0];
    if (!firstCard || firstCard.text.prompt === '' || !isOwnedOrDeletedByLearner(writing)) return [];
    const { markup, prompt, answer, tags } = firstCard.text;
    const filledPrompt = prompt.includes('{{c') ? fillClozes(parseClozes(prompt)) : prompt;
    const searchText = normaliseCardSearchText(
      [
        cardSideToPlainText(filledPrompt, markup),
        cardSideToPlainText(answer, markup),
        ...tags,
        conceptNames.get(firstCard.concept) ?? '',
      ].join('\n'),
    );
    const sharedFields = {
      searchText,
      importLabel: getFieldText(writing, IMPORT_FIELD),
      isDeleted: !hasWritingContent(writing),
    };
    return cards.map((card) => ({
      entry: { card, ...sharedFields },
      at: writing.createdAt,
      index: indexById.get(card.id) ?? 0,
    }));
  };
  return (await mapInSlices(writings, 500, (slice) => slice.flatMap(toSortableEntries)))
    .toSorted((a, b) => b.at - a.at || a.index - b.index || compareText(a.entry.card.id, b.entry.card.id))
    .map(({ entry }) => entry);
}
