/**
 * Makes the copy of an image that goes into an export. The copy is rebuilt from what the image shows, so it can't say
 * where a photo was taken, however that was recorded.
 */
import { MAX_IMAGE_BYTES } from '#content/own-cards/card-images.ts';
import { type CardImage, parseImageFile } from '#device/storage/images/image-file.ts';
import { cleanSvg } from './clean-svg.ts';
import { redrawAnimation } from './redraw-animation.ts';
import { encodeImage, type ImageBytes, shrinkToJpeg, withDecodedImage } from './redraw-image.ts';

export interface CleanImage extends Pick<CardImage, 'type' | 'bytes'> {
  /** Whether the original is or may be animated, while this copy is a still. */
  readonly hasLostAnimation: boolean;
}

/** Photos stay in a lossy format, because they'd be ten times the size as PNGs. Everything else becomes a PNG. */
const lossyTypes: Readonly<Record<string, string>> = {
  'image/jpeg': 'image/jpeg',
  'image/webp': 'image/webp',
  'image/avif': 'image/webp',
};

/** An SVG that has to become a PNG is drawn this large, because its own size says nothing about its detail. */
const SVG_LONG_SIDE_PX = 1600;

/** Resolves with `undefined` if this browser can't make a copy. A copy is always small enough to import again. */
export async function cleanImage(image: CardImage): Promise<CleanImage | undefined> {
  const isSvg = image.type === 'image/svg+xml';
  const animation = isSvg ? undefined : await redrawAnimation(image);
  const faithfulCopy = isSvg ? cleanSvg(image.bytes) : animation?.bytes;
  const bytes = isImportable(faithfulCopy) ? faithfulCopy : await redrawStill(image).catch(() => undefined);
  const copy = bytes && (await parseImageFile(bytes));
  if (!copy?.ok) return undefined;
  const hasLostAnimation = animation !== undefined && bytes !== animation.bytes;
  return { type: copy.value.type, bytes: copy.value.bytes, hasLostAnimation };
}

const isImportable = (bytes: ImageBytes | undefined): bytes is ImageBytes =>
  bytes !== undefined && bytes.length <= MAX_IMAGE_BYTES;

const redrawStill = (image: CardImage): Promise<ImageBytes> =>
  withDecodedImage(image, async (element) => {
    const longSide = Math.max(element.naturalWidth, element.naturalHeight);
    const scale = image.type === 'image/svg+xml' ? SVG_LONG_SIDE_PX / longSide : 1;
    const bytes = await encodeImage(element, lossyTypes[image.type] ?? 'image/png', scale).catch(() => undefined);
    return isImportable(bytes) ? bytes : shrinkToJpeg(element);
  });
