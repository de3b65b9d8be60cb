/** Finds the notes of the plug-in Obsidian to Anki, which stand between START and END below the name of their type. */
import { hasGap } from '../source-rows.ts';
import { type Block, type Draft, partsOf } from './block.ts';
import { answerIndexIn, isTagField, labelledSide, sidesInOneLine, tagsInField } from './labelled-cards.ts';
import { textOf } from './side-text.ts';

export const hasNotes = (blocks: readonly Block[]): boolean =>
  ['START', 'END'].every((word) => blocks.some(({ bare }) => bare === word));

export const noteCards = (blocks: readonly Block[]): readonly Draft[] =>
  partsOf(blocks, ({ bare }) => bare === 'START').map((part) => {
    const end = part.findIndex(({ bare }) => bare === 'END');
    const own = end < 0 ? part : part.slice(0, end + 1);
    const tagField = own.findLast(isTagField);
    const inner = own.slice(1).filter((block) => block !== tagField && block.bare !== 'END');
    // A note may lack the name of its type.
    const fields = answerIndexIn(inner) === 1 ? inner : inner.slice(1);
    const isReversed = /reversed/i.test(inner[0]?.words ?? '');
    return { blocks: own, tags: tagsInField(tagField), isReversed, ...sidesOfNote(fields) };
  });

const FIELD = /^\p{L}[\p{L}\p{N} ]{0,30}:(?: |$)/u;

function sidesOfNote(fields: readonly Block[]): Pick<Draft, 'question' | 'answer' | 'labels'> {
  const middle = answerIndexIn(fields);
  const asked = labelledSide(middle < 0 ? fields : fields.slice(0, middle), 'question').replace(/^Text: */, '');
  if (middle >= 0) return { question: asked, answer: labelledSide(fields.slice(middle), 'answer') };
  // In a note of the author's own type, the first field asks, and the others answer after their names.
  const [first = [], ...others] = partsOf(fields, ({ bare }, index) => index === 0 || FIELD.test(bare));
  const question = textOf(first).replace(FIELD, '');
  if (others.length === 0 || hasGap(question) || question.includes(' A: ')) return sidesInOneLine(asked);
  const told = others.map((field) => textOf(field)).filter((field) => field.replace(FIELD, '') !== '');
  return { question, answer: told.join('\n'), labels: fields.flatMap(({ bare }) => FIELD.exec(bare)?.[0] ?? []) };
}
