/**
 * Estimates how wide a label will be without asking a browser. The widths are those of Noto Sans, as fractions of the
 * font size. Because Noto Sans is one of the wider system fonts and the widths are rounded up, a label may turn out a
 * little narrower than estimated, but not wider.
 */
const widths: readonly (readonly [RegExp, number])[] = [
  [/[ ijlIJ.,:;!'’|·]/, 0.31],
  [/[frt()[\]/"“”-]/, 0.42],
  [/[csvxyz]/, 0.53],
  [/[aek\dFLSTYZEPV=+<>€]/, 0.6],
  [/[mwMWGOQDHNU@%…→←✕≥≤–—]/, 0.94],
  [/[\p{L}\p{N}]/u, 0.66],
];

const widthOf = new Map<string, number>();

function reckon(character: string): number {
  const known = widthOf.get(character);
  if (known !== undefined) return known;
  const width = widths.find(([kind]) => kind.test(character))?.[1] ?? 1;
  widthOf.set(character, width);
  return width;
}

interface Font {
  /** CSS pixels. */
  readonly size: number;
  /** Bold is wider. */
  readonly isBold?: boolean;
}

/** In CSS pixels. */
export function estimateTextWidth(text: string, font: Font): number {
  let width = 0;
  for (const character of text) width += reckon(character);
  return width * font.size * (font.isBold ? 1.07 : 1);
}

/** A line may end after a space or before an opening bracket. */
const piecesOf = (text: string): readonly string[] => text.match(/\(?[^ (]* ?/g) ?? [];

/** Whether the text can be wrapped to this width without breaking a word. */
export const canWrapWithoutBreaking = (text: string, roomPx: number, font: Font): boolean =>
  piecesOf(text).every((piece) => estimateTextWidth(piece.trimEnd(), font) <= roomPx);

/** Wraps the text into lines no wider than `roomPx`. A single word that is wider than that is broken. */
function wrapText(text: string, roomPx: number, font: Font): string[] {
  const lines: string[] = [];
  let line = '';
  for (const piece of piecesOf(text).flatMap((each) => broken(each, roomPx, font))) {
    if (line !== '' && estimateTextWidth((line + piece).trimEnd(), font) > roomPx) {
      lines.push(line.trimEnd());
      line = piece;
    } else line += piece;
  }
  return [...lines, line.trimEnd()];
}

/** Wraps the text into as few lines as `wrapText` does, but makes them similar in length. */
export function wrapBalanced(text: string, roomPx: number, font: Font): string[] {
  let best = wrapText(text, roomPx, font);
  if (best.length === 1) return best;
  const widestWordPx = measureWidest(piecesOf(text), font);
  let widestLinePx = measureWidest(best, font);
  for (let room = roomPx - 6; room > 0 && room >= widestWordPx; room -= 6) {
    // As long as every line still fits, wrapping again would give the same lines.
    if (room >= widestLinePx) continue;
    const narrower = wrapText(text, room, font);
    if (narrower.length > best.length) break;
    best = narrower;
    widestLinePx = measureWidest(best, font);
  }
  return best;
}

const measureWidest = (texts: readonly string[], font: Font): number =>
  Math.max(...texts.map((text) => estimateTextWidth(text.trimEnd(), font)));

function broken(piece: string, roomPx: number, font: Font): string[] {
  if (estimateTextWidth(piece.trimEnd(), font) <= roomPx) return [piece];
  const parts: string[] = [];
  let part = '';
  for (const character of piece) {
    if (part !== '' && estimateTextWidth((part + character).trimEnd(), font) > roomPx) {
      parts.push(part);
      part = character;
    } else part += character;
  }
  return [...parts, part];
}
