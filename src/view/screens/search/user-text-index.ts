/** The learner's notes, decks and cards as things that the search can find. */
import { useEffect, useState } from 'preact/hooks';
import { cardSideToPlainText } from '#content/own-cards/card-plain-text.ts';
import { fillClozes, parseClozes } from '#content/own-cards/clozes.ts';
import { serialiseCardFilter } from '#device/services/cards/card-filter.ts';
import { type CardList, type ImportedDeck, type ListedCard, readCardList } from '#device/services/cards/card-list.ts';
import { listCardDeckNames, importDeckId } from '#device/services/cards/decks.ts';
import { findRetiredWordings, type RetiredWording } from '#device/services/cards/retired-cards.ts';
import { getCardWording } from '#device/services/cards/study-card.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { useServices } from '#device/services/services.ts';
import { normaliseForSearch } from '#study/text-search/find-words.ts';
import type { SearchDocument } from '#study/text-search/search-documents.ts';
import { hasWord } from '#study/text-search/has-word.ts';
import type { OwnTextSearch, WeightedTerm } from '#study/text-search/rank.ts';
import { formatPromptLine } from '#view/features/cards/card-line.tsx';
import type { LearnerNote } from '#view/features/notes/note.ts';

/** The list of cards shows the others. */
const MOST_CARDS = 5;
const MOST_FORMS = 3;

/** `undefined` while the cards are being read, and `null` if they cannot be. */
export function useCardList(): CardList | null | undefined {
  const services = useServices();
  const [list, setList] = useState<CardList | null>();
  useEffect(() => {
    void readCardList(services)
      .catch(nullIfUnavailable)
      .then((read) => setList(read?.ok ? read.value : null));
  }, []);
  return list;
}

export function buildUserTextIndex(notes: readonly LearnerNote[], list: CardList | null | undefined): OwnTextSearch {
  const findableNotes = notes.map(findableNote);
  const decks = list?.importedDecks.map(findableDeck) ?? [];
  const cards = list?.cards.filter((listed) => isOwn(listed, list)) ?? [];
  const retired = list ? findRetiredWordings(list.collection) : [];
  const findableRetired = retired.map(toFindableRetiredCard);
  const texts = [
    ...notes.map(({ title, text, quote }) => normaliseForSearch([title, text, quote].join(' '))),
    ...decks.map(({ title }) => normaliseForSearch(title)),
    ...cards.map(({ words }) => words),
    ...retired.map(({ prompt, answer }) => normaliseForSearch(`${prompt} ${answer}`)),
  ];
  return {
    hasWord: (word) => texts.some((text) => hasWord(text, word)),
    findCandidates: (terms) => [
      ...findableNotes,
      ...decks,
      ...findableRetired,
      ...(list ? closestCards({ ...list, cards }, terms) : []),
    ],
  };
}

/** Whether the learner has written or edited the card. */
const isOwn = ({ card, isDeleted }: ListedCard, { collection }: CardList): boolean =>
  !isDeleted && ('text' in card || Boolean(collection.rows.get(card.id)?.reworded));

const findableNote = ({ title, path, text, quote }: LearnerNote): SearchDocument => ({
  kind: 'note',
  title,
  path,
  about: '',
  words: '',
  passages: [text, quote].filter(Boolean).map((one) => ({ text: one })),
});

const findableDeck = (deck: ImportedDeck): SearchDocument => ({
  kind: 'ownDeck',
  title: deck.name,
  path: `/cards/${serialiseCardFilter({ deck: importDeckId(deck) })}`,
  about: '',
  words: '',
  passages: [],
});

const toFindableRetiredCard = ({ path, prompt, answer }: RetiredWording): SearchDocument => ({
  kind: 'ownCard',
  title: prompt,
  path,
  about: 'Retired',
  words: '',
  passages: [{ text: answer }],
});

/** The cards that have the most of the terms. This only looks for substrings, which is fast enough for 20,000. */
function closestCards(list: CardList, terms: readonly WeightedTerm[]): readonly SearchDocument[] {
  const { cards, collection } = list;
  const wanted = terms.map(({ forms, rarity }) => {
    const likeliest = [...forms].sort(([, one], [, other]) => other - one).slice(0, MOST_FORMS);
    // The stem of "retry" is "retri", which is no substring of it.
    return { rarity, parts: likeliest.map(([form]) => form.replace(/(..)i$/, '$1')) };
  });
  const fit = ({ words }: ListedCard): number =>
    wanted.reduce((total, { rarity, parts }) => total + (parts.some((part) => words.includes(part)) ? rarity : 0), 0);
  return cards
    .map((listed) => ({ card: listed.card, score: fit(listed) }))
    .filter(({ score }) => score > 0)
    .sort((one, other) => other.score - one.score)
    .slice(0, MOST_CARDS)
    .map(({ card }) => {
      const row = collection.rows.get(card.id);
      const shown = getCardWording(card, row);
      const back =
        'text' in shown
          ? [
              cardSideToPlainText(shown.text.answer || fillClozes(parseClozes(shown.text.prompt)), shown.text.markup),
              ...shown.text.tags,
            ]
          : [shown.answer];
      return {
        kind: 'ownCard',
        title: formatPromptLine(card, row),
        path: `/cards/?card=${encodeURIComponent(card.id)}`,
        about: listCardDeckNames(card, list).join(' · '),
        words: '',
        passages: [{ text: back.join(' · ') }],
      };
    });
}
