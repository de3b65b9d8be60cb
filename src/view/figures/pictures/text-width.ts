/**
 * Estimates a label's width without measuring it in a browser. The character widths come from Noto Sans, as fractions
 * of the font size. Noto Sans is one of the wider system fonts and the widths are rounded up, so a label may turn out
 * slightly narrower than estimated, but not wider.
 */
const widthsByCharacterClass: readonly (readonly [RegExp, number])[] = [
  [/[ ijlIJ.,:;!'’|·]/, 0.31],
  [/[frt()[\]/"“”-]/, 0.42],
  [/[csvxyz]/, 0.53],
  [/[aek\dFLSTYZEPV=+<>€]/, 0.6],
  [/[mwMWGOQDHNU@%…→←✕≥≤–—]/, 0.94],
  [/[\p{L}\p{N}]/u, 0.66],
];

const characterWidthCache = new Map<string, number>();

function getCharacterWidth(character: string): number {
  const cachedWidth = characterWidthCache.get(character);
  if (cachedWidth !== undefined) return cachedWidth;
  // The first matching class wins. Any other character is assumed to be as wide as the font size.
  const width = widthsByCharacterClass.find(([pattern]) => pattern.test(character))?.[1] ?? 1;
  characterWidthCache.set(character, width);
  return width;
}

interface Font {
  /** In CSS pixels or canvas units. */
  readonly size: number;
  /** Bold text is about 7% wider. */
  readonly isBold?: boolean;
}

/** Returns the width, in the same unit as `font.size`. */
export function estimateTextWidth(text: string, font: Font): number {
  let width = 0;
  for (const character of text) width += getCharacterWidth(character);
  return width * font.size * (font.isBold ? 1.07 : 1);
}

/** Splits text wherever a line may break: after a space or before an opening parenthesis. */
const splitAtBreakPoints = (text: string): readonly string[] => text.match(/\(?[^ (]* ?/g) ?? [];

/** Whether the text can be wrapped to this width without breaking a word. */
export const canWrapWithoutBreaking = (text: string, maxWidthPx: number, font: Font): boolean =>
  splitAtBreakPoints(text).every((segment) => estimateTextWidth(segment.trimEnd(), font) <= maxWidthPx);

/** Wraps text into lines no wider than `maxWidthPx`, breaking any word that's too wide to fit on a line. */
function wrapText(text: string, maxWidthPx: number, font: Font): string[] {
  const lines: string[] = [];
  let line = '';
  for (const segment of splitAtBreakPoints(text).flatMap((word) => breakLongWord(word, maxWidthPx, font))) {
    if (line !== '' && estimateTextWidth((line + segment).trimEnd(), font) > maxWidthPx) {
      lines.push(line.trimEnd());
      line = segment;
    } else line += segment;
  }
  return [...lines, line.trimEnd()];
}

/** Wraps the text into as few lines as `wrapText` does, but makes them similar in length. */
export function wrapBalanced(text: string, maxWidthPx: number, font: Font): string[] {
  let bestLines = wrapText(text, maxWidthPx, font);
  if (bestLines.length === 1) return bestLines;
  const widestWordPx = measureWidest(splitAtBreakPoints(text), font);
  let widestLinePx = measureWidest(bestLines, font);
  // Narrow the width in steps of 6, until that would break a word or add a line.
  for (let widthPx = maxWidthPx - 6; widthPx > 0 && widthPx >= widestWordPx; widthPx -= 6) {
    // As long as every line still fits, wrapping again would give the same lines.
    if (widthPx >= widestLinePx) continue;
    const narrowerLines = wrapText(text, widthPx, font);
    if (narrowerLines.length > bestLines.length) break;
    bestLines = narrowerLines;
    widestLinePx = measureWidest(bestLines, font);
  }
  return bestLines;
}

const measureWidest = (texts: readonly string[], font: Font): number =>
  Math.max(...texts.map((text) => estimateTextWidth(text.trimEnd(), font)));

function breakLongWord(segment: string, maxWidthPx: number, font: Font): string[] {
  if (estimateTextWidth(segment.trimEnd(), font) <= maxWidthPx) return [segment];
  const chunks: string[] = [];
  let chunk = '';
  for (const character of segment) {
    if (chunk !== '' && estimateTextWidth((chunk + character).trimEnd(), font) > maxWidthPx) {
      chunks.push(chunk);
      chunk = character;
    } else chunk += character;
  }
  return [...chunks, chunk];
}
