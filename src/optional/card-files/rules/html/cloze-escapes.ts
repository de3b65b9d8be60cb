/**
 * Anki looks for clozes in a field's HTML, so a comment, tag or entity between two colons or braces makes them ordinary
 * text. Our cards look for clozes in plain text, where those characters would be adjacent again. To prevent that, we
 * mark each such position with a cloze break, and later escape it if necessary.
 */
import { isDeepEqual } from '#base/deep-equal.ts';
import { type ClozeNode, parseClozes } from '#content/own-cards/clozes.ts';

/** Marks where the HTML separated two characters. No field contains it, as the parsers strip it from every file. */
const CLOZE_BREAK = '\0';

/** An empty cloze numbered 0 renders nothing and produces no card, in every release that supports clozes. */
const EMPTY_CLOZE = '{{c0::}}';

/** Returns a cloze break if joining these two HTML fragments would create cloze syntax, and otherwise ''. */
export function getClozeBreak(before: string, after: string): string {
  if (!/^[:{}c]/.test(after)) return '';
  const boundary = `${before.slice(-2)}${CLOZE_BREAK}${after.slice(0, 2)}`;
  return [':\0:', '}\0}', '{\0{', '{{\0c'].some((splitSyntax) => boundary.includes(splitSyntax)) ? CLOZE_BREAK : '';
}

/**
 * Inserts a break inside each `::` and `}}`. It also adds one after a final `:` or `}`, in case the text that follows
 * starts with the same character.
 */
export const insertClozeBreaks = (text: string): string => text.replaceAll(/([:}])(?=\1|$)/g, `$1${CLOZE_BREAK}`);

export const stripClozeBreaks = (text: string): string => text.replaceAll(CLOZE_BREAK, '');

/** Replaces the breaks with escapes, or just removes them if that leaves the text's clozes unchanged. */
export function escapeClozeBreaks(textWithBreaks: string): string {
  if (!textWithBreaks.includes(CLOZE_BREAK)) return textWithBreaks;
  const nodes = parseClozes(textWithBreaks);
  const textWithoutBreaks = stripClozeBreaks(textWithBreaks);
  const intendedJson = JSON.stringify(nodes, (_, value: unknown) =>
    typeof value === 'string' ? stripClozeBreaks(value) : value,
  );
  return isDeepEqual(JSON.parse(intendedJson), parseClozes(textWithoutBreaks))
    ? textWithoutBreaks
    : serialiseWithEscapes(nodes);
}

function serialiseWithEscapes(nodes: readonly ClozeNode[]): string {
  const chunks = nodes.map((node) => {
    if (typeof node === 'string') return node.replaceAll(CLOZE_BREAK, EMPTY_CLOZE);
    // A hint can't contain a cloze, so we separate its braces with a space instead.
    const hint = stripClozeBreaks(node.hint.replaceAll(`}${CLOZE_BREAK}`, '} ').replaceAll(`{${CLOZE_BREAK}`, '{ '));
    return `{{c${node.numbers.join(',')}::${serialiseWithEscapes(node.children)}${hint && `::${hint}`}}}`;
  });
  return chunks.join('');
}
