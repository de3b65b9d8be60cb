/** Tells a README, a licence or an article from a deck, although both are headings with text below them. */
import { fractionWhere } from '../source-rows.ts';
import type { MarkdownBlock, RawCard } from './block.ts';
import { isMarkdownQuestion } from './question-lines.ts';

const DOCUMENT_NAME = /(?:^|\/)(?:licen[cs]e|changelog|contributing|code_of_conduct)\.\w+$/i;
/** Some decks are the README of their repository, so that name is only one sign among others. */
const README = /(?:^|\/)readme\.\w+$/i;
const SECTION =
  /^\P{L}*(?:install(?:ation|ing)?|(?:basic )?usage|getting started|quick ?start|prerequisites|requirements|features|contribut(?:e|ing|ions?|ors)|licen[cs]e|acknowledge?ments|credits|contact|changelog|unreleased|privacy policy|overview|table of contents|references|sources|see also|disclaimer)\P{L}*$/iu;
const DECK_WORD = /card|anki|deck|question|quiz/i;

/** Most answers of a deck are far shorter than this, and most sections of an article are longer. */
const LONG_ANSWER_CHARACTERS = 1200;
/** A deck with more cards than this for each sign of a document only has an introduction or a list of sources. */
const CARDS_PER_SIGN = 7;

/** A deck that is a README, or that otherwise asks questions, may have sections about itself. */
export function dropBoilerplateSections(name: string, drafts: readonly RawCard[]): readonly RawCard[] {
  const isAboutDeck = README.test(name) || fractionWhere(drafts, ({ question }) => isMarkdownQuestion(question)) >= 0.5;
  return drafts.filter(({ question }) => {
    const title = question.slice(0, 100);
    return isMarkdownQuestion(title) || !(isAboutDeck ? SECTION.test(title) : /^table of contents$/i.test(title));
  });
}

/** `drafts` are the cards that its headings would give. */
export function isDocument(name: string, blocks: readonly MarkdownBlock[], drafts: readonly RawCard[]): boolean {
  if (fractionWhere(drafts, ({ question }) => isMarkdownQuestion(question)) >= 0.3) return false;
  const level = drafts.reduce((deepest, draft) => Math.max(deepest, draft.blocks[0]?.level ?? 0), 0);
  // A document with nothing but a title is no card.
  if ((drafts.length === 1 && level === 1) || DOCUMENT_NAME.test(name)) return true;
  // An outline whose items do not ask is more likely somebody's notes.
  if (level === 0 && (drafts.length < 2 || drafts.some(({ blocks: [first] }) => first?.marker))) return true;
  const titles = blocks
    .filter((block) => block.level > 0 && block.level <= level)
    .map(({ words }) => words.slice(0, 100));
  const signs = new Set(titles.filter((title) => SECTION.test(title))).size + Number(README.test(name));
  if (drafts.length <= (signs > 1 ? signs * CARDS_PER_SIGN : signs * 3)) return true;
  const isLong = fractionWhere(drafts, ({ answer }) => answer.length > LONG_ANSWER_CHARACTERS) > 0.5;
  return isLong && !DECK_WORD.test(`${name} ${titles[0]}`);
}
