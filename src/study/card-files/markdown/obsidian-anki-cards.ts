/** Finds the notes of the plug-in Obsidian to Anki, which stand between START and END below the name of their type. */
import { containsCloze } from '../source-rows.ts';
import { type MarkdownBlock, type RawCard, splitBlocksAt } from './block.ts';
import {
  findAnswerLabelIndex,
  isTagField,
  extractLabelledSide,
  splitInlineSides,
  parseTagField,
} from './labelled-cards.ts';
import { blocksToMarkdown } from './side-text.ts';

export const hasObsidianAnkiNotes = (blocks: readonly MarkdownBlock[]): boolean =>
  ['START', 'END'].every((word) => blocks.some(({ maskedText }) => maskedText === word));

export const findObsidianAnkiCards = (blocks: readonly MarkdownBlock[]): readonly RawCard[] =>
  splitBlocksAt(blocks, ({ maskedText }) => maskedText === 'START').map((part) => {
    const end = part.findIndex(({ maskedText }) => maskedText === 'END');
    const own = end < 0 ? part : part.slice(0, end + 1);
    const tagField = own.findLast(isTagField);
    const inner = own.slice(1).filter((block) => block !== tagField && block.maskedText !== 'END');
    // A note may lack the name of its type.
    const fields = findAnswerLabelIndex(inner) === 1 ? inner : inner.slice(1);
    const isReversed = /reversed/i.test(inner[0]?.words ?? '');
    return { blocks: own, tags: parseTagField(tagField), isReversed, ...sidesOfNote(fields) };
  });

const FIELD = /^\p{L}[\p{L}\p{N} ]{0,30}:(?: |$)/u;

function sidesOfNote(fields: readonly MarkdownBlock[]): Pick<RawCard, 'question' | 'answer' | 'labels'> {
  const middle = findAnswerLabelIndex(fields);
  const asked = extractLabelledSide(middle < 0 ? fields : fields.slice(0, middle), 'question').replace(/^Text: */, '');
  if (middle >= 0) return { question: asked, answer: extractLabelledSide(fields.slice(middle), 'answer') };
  // In a note of the author's own type, the first field asks, and the others answer after their names.
  const [first = [], ...others] = splitBlocksAt(
    fields,
    ({ maskedText }, index) => index === 0 || FIELD.test(maskedText),
  );
  const question = blocksToMarkdown(first).replace(FIELD, '');
  if (others.length === 0 || containsCloze(question) || question.includes(' A: ')) return splitInlineSides(asked);
  const told = others.map((field) => blocksToMarkdown(field)).filter((field) => field.replace(FIELD, '') !== '');
  return {
    question,
    answer: told.join('\n'),
    labels: fields.flatMap(({ maskedText }) => FIELD.exec(maskedText)?.[0] ?? []),
  };
}
