/** Asks Chromium which lines it rendered for a note or a card, including their text, indentation and list markers. */
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { build, type Rolldown } from 'vite';
import type { NoteOrCard } from './card-page.ts';

/** The width of one character on the grid that `card-page.ts` sets up. */
const COLUMN_WIDTH_PX = 10;

/**
 * Opens a blank page that can't fetch anything, and loads the app's code and styles for showing a card. Returns a
 * function that renders notes and cards there, and returns each one's lines as plain text.
 */
export async function openLineReader(
  page: Page,
): Promise<(items: readonly NoteOrCard[]) => Promise<readonly string[]>> {
  const [{ output }] = (await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
    build: {
      write: false,
      minify: false,
      lib: { entry: fileURLToPath(new URL('./card-page.ts', import.meta.url)), formats: ['iife'], name: 'cardPage' },
    },
  })) as [Rolldown.RolldownOutput];
  const styles = output.flatMap((file) => (file.type === 'asset' && file.fileName.endsWith('.css') ? file.source : []));
  const policy = `default-src 'none'; style-src 'unsafe-inline'`;
  await page.setContent(`<!doctype html><meta http-equiv="Content-Security-Policy" content="${policy}">`);
  await page.evaluate(output[0].code);
  const session = await page.context().newCDPSession(page);
  return async (items) => {
    await page.evaluate(`show(${JSON.stringify(items)}, ${JSON.stringify(styles.join(''))})`);
    const snapshot = await session.send('DOMSnapshot.captureSnapshot', {
      computedStyles: ['visibility', 'color', 'opacity'],
    });
    const boxesByItem = items.map((): TextBox[] => []);
    for (const [itemIndex, box] of listVisibleBoxes(snapshot)) boxesByItem[itemIndex]?.push(box);
    return boxesByItem.map((boxes) => formatLines(mergeIntoLines(boxes)));
  };
}

/** A run of text on one line. For a list marker, `left` is the left edge of its list item. */
interface TextBox {
  readonly text: string;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly isMarker: boolean;
}

/**
 * The fields of a `DOMSnapshot.captureSnapshot` result that are used here. Nodes, layout objects and text boxes are
 * each stored as parallel arrays, and every string is an index into `strings`.
 */
interface DomSnapshot {
  readonly strings: readonly string[];
  readonly documents: readonly {
    readonly nodes: {
      readonly parentIndex?: number[];
      readonly attributes?: number[][];
      readonly pseudoType?: { readonly index: number[]; readonly value: number[] };
    };
    readonly layout: { nodeIndex: number[]; styles: number[][]; bounds: number[][]; text: number[] };
    readonly textBoxes: { layoutIndex: number[]; bounds: number[][]; start: number[]; length: number[] };
  }[];
}

function* listVisibleBoxes({ strings, documents }: DomSnapshot): Generator<readonly [itemIndex: number, box: TextBox]> {
  const { nodes, layout, textBoxes } = documents[0]!;
  const { parentIndex: parents = [], attributes = [], pseudoType } = nodes;
  const layoutIndexByNode = new Map(layout.nodeIndex.map((node, layoutIndex) => [node, layoutIndex]));
  /** Returns a layout object's computed styles as `[visibility, color, opacity]`. */
  const getStyles = (layoutIndex = -1) => layout.styles[layoutIndex]?.map((value) => strings[value]) ?? [];
  const markerNodes = new Set(pseudoType?.index.filter((_, index) => strings[pseudoType.value[index]!] === 'marker'));
  /** For each node, the index of its note or card, or -1 if the node or one of its ancestors has zero opacity. */
  const itemIndexByNode: number[] = [];
  for (const [node, parent] of parents.entries()) {
    const [name, value] = attributes[node]?.map((stringIndex) => strings[stringIndex]) ?? [];
    const itemIndex = name === 'data-shown' ? Number(value) : (itemIndexByNode[parent] ?? -1);
    itemIndexByNode.push(getStyles(layoutIndexByNode.get(node))[2] === '0' ? -1 : itemIndex);
  }
  for (const [boxIndex, layoutIndex] of textBoxes.layoutIndex.entries()) {
    const node = layout.nodeIndex[layoutIndex]!;
    const start = textBoxes.start[boxIndex]!;
    const text = strings[layout.text[layoutIndex]!]?.slice(start, start + textBoxes.length[boxIndex]!) ?? '';
    const [visibility, colour] = getStyles(layoutIndex);
    if (visibility !== 'visible' || colour === 'rgba(0, 0, 0, 0)' || /^[\s\u200b\u2060]*$/.test(text)) continue;
    const [x = 0, top = 0, width = 0] = textBoxes.bounds[boxIndex]!;
    const isMarker = markerNodes.has(node);
    const left = isMarker ? layout.bounds[layoutIndexByNode.get(parents[node]!)!]![0]! : x;
    yield [itemIndexByNode[node]!, { text, left, right: x + width, top, isMarker }];
  }
}

