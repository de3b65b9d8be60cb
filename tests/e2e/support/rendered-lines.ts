/** Asks Chromium which lines it has drawn for a note or a card: their words, their indents and the markers of lists. */
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { build, type Rolldown } from 'vite';
import type { NoteOrCard } from './card-page.ts';

const COLUMN_PIXELS = 10;

/** Opens an empty page that can fetch nothing, with the code and the styles that show a card in the app. */
export async function openLineReader(page: Page): Promise<(all: readonly NoteOrCard[]) => Promise<readonly string[]>> {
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
  return async (all) => {
    await page.evaluate(`show(${JSON.stringify(all)}, ${JSON.stringify(styles.join(''))})`);
    const snapshot = await session.send('DOMSnapshot.captureSnapshot', {
      computedStyles: ['visibility', 'color', 'opacity'],
    });
    const boxes = all.map((): Box[] => []);
    for (const [shown, box] of visibleBoxes(snapshot)) boxes[shown]?.push(box);
    return boxes.map((some) => written(linesOf(some)));
  };
}

/** A piece of text on one line. A marker has the left edge of its item. */
interface Box {
  readonly text: string;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly isMarker: boolean;
}

interface Snapshot {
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

function* visibleBoxes({ strings, documents }: Snapshot): Generator<readonly [shown: number, box: Box]> {
  const { nodes, layout, textBoxes } = documents[0]!;
  const { parentIndex: parents = [], attributes = [], pseudoType } = nodes;
  const layoutOf = new Map(layout.nodeIndex.map((node, at) => [node, at]));
  const styleAt = (at = -1) => layout.styles[at]?.map((value) => strings[value]) ?? [];
  const markers = new Set(pseudoType?.index.filter((_, at) => strings[pseudoType.value[at]!] === 'marker'));
  /** For each node, the number of its note or card, or -1 if something around it has no opacity. */
  const owners: number[] = [];
  for (const [node, parent] of parents.entries()) {
    const [name, value] = attributes[node]?.map((each) => strings[each]) ?? [];
    const owner = name === 'data-shown' ? Number(value) : (owners[parent] ?? -1);
    owners.push(styleAt(layoutOf.get(node))[2] === '0' ? -1 : owner);
  }
  for (const [box, at] of textBoxes.layoutIndex.entries()) {
    const node = layout.nodeIndex[at]!;
    const start = textBoxes.start[box]!;
    const text = strings[layout.text[at]!]?.slice(start, start + textBoxes.length[box]!) ?? '';
    const [visibility, colour] = styleAt(at);
    if (visibility !== 'visible' || colour === 'rgba(0, 0, 0, 0)' || /^[\s\u200b\u2060]*$/.test(text)) continue;
    const [x = 0, top = 0, width = 0] = textBoxes.bounds[box]!;
    const isMarker = markers.has(node);
    const left = isMarker ? layout.bounds[layoutOf.get(parents[node]!)!]![0]! : x;
    yield [owners[node]!, { text, left, right: x + width, top, isMarker }];
  }
}

interface Line {
  readonly column: number;
  readonly text: string;
  readonly isMarker: boolean;
}

const columns = (pixels: number): number => Math.round(pixels / COLUMN_PIXELS);

/** A marker counts as a line of its own, above the words of its item. */
function linesOf(boxes: readonly Box[]): readonly Line[] {
  const isLevel = (one: Box, other: Box): boolean => Math.abs(one.top - other.top) < 8;
  const sorted = boxes.toSorted((one, other) =>
    isLevel(one, other) ? Number(other.isMarker) - Number(one.isMarker) || one.left - other.left : one.top - other.top,
  );
  const joined: Box[] = [];
  for (const box of sorted) {
    const last = joined.at(-1);
    if (last && !last.isMarker && isLevel(last, box)) {
      const text = last.text + ' '.repeat(Math.max(0, columns(box.left - last.right))) + box.text;
      joined[joined.length - 1] = { ...last, text, right: box.right };
    } else joined.push(box);
  }
  return joined.map(({ text: drawn, left, isMarker }) => {
    const text = drawn.replaceAll(/[\u200b\u2060]/g, '').replaceAll(/\s/g, ' ');
    const column = columns(left) + (isMarker ? 0 : text.search(/\S/));
    return { column, text: isMarker ? text.trim().replace(/^[◦▪■]$/, '•') : text.trim(), isMarker };
  });
}

/** Leaves out what means nothing: empty bullets, an indent of all lines, and a stray indent of the first line. */
function written(all: readonly Line[]): string {
  const lines: Line[] = [];
  for (const line of all.toReversed()) {
    const next = lines[0];
    const isFilled = next !== undefined && next.column >= line.column + Number(next.isMarker);
    if (!line.isMarker || line.text !== '•' || isFilled) lines.unshift(line);
  }
  const [first, ...others] = lines;
  if (first === undefined) return '';
  const edge = Math.min(...others.map(({ column }) => column));
  const isStray = first.column <= edge + 1 || others.every(({ column }) => column === edge);
  const levelled = [{ ...first, column: isStray ? Math.min(first.column, edge) : first.column }, ...others];
  const least = Math.min(...levelled.map(({ column }) => column));
  return levelled
    .map(({ column, text, isMarker }) => ' '.repeat(column - least) + (isMarker ? `⟨${text}⟩` : text))
    .join('\n');
}
