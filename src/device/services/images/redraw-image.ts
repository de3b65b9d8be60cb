/** Decodes and encodes images with the browser's codecs. A canvas only holds pixels, so no metadata gets through. */
import type { CardImage } from '#device/storage/images/image-file.ts';
import { createImageSrc } from './image-url.ts';

export type ImageBytes = CardImage['bytes'];

export interface PixelSize {
  readonly width: number;
  readonly height: number;
}

/** A shrunk image's long side is scaled down to this, which is enough to read a photo of a whiteboard. */
const TARGET_LONG_SIDE_PX = 2400;
/**
 * The short side isn't scaled below this, so that a long screenshot stays legible, unless the long side would then be
 * too large for a phone's canvas.
 */
const MIN_SHORT_SIDE_PX = 1080;
const MAX_CANVAS_SIDE_PX = 15_000;
const ENCODER_QUALITY = 0.85;

/** Passes the decoded image to `use`, turned the right way up. Rejects if the browser can't decode it. */
export async function withDecodedImage<Value>(
  image: Pick<CardImage, 'type' | 'bytes'>,
  use: (element: HTMLImageElement) => Promise<Value>,
): Promise<Value> {
  const element = new Image();
  element.src = createImageSrc(image);
  try {
    await element.decode();
    return await use(element);
  } finally {
    URL.revokeObjectURL(element.src);
  }
}

export const scaleImageSize = ({ naturalWidth, naturalHeight }: HTMLImageElement, scale: number): PixelSize => ({
  width: Math.ceil(naturalWidth * scale),
  height: Math.ceil(naturalHeight * scale),
});

/** Throws if the canvas would be too large for this device. */
export function drawOnCanvas(
  source: CanvasImageSource,
  { width, height }: PixelSize,
  background = 'transparent',
): CanvasRenderingContext2D {
  const context = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d');
  if (!context) throw new RangeError('The canvas is too large.');
  context.fillStyle = background;
  context.fillRect(0, 0, width, height);
  context.drawImage(source, 0, 0, width, height);
  return context;
}

/** A browser that can't write `type` writes a PNG. Rejects if it can't encode the image at all. */
export async function encodeImage(image: HTMLImageElement, type: string, scale = 1): Promise<ImageBytes> {
  // JPEG has no transparency, so transparent pixels would turn black without a white background.
  const { canvas } = drawOnCanvas(image, scaleImageSize(image, scale), type === 'image/jpeg' ? '#fff' : undefined);
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, type, ENCODER_QUALITY));
  // Safari limits the memory of all canvases together, and is slow to collect unused ones.
  canvas.width = 0;
  if (!blob) throw new RangeError('The image can’t be encoded.');
  return new Uint8Array(await blob.arrayBuffer());
}

export function shrinkToJpeg(image: HTMLImageElement): Promise<ImageBytes> {
  const longSide = Math.max(image.naturalWidth, image.naturalHeight);
  const shortSide = Math.min(image.naturalWidth, image.naturalHeight);
  const targetScale = Math.max(TARGET_LONG_SIDE_PX / longSide, MIN_SHORT_SIDE_PX / shortSide);
  return encodeImage(image, 'image/jpeg', Math.min(1, targetScale, MAX_CANVAS_SIDE_PX / longSide));
}
