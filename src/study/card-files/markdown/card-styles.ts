/** The styles in which people write cards in Markdown, and our guess which of them a file has. */
import { listPromptVariants } from '#content/own-cards/own-card.ts';
import { containsCloze } from '../source-rows.ts';
import type { MarkdownBlock, RawCard } from './block.ts';
import { isDocument, dropBoilerplateSections } from './documents.ts';
import { findCollapsibleCards } from './collapsible-cards.ts';
import { findHeadingCards, findLineCards } from './heading-cards.ts';
import { findLabelledCards } from './labelled-cards.ts';
import { hasObsidianAnkiNotes, findObsidianAnkiCards } from './obsidian-anki-cards.ts';
import { isObsidianDivider, hasDeckTag, findObsidianCards, splitIntoPassages } from './obsidian-cards.ts';
import type { MarkdownFile } from './markdown-file.ts';
import { isWordList, findWordListCards } from './word-list-cards.ts';
import { findParagraphCards } from './paragraph-cards.ts';
import { isMarkdownQuestion } from './question-lines.ts';
import { findSlideCards } from './slide-cards.ts';
import { hasTableOfCards, findTableCards } from './table-cards.ts';
import { findTaggedCards } from './tagged-cards.ts';

export const markdownStyles = [
  'headings',
  'lines',
  'labels',
  'obsidian',
  'tagged',
  'tables',
  'folds',
  'pairs',
  'slides',
  'paragraphs',
] as const;
export type MarkdownStyle = (typeof markdownStyles)[number];

export type RawCardsByStyle = Readonly<Record<MarkdownStyle, readonly RawCard[]>>;

export const cardFindersByStyle: Readonly<
  Record<MarkdownStyle, (blocks: readonly MarkdownBlock[], name: string) => readonly RawCard[]>
> = {
  headings: (blocks, name) => dropBoilerplateSections(name, findHeadingCards(blocks)),
  lines: findLineCards,
  labels: (blocks) => (hasObsidianAnkiNotes(blocks) ? findObsidianAnkiCards(blocks) : findLabelledCards(blocks)),
  obsidian: findObsidianCards,
  tagged: findTaggedCards,
  tables: findTableCards,
  folds: findCollapsibleCards,
  pairs: findWordListCards,
  slides: findSlideCards,
  paragraphs: findParagraphCards,
};

const isAnswered = ({ question, answer }: RawCard): boolean => answer !== '' || containsCloze(question);
const answered = (drafts: readonly RawCard[]): number => drafts.filter(isAnswered).length;

function cardsIn({ question, isReversed }: RawCard): number {
  if (containsCloze(question)) return listPromptVariants(question).length;
  return isReversed ? 2 : 1;
}

/** How many cards these drafts give, which takes far less time than making them. */
export const countResultingCards = (drafts: readonly RawCard[]): number =>
  drafts.filter((draft) => draft.question !== '' && isAnswered(draft)).reduce((sum, draft) => sum + cardsIn(draft), 0);

export const getFrontMatterTags = (frontMatter: string): string =>
  /^tags? ?[:=](.*(?:\n *- .*)*)/im.exec(frontMatter)?.[1]?.slice(0, 1000) ?? '';

/** Whether `==` and `[[` are marks in this file, because it shows other signs of Obsidian or Logseq. */
export function isFromVault({ blocks, comments, frontMatter }: MarkdownFile, style: MarkdownStyle | null): boolean {
  if (style === 'obsidian' || style === 'tagged' || hasObsidianAnkiNotes(blocks)) return true;
  if (/^(?:aliases|cssclass(?:es)?|sr-due|cards-deck):/m.test(frontMatter)) return true;
  if (/\bflashcards?\b/i.test(getFrontMatterTags(frontMatter))) return true;
  if ([...comments.values()].flat().some((comment) => /^(?:SR:|ID: ?\d)/.test(comment))) return true;
  return blocks.some((block) => hasDeckTag(block) || VAULT_SIGN.test(block.maskedText));
}

