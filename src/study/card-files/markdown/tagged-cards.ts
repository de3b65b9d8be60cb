/** Finds the questions that have the tag `#card`, as in Logseq's outlines and in Obsidian's plug-in Flashcards. */
import { type MarkdownBlock, type RawCard, hasBlankLineAbove, splitBlocksAt, takeBlocksUntil } from './block.ts';
import { outlineToMarkdown, blocksToMarkdown } from './side-text.ts';

const CARD_TAG = /(?:^|\s|(?<end>[?？.!:)}]))(?:#card(?<reverse>[-/]reverse)?|#?\[\[card\]\])(?=\s|$)/;

/** Logseq's gaps have no numbers, and one card hides them all. A hint follows two backslashes. */
const GAP = /\{\{cloze ((?:(?!\{\{cloze )[^]){1,2000}?)\}\}/g;

/** Logseq and Dataview write what they know about a note like one of Obsidian's cards. */
export const isPropertyLine = ({ maskedText }: MarkdownBlock): boolean =>
  /^(?:card-[a-z-]+|logseq\.[a-z-]+|id|collapsed|heading|alias(?:es)?|tags|title|type|icon|deck|created|updated)::(?: |$)/.test(
    maskedText,
  );

export const findTaggedCards = (blocks: readonly MarkdownBlock[]): readonly RawCard[] =>
  splitBlocksAt(blocks, ({ maskedText }) => CARD_TAG.test(maskedText)).map(([first, ...below]) => {
    const body = takeBlocksUntil(below, (block) => endsCard(block, first));
    const told = body.filter((block) => !isPropertyLine(block));
    const title = first.words.replace(CARD_TAG, '$<end>').trim();
    const isOutline = first.marker !== '';
    // In an outline, the lines above the first inner item are still the question.
    const middle = isOutline
      ? Math.max(
          0,
          told.findIndex(({ marker }) => marker !== ''),
        )
      : 0;
    const asked = `${title}\n${outlineToMarkdown(told.slice(0, middle))}`.trim();
    const answer = isOutline ? outlineToMarkdown(told.slice(middle)) : blocksToMarkdown(told);
    const tags = body.find(({ maskedText }) => maskedText.startsWith('tags:: '))?.words.slice('tags::'.length);
    return {
      blocks: [first, ...body],
      question: asked.replaceAll(GAP, (_, words: string) => `{{c1::${words.replace(/\s\\\\\s?/, '::')}}}`),
      formerQuestion: title.replaceAll('{{cloze ', '{{c1::'),
      answer: answer.replaceAll(GAP, (_, words: string) => `<mark>${words.replace(/\s\\\\\s?([^]*)/, ' ($1)')}</mark>`),
      tags: tags?.match(/[^\s,#[\]]+/g) ?? [],
      isReversed: CARD_TAG.exec(first.maskedText)?.groups?.['reverse'] !== undefined,
    };
  });

/** Outlines are often indented by other amounts than the tree asks for, so any deeper line is a part of an item. */
function endsCard(block: MarkdownBlock, first: MarkdownBlock): boolean {
  if (first.marker !== '') return block.source.search(/\S/) <= first.source.search(/\S/);
  return block.level > 0 || (first.level === 0 && hasBlankLineAbove(block));
}

/** The words of each item that has an id, by which other items refer to it. */
export function collectReferenceTargets(
  blocks: readonly MarkdownBlock[],
): readonly (readonly [id: string, words: string])[] {
  return splitBlocksAt(blocks, ({ marker }) => marker !== '').flatMap(([item, ...below]) => {
    const id = below.find(({ maskedText }) => maskedText.startsWith('id:: '))?.words.slice('id:: '.length);
    return id ? [[id.trim(), item.words.replace(CARD_TAG, '$<end>').replaceAll(GAP, '$1').trim()] as const] : [];
  });
}

const ID = '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}';
export const BLOCK_REFERENCE_PATTERN = new RegExp(String.raw`\{\{embed \(\((${ID})\)\) ?\}\}|\(\((${ID})\)\)`, 'g');

/** A reference whose item is in none of the files stays as it is. */
export const resolveBlockReferences = (side: string, items: ReadonlyMap<string, string>): string =>
  side.replaceAll(BLOCK_REFERENCE_PATTERN, (whole, embedded?: string, id = embedded) => items.get(id) ?? whole);
