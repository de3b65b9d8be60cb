/** Measures text in the font of this device, without laying out the page. */
export interface PageFont {
  /** The size of text, where 1 is the usual size. */
  readonly scale: number;
  readonly fontFamily: string;
}

const USUAL_SIZE = 16;
/** The average width of a letter, as a share of its size. It stands in where nothing can be measured. */
const LETTER_WIDTH = 0.6;

export function readPageFont(): PageFont {
  const { fontSize } = getComputedStyle(document.documentElement);
  const { fontFamily } = getComputedStyle(document.body);
  return { scale: (Number.parseFloat(fontSize) || USUAL_SIZE) / USUAL_SIZE, fontFamily };
}

let pen: CanvasRenderingContext2D | null | undefined;
const widths = new Map<string, number>();

/** In pixels. `size` is the font size at the usual size of text. */
export function measureTextWidth(text: string, weight: number, size: number, { scale, fontFamily }: PageFont): number {
  const font = `${weight} ${size * scale}px ${fontFamily}`;
  const known = widths.get(font + text);
  if (known !== undefined) return known;
  pen ??= document.createElement('canvas').getContext('2d');
  if (pen) pen.font = font;
  const width = Math.ceil(pen?.measureText(text).width ?? text.length * size * scale * LETTER_WIDTH);
  widths.set(font + text, width);
  return width;
}