/** An embedded file, a callout in lower case (GitHub's are in capitals), or a line for the plug-in Obsidian to Anki. */
const VAULT_SIGN = /!\[\[[^[\]]+\.\w{3,4}(?:\|[^[\]]*)?\]\]|^\[![a-z]+\]|^TARGET DECK\b/;

/** Returns `null` if no style fits, because half a sentence makes a worse card than none. */
export function guessMarkdownStyle(name: string, file: MarkdownFile, drafts: RawCardsByStyle): MarkdownStyle | null {
  const { blocks } = file;
  const marked = markedStyle(file, drafts);
  if (marked) return marked;
  if (isWordList(blocks, drafts.pairs)) return 'pairs';
  const style = linesAreQuestions(drafts) ? 'lines' : 'headings';
  const asked = drafts[style];
  if (drafts.folds.length > answered(asked) / 2) return 'folds';
  if (askingIn(asked) === 0 && drafts.tables.length >= answered(asked) && hasTableOfCards(blocks)) return 'tables';
  const sections = style === 'lines' ? asked : findHeadingCards(blocks);
  return answered(asked) === 0 || isDocument(name, blocks, sections) ? null : style;
}

/** Answers have lists and bold lines too, so these only win if more of them ask, or if the file has no more than a title. */
function linesAreQuestions({ headings, lines }: RawCardsByStyle): boolean {
  if (askingIn(headings) > 0) return headings.length === 1 && askingIn(lines) > 2;
  return askingIn(lines) > headings.length || (headings.length <= 1 && answered(lines) > 2);
}

/** How many of these cards ask, or 0 if they are less than half. */
function askingIn(drafts: readonly RawCard[]): number {
  const asking = answered(drafts.filter(({ question }) => isMarkdownQuestion(question)));
  return asking >= answered(drafts) / 2 ? asking : 0;
}

/** The best of the styles whose signs have no other use than to mark a card, if it finds enough cards. */
function markedStyle({ blocks, frontMatter }: MarkdownFile, drafts: RawCardsByStyle): MarkdownStyle | undefined {
  const { labels } = drafts;
  const headings = linesAreQuestions(drafts) && askingIn(drafts.lines) > 0 ? drafts.lines : drafts.headings;
  const isDeclared =
    /\bflashcards?\b/i.test(getFrontMatterTags(frontMatter)) ||
    blocks.some((block) => isObsidianDivider(block) || hasDeckTag(block));
  const styles: readonly MarkdownStyle[] = [
    ...(answered(labels) >= labels.length / 2 ? (['labels'] as const) : []),
    'slides',
    'tagged',
    ...(isDeclared || isMostlyObsidian(blocks, drafts) ? (['obsidian'] as const) : []),
  ];
  const [best = 'slides'] = styles.toSorted((one, other) => answered(drafts[other]) - answered(drafts[one]));
  return answered(drafts[best]) > (isDeclared ? 0 : answered(headings) / 4) ? best : undefined;
}

/** Prose has colons and highlights too, so without the plug-in's tag or question marks, most of a file must be cards. */
function isMostlyObsidian(blocks: readonly MarkdownBlock[], drafts: RawCardsByStyle): boolean {
  const { obsidian, headings } = drafts;
  const marked = answered(obsidian.filter((draft) => !isProse(draft)));
  return (
    marked >= splitIntoPassages(blocks).length / 2 &&
    marked > 3 * askingIn(headings) &&
    marked > askingIn(drafts.lines) &&
    (answered(headings) < 2 || marked > answered(headings) || obsidian.some(({ question }) => question.endsWith('?')))
  );
}

/** In "Use std::move to cast.", the colons join a name. */
const isProse = ({ blocks: [block], answer }: RawCard): boolean =>
  /(?:^|\s)[a-z_]+::[a-z_]/.test(block?.maskedText ?? '') && /\s/.test(answer) && answer.endsWith('.');
