/** Measures text in the device's font, without triggering a page layout. */
import { isWideLettersOn } from '../wide-letters.ts';

export interface PageFont {
  /** The learner's text size, where 1 is the default. */
  readonly scale: number;
  readonly fontFamily: string;
  /** Whether text in a table has wide letter spacing, which `measureTextWidth` doesn't include. */
  readonly hasWideLetters: boolean;
}

const DEFAULT_FONT_SIZE_PX = 16;
/**
 * The average character width as a fraction of the font size. It's the fallback if there's no canvas to measure with.
 */
const AVERAGE_CHARACTER_WIDTH = 0.6;

export function readPageFont(): PageFont {
  const { fontSize } = getComputedStyle(document.documentElement);
  const { fontFamily } = getComputedStyle(document.body);
  const scale = (Number.parseFloat(fontSize) || DEFAULT_FONT_SIZE_PX) / DEFAULT_FONT_SIZE_PX;
  return { scale, fontFamily, hasWideLetters: isWideLettersOn() };
}

let canvasContext: CanvasRenderingContext2D | null | undefined;
const widthCache = new Map<string, number>();

/** Returns the width in pixels. `size` is the font size before the learner's text scale is applied. */
export function measureTextWidth(text: string, weight: number, size: number, { scale, fontFamily }: PageFont): number {
  const font = `${weight} ${size * scale}px ${fontFamily}`;
  const cachedWidth = widthCache.get(font + text);
  if (cachedWidth !== undefined) return cachedWidth;
  canvasContext ??= document.createElement('canvas').getContext('2d');
  if (canvasContext) canvasContext.font = font;
  const width = Math.ceil(
    canvasContext?.measureText(text).width ?? text.length * size * scale * AVERAGE_CHARACTER_WIDTH,
  );
  widthCache.set(font + text, width);
  return width;
}
