/**
 * Finds notes written for the Obsidian to Anki plug-in. Each is between START and END lines, and begins with its note
 * type.
 */
import { containsCloze } from '#optional/card-files/rules/table/source-rows.ts';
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
  splitBlocksAt(blocks, ({ maskedText }) => maskedText === 'START').map((section) => {
    const end = section.findIndex(({ maskedText }) => maskedText === 'END');
    const noteBlocks = end < 0 ? section : section.slice(0, end + 1);
    const tagField = noteBlocks.findLast(isTagField);
    const contentBlocks = noteBlocks.slice(1).filter((block) => block !== tagField && block.maskedText !== 'END');
    // Skip the line with the note type. It's missing if the answer label is already the second line.
    const fields = findAnswerLabelIndex(contentBlocks) === 1 ? contentBlocks : contentBlocks.slice(1);
    const isReversed = /reversed/i.test(contentBlocks[0]?.words ?? '');
    return { blocks: noteBlocks, tags: parseTagField(tagField), isReversed, ...extractNoteSides(fields) };
  });

/** Matches a field's name at the start of a line, such as "Front: " or "Back Extra: ". */
const FIELD_NAME_PATTERN = /^\p{L}[\p{L}\p{N} ]{0,30}:(?: |$)/u;

/** Uses the answer label if there is one, then named fields, and finally a one-line split at " A: ". */
function extractNoteSides(fields: readonly MarkdownBlock[]): Pick<RawCard, 'question' | 'answer' | 'labels'> {
  const answerIndex = findAnswerLabelIndex(fields);
  const labelledQuestion = extractLabelledSide(
    answerIndex < 0 ? fields : fields.slice(0, answerIndex),
    'question',
  ).replace(/^Text: */, '');
  if (answerIndex >= 0) {
    return { question: labelledQuestion, answer: extractLabelledSide(fields.slice(answerIndex), 'answer') };
  }
  // In a custom note type, the first field is the question. The other fields, with their names, make up the answer.
  const [firstField = [], ...otherFields] = splitBlocksAt(
    fields,
    ({ maskedText }, index) => index === 0 || FIELD_NAME_PATTERN.test(maskedText),
  );
  const question = blocksToMarkdown(firstField).replace(FIELD_NAME_PATTERN, '');
  if (otherFields.length === 0 || containsCloze(question) || question.includes(' A: ')) {
    return splitInlineSides(labelledQuestion);
  }
  const answerFields = otherFields
    .map((field) => blocksToMarkdown(field))
    .filter((field) => field.replace(FIELD_NAME_PATTERN, '') !== '');
  return {
    question,
    answer: answerFields.join('\n'),
    labels: fields.flatMap(({ maskedText }) => FIELD_NAME_PATTERN.exec(maskedText)?.[0] ?? []),
  };
}
