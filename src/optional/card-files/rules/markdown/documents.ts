/** Distinguishes a README, licence or article from a deck. Both consist of headings with text below them. */
import { fractionWhere } from '#optional/card-files/rules/table/source-rows.ts';
import type { MarkdownBlock, RawCard } from './block.ts';
import { isMarkdownQuestion } from './question-lines.ts';

const DOCUMENT_NAME_PATTERN = /(?:^|\/)(?:licen[cs]e|changelog|contributing|code_of_conduct)\.\w+$/i;
/** Some decks are their repository's README, so this file name is only one clue among several. */
const README_PATTERN = /(?:^|\/)readme\.\w+$/i;
const BOILERPLATE_TITLE_PATTERN =
  /^\P{L}*(?:install(?:ation|ing)?|(?:basic )?usage|getting started|quick ?start|prerequisites|requirements|features|contribut(?:e|ing|ions?|ors)|licen[cs]e|acknowledge?ments|credits|contact|changelog|unreleased|privacy policy|overview|table of contents|references|sources|see also|disclaimer)\P{L}*$/iu;
const DECK_KEYWORD_PATTERN = /card|anki|deck|question|quiz/i;

/** Most answers in a deck are far shorter than this, and most sections of an article are longer. */
const LONG_ANSWER_CHARACTERS = 1200;
/**
 * A clue that a file is a document is either a boilerplate heading or the name README. A file with more cards than this
 * per clue may be a deck that just has an introduction or a list of sources. With only one clue, the limit is 3.
 */
const CARDS_PER_DOCUMENT_CLUE = 7;

/**
 * Drops sections such as "Licence" from a deck that's a README or whose headings are mostly questions. Any other deck
 * only loses its table of contents.
 */
export function dropBoilerplateSections(fileName: string, rawCards: readonly RawCard[]): readonly RawCard[] {
  const shouldDropAllBoilerplate =
    README_PATTERN.test(fileName) || fractionWhere(rawCards, ({ question }) => isMarkdownQuestion(question)) >= 0.5;
  return rawCards.filter(({ question }) => {
    const title = question.slice(0, 100);
    return (
      isMarkdownQuestion(title) ||
      !(shouldDropAllBoilerplate ? BOILERPLATE_TITLE_PATTERN.test(title) : /^table of contents$/i.test(title))
    );
  });
}

/**
 * Whether the file is prose and not a deck. `rawCards` are the cards that its headings (or question lines) would
 * produce.
 */
export function isDocument(fileName: string, blocks: readonly MarkdownBlock[], rawCards: readonly RawCard[]): boolean {
  if (fractionWhere(rawCards, ({ question }) => isMarkdownQuestion(question)) >= 0.3) return false;
  // The deepest heading level that starts a card, or 0 if the questions aren't headings.
  const cardLevel = rawCards.reduce((deepest, rawCard) => Math.max(deepest, rawCard.blocks[0]?.level ?? 0), 0);
  // A file whose only heading is its title isn't a one-card deck.
  if ((rawCards.length === 1 && cardLevel === 1) || DOCUMENT_NAME_PATTERN.test(fileName)) return true;
  // A lone question line, or an outline whose items aren't questions, is more likely to be someone's notes.
  if (cardLevel === 0 && (rawCards.length < 2 || rawCards.some(({ blocks: [firstBlock] }) => firstBlock?.marker))) {
    return true;
  }
  const titles = blocks
    .filter((block) => block.level > 0 && block.level <= cardLevel)
    .map(({ words }) => words.slice(0, 100));
  const clueCount =
    new Set(titles.filter((title) => BOILERPLATE_TITLE_PATTERN.test(title))).size +
    Number(README_PATTERN.test(fileName));
  if (rawCards.length <= (clueCount > 1 ? clueCount * CARDS_PER_DOCUMENT_CLUE : clueCount * 3)) return true;
  const hasLongAnswers = fractionWhere(rawCards, ({ answer }) => answer.length > LONG_ANSWER_CHARACTERS) > 0.5;
  return hasLongAnswers && !DECK_KEYWORD_PATTERN.test(`${fileName} ${titles[0]}`);
}
