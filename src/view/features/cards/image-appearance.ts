/** Inspects a loaded image to decide how to display it legibly. */

export interface ImageAppearance {
  /** The background behind the image, which is the same in both themes. */
  readonly backdrop: 'white' | 'grey' | 'dark';
  /** A tall image would be too narrow to read if it were scaled down to fit the screen. */
  readonly isTall: boolean;
}

/** The image is scaled to a square of this size before its pixels are read. */
const SAMPLE_SIZE_PX = 160;

/**
 * Chooses a backdrop that contrasts with a transparent image: dark if nearly all of its edge pixels are light, grey for
 * a mixture, and otherwise white.
 */
export function computeImageAppearance(image: HTMLImageElement): ImageAppearance {
  const lightEdgeFraction = computeLightEdgeFraction(image);
  const isTall = image.naturalHeight > Math.max(900, 3 * image.naturalWidth);
  if (lightEdgeFraction > 0.9) return { backdrop: 'dark', isTall };
  return { backdrop: lightEdgeFraction > 0.3 ? 'grey' : 'white', isTall };
}

/**
 * Whether this is an SVG file with no absolute width. Such an image takes its container's width, so the container needs
 * a width of its own, or it would collapse.
 */
export function isSvgWithoutWidth({ type, bytes }: { readonly type: string; readonly bytes: Uint8Array }): boolean {
  const [svgTag] = (type === 'image/svg+xml' && /<svg\b[^>]*>/.exec(new TextDecoder().decode(bytes))) || [];
  return svgTag !== undefined && !/\swidth\s*=\s*["'][\d.]+[a-z]*["']/.test(svgTag);
}

/**
 * Returns the fraction of edge pixels that are light, or 0 if the image has no edge pixels. An edge pixel is a visible
 * one next to a transparent one, and only those have to contrast with the backdrop.
 */
function computeLightEdgeFraction(image: HTMLImageElement): number {
  const pixels = readPixels(image);
  // Each pixel takes four bytes: red, green, blue and alpha. An offset outside the array counts as visible.
  const isVisible = (offset: number): boolean => (pixels[offset + 3] ?? 255) > 32;
  let edgeCount = 0;
  let lightCount = 0;
  for (let offset = 0; offset < pixels.length; offset += 4) {
    // Skip a pixel if it's transparent, or if its left, right, upper and lower neighbours are all visible.
    if (
      !isVisible(offset) ||
      [-4, 4, -4 * SAMPLE_SIZE_PX, 4 * SAMPLE_SIZE_PX].every((neighbourOffset) => isVisible(offset + neighbourOffset))
    ) {
      continue;
    }
    edgeCount++;
    // The weighted sum approximates the pixel's brightness, from 0 to 255.
    if (0.3 * (pixels[offset] ?? 0) + 0.6 * (pixels[offset + 1] ?? 0) + 0.1 * (pixels[offset + 2] ?? 0) > 200) {
      lightCount++;
    }
  }
  return edgeCount === 0 ? 0 : lightCount / edgeCount;
}

function readPixels(image: HTMLImageElement): ArrayLike<number> {
  const canvas = Object.assign(document.createElement('canvas'), { width: SAMPLE_SIZE_PX, height: SAMPLE_SIZE_PX });
  const context = canvas.getContext('2d', { willReadFrequently: true });
  try {
    context?.drawImage(image, 0, 0, SAMPLE_SIZE_PX, SAMPLE_SIZE_PX);
    return context?.getImageData(0, 0, SAMPLE_SIZE_PX, SAMPLE_SIZE_PX).data ?? [];
  } catch {
    // Some browsers block reading the pixels of an SVG file that contains HTML. It then gets a white backdrop.
    return [];
  }
}