interface Line {
  readonly column: number;
  readonly text: string;
  readonly isMarker: boolean;
}

const toColumns = (pixels: number): number => Math.round(pixels / COLUMN_WIDTH_PX);

/** Merges boxes that are on the same row into lines. A list marker becomes a separate line, above its item's text. */
function mergeIntoLines(boxes: readonly TextBox[]): readonly Line[] {
  const isSameRow = (a: TextBox, b: TextBox): boolean => Math.abs(a.top - b.top) < 8;
  const sortedBoxes = boxes.toSorted((a, b) =>
    isSameRow(a, b) ? Number(b.isMarker) - Number(a.isMarker) || a.left - b.left : a.top - b.top,
  );
  const mergedBoxes: TextBox[] = [];
  for (const box of sortedBoxes) {
    const previousBox = mergedBoxes.at(-1);
    if (previousBox && !previousBox.isMarker && isSameRow(previousBox, box)) {
      const text = previousBox.text + ' '.repeat(Math.max(0, toColumns(box.left - previousBox.right))) + box.text;
      mergedBoxes[mergedBoxes.length - 1] = { ...previousBox, text, right: box.right };
    } else mergedBoxes.push(box);
  }
  return mergedBoxes.map(({ text: rawText, left, isMarker }) => {
    const text = rawText.replaceAll(/[\u200b\u2060]/g, '').replaceAll(/\s/g, ' ');
    const column = toColumns(left) + (isMarker ? 0 : text.search(/\S/));
    return { column, text: isMarker ? text.trim().replace(/^[◦▪■]$/, '•') : text.trim(), isMarker };
  });
}

/**
 * Formats lines as plain text, leaving out details that carry no meaning: empty bullets, indentation that all lines
 * share, and a stray indent on the first line.
 */
function formatLines(allLines: readonly Line[]): string {
  const lines: Line[] = [];
  for (const line of allLines.toReversed()) {
    const nextLine = lines[0];
    const hasContent = nextLine !== undefined && nextLine.column >= line.column + Number(nextLine.isMarker);
    if (!line.isMarker || line.text !== '•' || hasContent) lines.unshift(line);
  }
  const [firstLine, ...otherLines] = lines;
  if (firstLine === undefined) return '';
  const leftEdge = Math.min(...otherLines.map(({ column }) => column));
  const isStrayIndent = firstLine.column <= leftEdge + 1 || otherLines.every(({ column }) => column === leftEdge);
  const alignedLines = [
    { ...firstLine, column: isStrayIndent ? Math.min(firstLine.column, leftEdge) : firstLine.column },
    ...otherLines,
  ];
  const minColumn = Math.min(...alignedLines.map(({ column }) => column));
  return alignedLines
    .map(({ column, text, isMarker }) => ' '.repeat(column - minColumn) + (isMarker ? `⟨${text}⟩` : text))
    .join('\n');
}
