/**
 * Anki looks for gaps in the HTML of a field, so a comment, a tag or an entity between two colons or braces makes them
 * ordinary text. Our cards look for gaps in plain text, where those signs would meet again.
 */
import { type ClozeNode, parseClozes } from '#content/own-cards/clozes.ts';

/** Marks where the HTML kept two signs apart. No field contains it, because the reader removes it from every file. */
const SEAM = '\0';

/** An empty gap with the number 0 shows nothing and gives no card, in every release that knows gaps. */
const ESCAPE = '{{c0::}}';

/** What has to stand between two pieces of text that were apart in the HTML. */
export function getClozeBreak(before: string, after: string): string {
  if (!/^[:{}c]/.test(after)) return '';
  const meeting = `${before.slice(-2)}${SEAM}${after.slice(0, 2)}`;
  return [':\0:', '}\0}', '{\0{', '{{\0c'].some((signs) => meeting.includes(signs)) ? SEAM : '';
}

/** Keeps all colons and braces of a text apart, also from those that may follow it. */
export const insertClozeBreaks = (text: string): string => text.replaceAll(/([:}])(?=\1|$)/g, `$1${SEAM}`);

export const stripClozeBreaks = (text: string): string => text.replaceAll(SEAM, '');

/** Turns the seams into escapes, unless the text has the same gaps without them. */
export function escapeClozeBreaks(seamed: string): string {
  if (!seamed.includes(SEAM)) return seamed;
  const nodes = parseClozes(seamed);
  const plain = stripClozeBreaks(seamed);
  const meant = JSON.stringify(nodes, (_, value: unknown) =>
    typeof value === 'string' ? stripClozeBreaks(value) : value,
  );
  return meant === JSON.stringify(parseClozes(plain)) ? plain : written(nodes);
}

function written(nodes: readonly ClozeNode[]): string {
  const pieces = nodes.map((node) => {
    if (typeof node === 'string') return node.replaceAll(SEAM, ESCAPE);
    // A hint cannot contain a gap, so a space keeps its braces apart.
    const hint = stripClozeBreaks(node.hint.replaceAll(`}${SEAM}`, '} ').replaceAll(`{${SEAM}`, '{ '));
    return `{{c${node.numbers.join(',')}::${written(node.children)}${hint && `::${hint}`}}}`;
  });
  return pieces.join('');
}
