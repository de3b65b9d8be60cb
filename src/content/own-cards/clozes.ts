/**
 * Reads the gaps in the text of a learner's own card. They are written as in Anki, `{{c1::hidden words::hint}}`, so that
 * cards can move between the two apps. Gaps may be nested, and `{{c1,2::words}}` belongs to two cards.
 */
export interface Cloze {
  readonly numbers: readonly number[];
  readonly hint: string;
  readonly children: readonly ClozeNode[];
}

export type ClozeNode = string | Cloze;

/** Gaps that are nested more deeply stay plain text. */
const DEEPEST = 10;

/** Never throws. A gap that is not closed stays plain text, so no words are lost. */
export function parseClozes(text: string): readonly ClozeNode[] {
  const open: { readonly marker: string; readonly outer: ClozeNode[] }[] = [];
  let nodes: ClozeNode[] = [];
  for (const [index, token] of text.split(/(\{\{c\d{1,3}(?:,\d{1,3})*::|\}\})/).entries()) {
    const closed = token === '}}' ? open.pop() : undefined;
    if (closed) {
      closed.outer.push(clozeOf(closed.marker, nodes));
      nodes = closed.outer;
    } else if (index % 2 === 1 && token !== '}}' && open.length < DEEPEST) {
      open.push({ marker: token, outer: nodes });
      nodes = [];
    } else if (token !== '') nodes.push(token);
  }
  return [...open.flatMap(({ marker, outer }) => [...outer, marker]), ...nodes];
}

function clozeOf(marker: string, nodes: readonly ClozeNode[]): Cloze {
  const numbers = marker.slice(3, -2).split(',').map(Number);
  const last = nodes.at(-1);
  if (typeof last !== 'string' || !last.includes('::')) return { numbers, hint: '', children: nodes };
  const at = last.indexOf('::');
  return { numbers, hint: last.slice(at + 2), children: [...nodes.slice(0, -1), last.slice(0, at)] };
}

/** The numbers of a text's gaps, in ascending order. Each gives one card, except that `c0` gives none. */
export function findClozeNumbers(text: string): readonly number[] {
  if (!text.includes('{{c')) return [];
  const within = (nodes: readonly ClozeNode[]): number[] =>
    nodes.flatMap((node) => (typeof node === 'string' ? [] : [...node.numbers, ...within(node.children)]));
  return [...new Set(within(parseClozes(text)))].filter((number) => number > 0).sort((one, other) => one - other);
}

/** The words of these nodes, with every gap filled in. */
export const fillClozes = (nodes: readonly ClozeNode[]): string =>
  nodes.map((node) => (typeof node === 'string' ? node : fillClozes(node.children))).join('');
