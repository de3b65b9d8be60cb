/** Every card of the course and of the learner, with where it stands. This reads all texts, so the daily path avoids it. */
import { ok, type Result } from '#base/result.ts';
import { cardSideToPlainText } from '#content/own-cards/card-plain-text.ts';
import { fillClozes, parseClozes } from '#content/own-cards/clozes.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Collection } from '#study/planner/collection.ts';
import { resolveDeckNames } from '#study/progress/decks/deck-naming.ts';
import {
  type DeckImport,
  buildDeckImports,
  selectImportsWithCards,
  emptyImportsRow,
} from '#study/progress/decks/imports.ts';
import { compareText } from '#study/progress/log/event-order.ts';
import { IMPORT_FIELD, hasWritingContent, getFieldText, type WritingRow } from '#study/progress/writing/writing.ts';
import type { Services } from '#device/services/services.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { mapInSlices } from './time-slicing.ts';
import { writingToOwnCards, type StudyCard, getCardWording } from './study-card.ts';

export interface ListedCard {
  readonly card: StudyCard;
  /** Everything that a search looks through, in the form of `searchable`. */
  readonly words: string;
  /** Names the import that brought the card. Empty for all other cards. */
  readonly fromImport: string;
  /** A deleted card is only listed so that it can be restored. */
  readonly isDeleted: boolean;
}

export interface ImportedDeck extends DeckImport {
  /** As shown, so no other imported deck has it. */
  readonly name: string;
}

export interface CardList {
  /** The learner's own cards, the newest first, and then those of the course in the order in which they are taught. */
  readonly cards: readonly ListedCard[];
  readonly own: readonly ListedCard[];
  readonly imports: readonly DeckImport[];
  /** The imports that still have cards. */
  readonly importedDecks: readonly ImportedDeck[];
  readonly collection: Collection;
}

/** If the own cards have not changed since an earlier list, pass its `own`, so that their texts are not read again. */
export async function readCardList(
  services: Pick<Services, 'content' | 'progress' | 'clock'>,
  knownOwn?: CardList['own'],
): Promise<Result<CardList, StorageError>> {
  const [read, importsRow, writings] = await Promise.all([
    readCollection(services, 'all'),
    services.progress.row('imports', 'all'),
    knownOwn ? ok([]) : services.progress.rows('ownCard'),
  ]);
  if (!read.ok) return read;
  if (!importsRow.ok) return importsRow;
  if (!writings.ok) return writings;
  const collection = read.value;
  const names = new Map(collection.deck.concepts.map(({ id, name }) => [id, name]));
  const own = knownOwn ?? (await listOwnCards(writings.value, collection, names));
  const ofCourse = collection.deck.cards.map((card) => {
    const shown = getCardWording(card, collection.rows.get(card.id));
    const texts = 'text' in shown ? [] : [shown.prompt, shown.answer ?? '', shown.note ?? ''].map(markupToPlainText);
    const words = normaliseCardSearchText([...texts, names.get(card.concept) ?? ''].join('\n'));
    return { card, words, fromImport: '', isDeleted: false };
  });
  const ownWritings = getOwnCardWritings(own);
  const imports = buildDeckImports(ownWritings, importsRow.value ?? emptyImportsRow);
  const withCards = selectImportsWithCards(imports, ownWritings);
  const deckNames = resolveDeckNames(withCards);
  const importedDecks = withCards.map((each) => ({ ...each, name: deckNames.get(each.id) ?? '' }));
  return ok({ cards: [...own, ...ofCourse], own, imports, importedDecks, collection });
}

/** The texts of the own cards among these, each once. */
export const getOwnCardWritings = (listed: readonly ListedCard[]): readonly WritingRow[] => [
  ...new Set(listed.flatMap(({ card }) => ('writing' in card ? card.writing : []))),
];

/** Cards that were made together keep the order of their file, which is the order in which they are introduced. */
export async function listOwnCards(
  writings: readonly WritingRow[],
  { deck, ownCards }: Collection,
  conceptNames: ReadonlyMap<string, string>,
): Promise<readonly ListedCard[]> {
  const indexes = new Map(ownCards.map((id, index) => [id, index]));
  const entriesOf = (writing: WritingRow) => {
    const cards = writingToOwnCards(writing, deck);
    const first = cards[0];
    if (!first || first.text.prompt === '') return [];
    const { markup, prompt, answer, tags } = first.text;
    const asked = prompt.includes('{{c') ? fillClozes(parseClozes(prompt)) : prompt;
    const words = normaliseCardSearchText(
      [
        cardSideToPlainText(asked, markup),
        cardSideToPlainText(answer, markup),
        ...tags,
        conceptNames.get(first.concept) ?? '',
      ].join('\n'),
    );
    const common = { words, fromImport: getFieldText(writing, IMPORT_FIELD), isDeleted: !hasWritingContent(writing) };
    return cards.map((card) => ({
      entry: { card, ...common },
      at: writing.createdAt,
      index: indexes.get(card.id) ?? 0,
    }));
  };
  return (await mapInSlices(writings, 500, (slice) => slice.flatMap(entriesOf)))
    .toSorted(
      (one, other) =>
        other.at - one.at || one.index - other.index || compareText(one.entry.card.id, other.entry.card.id),
    )
    .map(({ entry }) => entry);
}

/** In lower case and without accents or vowel signs, as in the main search, so that "cafe" finds "Café". */
export const normaliseCardSearchText = (text: string): string =>
  text.toLowerCase().normalize('NFD').replaceAll(/\p{M}/gu, '');
