/** Makes the learner's notes, decks and cards searchable. */
import { cardSideToPlainText } from '#content/own-cards/card-plain-text.ts';
import { fillClozes, parseClozes } from '#content/own-cards/clozes.ts';
import { serialiseCardFilter } from '#device/services/cards/card-filter-url.ts';
import type { CardList, ImportedDeck, ListedCard } from '#study/cards/card-list.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { listCardDeckNames, importDeckId } from '#study/cards/decks.ts';
import { findRetiredWordings, type RetiredWording } from '#study/cards/retired-cards.ts';
import { getCardWording } from '#study/cards/study-card.ts';
import { normaliseForSearch } from '#study/text-search/find-words.ts';
import type { SearchDocument } from '#study/text-search/search-documents.ts';
import { hasWord } from '#study/text-search/has-word.ts';
import type { OwnTextSearch, WeightedTerm } from '#study/text-search/rank.ts';
import { formatPromptLine } from '#view/features/cards/card-line.tsx';
import { getNoteTextPath, type LearnerNote } from '#view/features/notes/note.ts';
import { useProgress } from '#view/features/page/use-progress.ts';

/** The learner can see any further matching cards in the card list. */
const MAX_CARD_RESULTS = 5;
/** A term's forms are the stems that count as a match for it. Only this many are tried, highest weight first. */
const MAX_FORMS_PER_TERM = 3;

/** Returns `undefined` while the cards are loading, and `null` if they can't be read. */
export function useCardList(): CardList | null | undefined {
  const { value: list, isLoaded } = useProgress(readCardList);
  return isLoaded ? (list ?? null) : undefined;
}

/**
 * Builds the search over the learner's own text. `findCandidates` only preselects among the cards, and returns every
 * note, deck and retired card for the caller to rank.
 */
export function buildUserTextIndex(notes: readonly LearnerNote[], list: CardList | null | undefined): OwnTextSearch {
  const noteDocuments = notes.map(noteToDocument);
  const deckDocuments = list?.importedDecks.map(deckToDocument) ?? [];
  const learnerCards = list?.cards.filter((listedCard) => isWrittenByLearner(listedCard, list)) ?? [];
  // The learner's own wordings of course cards that an update has since removed.
  const retiredWordings = list ? findRetiredWordings(list.collection) : [];
  const retiredDocuments = retiredWordings.map(retiredCardToDocument);
  const normalisedTexts = [
    ...notes.map(({ title, text, quote }) => normaliseForSearch([title, text, quote].join(' '))),
    ...deckDocuments.map(({ title }) => normaliseForSearch(title)),
    ...learnerCards.map(({ searchText }) => searchText),
    ...retiredWordings.map(({ prompt, answer }) => normaliseForSearch(`${prompt} ${answer}`)),
  ];
  return {
    hasWord: (word) => normalisedTexts.some((text) => hasWord(text, word)),
    findCandidates: (terms) => [
      ...noteDocuments,
      ...deckDocuments,
      ...retiredDocuments,
      ...(list ? findBestMatchingCards({ ...list, cards: learnerCards }, terms) : []),
    ],
  };
}

/**
 * Whether the learner has written the card (only their own cards have `text`) or reworded it, and hasn't deleted it.
 */
const isWrittenByLearner = ({ card, isDeleted }: ListedCard, { collection }: CardList): boolean =>
  !isDeleted && ('text' in card || Boolean(collection.rows.get(card.id)?.reworded));

const noteToDocument = (note: LearnerNote): SearchDocument => ({
  kind: 'note',
  title: note.title,
  path: getNoteTextPath(note),
  about: '',
  words: '',
  passages: [note.text, note.quote].filter(Boolean).map((passageText) => ({ text: passageText })),
});

const deckToDocument = (deck: ImportedDeck): SearchDocument => ({
  kind: 'ownDeck',
  title: deck.name,
  path: `/cards/${serialiseCardFilter({ deck: importDeckId(deck) })}`,
  about: '',
  words: '',
  passages: [],
});

const retiredCardToDocument = ({ path, prompt, answer }: RetiredWording): SearchDocument => ({
  kind: 'ownCard',
  title: prompt,
  path,
  about: 'Retired',
  words: '',
  passages: [{ text: answer }],
});

/**
 * Returns the few cards with the highest total rarity of matching terms. It only matches substrings, which is fast
 * enough for 20,000 cards.
 */
function findBestMatchingCards(list: CardList, terms: readonly WeightedTerm[]): readonly SearchDocument[] {
  const { cards, collection } = list;
  const searchTerms = terms.map(({ forms, rarity }) => {
    const topForms = [...forms].sort(([, a], [, b]) => b - a).slice(0, MAX_FORMS_PER_TERM);
    // Drop a final "i", because the stem of "retry" is "retri", which isn't a substring of the word.
    return { rarity, parts: topForms.map(([form]) => form.replace(/(..)i$/, '$1')) };
  });
  const scoreCard = ({ searchText }: ListedCard): number =>
    searchTerms.reduce(
      (total, { rarity, parts: substrings }) =>
        total + (substrings.some((substring) => searchText.includes(substring)) ? rarity : 0),
      0,
    );
  return cards
    .map((listedCard) => ({ card: listedCard.card, score: scoreCard(listedCard) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_CARD_RESULTS)
    .map(({ card }) => {
      const row = collection.rows.get(card.id);
      const wording = getCardWording(card, row);
      // The result's passage is the card's back. An own card with no answer is a cloze card, so fill in its blanks.
      const backTexts =
        'text' in wording
          ? [
              cardSideToPlainText(
                wording.text.answer || fillClozes(parseClozes(wording.text.prompt)),
                wording.text.markup,
              ),
              ...wording.text.tags,
            ]
          : [wording.answer];
      return {
        kind: 'ownCard',
        title: formatPromptLine(card, row),
        path: `/cards/?card=${encodeURIComponent(card.id)}`,
        about: listCardDeckNames(card, list).join(' · '),
        words: '',
        passages: [{ text: backTexts.join(' · ') }],
      };
    });
}
