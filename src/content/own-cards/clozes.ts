/**
 * Parses the cloze deletions in a learner's own card. They use Anki's syntax, `{{c1::hidden words::hint}}`, so that
 * cards can move between the two apps. Clozes can be nested, and `{{c1,2::words}}` belongs to two cards.
 */
export interface Cloze {
  /** The numbers of the cards that hide this cloze, such as `[1, 2]` for `{{c1,2::…}}`. */
  readonly numbers: readonly number[];
  /** An empty string if there's no hint. */
  readonly hint: string;
  readonly children: readonly ClozeNode[];
}

export type ClozeNode = string | Cloze;

/** Clozes nested deeper than this are left as plain text. */
const MAX_CLOZE_DEPTH = 10;

/** Splits `text` into plain strings and clozes. An unclosed cloze is left as plain text, so nothing is lost. */
export function parseClozes(text: string): readonly ClozeNode[] {
  // A stack with each open cloze's opening marker, and the nodes that came before it in the enclosing level.
  const openClozes: { readonly marker: string; readonly parentNodes: ClozeNode[] }[] = [];
  let nodes: ClozeNode[] = [];
  // The regex captures the markers, so they end up at the odd indexes.
  for (const [index, token] of text.split(/(\{\{c\d{1,3}(?:,\d{1,3})*::|\}\})/).entries()) {
    const closedCloze = token === '}}' ? openClozes.pop() : undefined;
    if (closedCloze) {
      closedCloze.parentNodes.push(buildCloze(closedCloze.marker, nodes));
      nodes = closedCloze.parentNodes;
    } else if (index % 2 === 1 && token !== '}}' && openClozes.length < MAX_CLOZE_DEPTH) {
      openClozes.push({ marker: token, parentNodes: nodes });
      nodes = [];
    } else if (token !== '') nodes.push(token);
  }
  // Any clozes that are still open become plain text again.
  return [...openClozes.flatMap(({ marker, parentNodes }) => [...parentNodes, marker]), ...nodes];
}

/** `marker` is the opening marker, such as `{{c1,2::`. If the last node is text, its first `::` starts the hint. */
function buildCloze(marker: string, nodes: readonly ClozeNode[]): Cloze {
  // Drop the leading `{{c` and the trailing `::`.
  const numbers = marker.slice(3, -2).split(',').map(Number);
  const lastNode = nodes.at(-1);
  if (typeof lastNode !== 'string' || !lastNode.includes('::')) return { numbers, hint: '', children: nodes };
  const separatorIndex = lastNode.indexOf('::');
  return {
    numbers,
    hint: lastNode.slice(separatorIndex + 2),
    children: [...nodes.slice(0, -1), lastNode.slice(0, separatorIndex)],
  };
}

/**
 * Returns the distinct cloze numbers in `text`, in ascending order. Each produces one card, except for `c0`, which is
 * left out.
 */
export function findClozeNumbers(text: string): readonly number[] {
  if (!text.includes('{{c')) return [];
  const collectNumbers = (nodes: readonly ClozeNode[]): number[] =>
    nodes.flatMap((node) => (typeof node === 'string' ? [] : [...node.numbers, ...collectNumbers(node.children)]));
  return [...new Set(collectNumbers(parseClozes(text)))].filter((number) => number > 0).sort((a, b) => a - b);
}

/** Returns the text of these nodes, with every cloze filled in. */
export const fillClozes = (nodes: readonly ClozeNode[]): string =>
  nodes.map((node) => (typeof node === 'string' ? node : fillClozes(node.children))).join('');
