/** Puts the cells of a table into the plain grid that Markdown has. */
import { findElementsByTag, type HtmlElement, type HtmlNode, isHiddenElement } from './html-tree.ts';

/** `null` is a place that another cell covers, or that its row leaves empty. */
type Cells = readonly (HtmlElement | null)[];

export interface TableGrid {
  /** As wide as the widest row, even if the table has no head. */
  readonly head: Cells;
  readonly body: readonly Cells[];
}

const MOST_CELLS = 50;

/** `null` for a table that only places things, as it does for code beside its line numbers. */
export function buildTableGrid(table: HtmlElement): TableGrid | null {
  const rows = partsOf(table, /^tr$/)
    .map((row) => partsOf(row, /^t[dh]$/))
    .filter((cells) => cells.length > 0);
  const wideRows = rows.filter(({ length }) => length > 1).length;
  const hasBlocks = findElementsByTag(table.children, wideRows > 1 ? /^pre$/ : /^(?:table|pre)$/).length > 0;
  if (wideRows === 0 || hasBlocks || hasLooseWords(table) || rows.some(({ length }) => length > MOST_CELLS)) {
    return null;
  }
  const covered: number[] = [];
  const body = rows.map((cells) => placed(cells, covered));
  const head = rows[0]?.at(-1)?.name === 'th' ? body.shift() : [];
  return { head: Array.from(covered, (_, column) => head?.[column] ?? null), body };
}

/** `covered` says for each column how many more rows a cell above still covers, and is brought up to date. */
function placed(cells: readonly HtmlElement[], covered: number[]): Cells {
  const places: (HtmlElement | null)[] = [];
  for (const cell of cells) {
    while ((covered[places.length] ?? 0) > 0) places.push(null);
    const { colspan, rowspan } = cell.attributes;
    const width = Math.max(1, Math.min(Number(colspan) || 1, MOST_CELLS - places.length));
    for (let part = 0; part < width; part++) {
      covered[places.length] = Number(rowspan) || 1;
      places.push(part === 0 ? { ...cell, children: withoutBlocks(cell.children) } : null);
    }
  }
  for (const column of covered.keys()) covered[column] = (covered[column] ?? 0) - 1;
  return places;
}

export const findTableCaptions = (table: HtmlElement): readonly HtmlElement[] => partsOf(table, /^caption$/);

/** A cell of Markdown would show the signs of these blocks as text, so they become lines, as do the rows of a table. */
const withoutBlocks = (nodes: readonly HtmlNode[]): readonly HtmlNode[] =>
  nodes.map((node) => {
    if (typeof node === 'string') return node;
    const children = withoutBlocks(node.children);
    if (/^t[dh]$/.test(node.name)) return { ...node, name: 'span', children: [...children, ' '] };
    return { ...node, name: node.name.replace(/^(?:table|blockquote|h[r1-6])$/, 'div'), children };
  });

/** The outermost elements with such a name. */
const partsOf = ({ children }: HtmlElement, name: RegExp): readonly HtmlElement[] =>
  children.flatMap((child) => {
    if (typeof child === 'string' || isHiddenElement(child)) return [];
    return name.test(child.name) ? [child] : partsOf(child, name);
  });

const hasLooseWords = ({ children }: HtmlElement): boolean =>
  children.some((child) =>
    typeof child === 'string'
      ? child.trim() !== ''
      : !/^(?:t[dh]|caption)$/.test(child.name) && !isHiddenElement(child) && hasLooseWords(child),
  );

/** Gives each cell a line of its own. */
export const cellsToLines = (nodes: readonly HtmlNode[]): readonly HtmlNode[] =>
  nodes.map((node) => {
    if (typeof node === 'string') return node;
    if (/^t(?:r|head|body|foot)$/.test(node.name)) return { ...node, children: cellsToLines(node.children) };
    return /^t[dh]$/.test(node.name) ? { ...node, name: 'div' } : node;
  });
