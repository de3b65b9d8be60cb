/** Finds out from a loaded picture what it needs in order to be legible. */

export interface ImageAppearance {
  /** What lies behind the picture, in both themes. */
  readonly backdrop: 'white' | 'grey' | 'dark';
  /** A tall picture would be too narrow to read if all of it had to fit the screen. */
  readonly isTall: boolean;
}

const SAMPLE_PIXELS = 160;

export function computeImageAppearance(image: HTMLImageElement): ImageAppearance {
  const share = lightShareOfOutlines(image);
  const isTall = image.naturalHeight > Math.max(900, 3 * image.naturalWidth);
  if (share > 0.9) return { backdrop: 'dark', isTall };
  return { backdrop: share > 0.3 ? 'grey' : 'white', isTall };
}

/** An SVG file without a width of its own takes that of its box, which would otherwise shrink to nothing. */
export function isSvgWithoutWidth({ type, bytes }: { readonly type: string; readonly bytes: Uint8Array }): boolean {
  const [tag] = (type === 'image/svg+xml' && /<svg\b[^>]*>/.exec(new TextDecoder().decode(bytes))) || [];
  return tag !== undefined && !/\swidth\s*=\s*["'][\d.]+[a-z]*["']/.test(tag);
}

/** Only the ink that borders on transparency has to stand out from the backdrop. */
function lightShareOfOutlines(image: HTMLImageElement): number {
  const pixels = pixelsOf(image);
  const isInk = (at: number): boolean => (pixels[at + 3] ?? 255) > 32;
  let outlines = 0;
  let light = 0;
  for (let at = 0; at < pixels.length; at += 4) {
    if (!isInk(at) || [-4, 4, -4 * SAMPLE_PIXELS, 4 * SAMPLE_PIXELS].every((step) => isInk(at + step))) continue;
    outlines++;
    if (0.3 * (pixels[at] ?? 0) + 0.6 * (pixels[at + 1] ?? 0) + 0.1 * (pixels[at + 2] ?? 0) > 200) light++;
  }
  return outlines === 0 ? 0 : light / outlines;
}

function pixelsOf(image: HTMLImageElement): ArrayLike<number> {
  const canvas = Object.assign(document.createElement('canvas'), { width: SAMPLE_PIXELS, height: SAMPLE_PIXELS });
  const context = canvas.getContext('2d', { willReadFrequently: true });
  try {
    context?.drawImage(image, 0, 0, SAMPLE_PIXELS, SAMPLE_PIXELS);
    return context?.getImageData(0, 0, SAMPLE_PIXELS, SAMPLE_PIXELS).data ?? [];
  } catch {
    // Some browsers let nobody read the pixels of an SVG file that holds HTML. It then lies on white.
    return [];
  }
}
