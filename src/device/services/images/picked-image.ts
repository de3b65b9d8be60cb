/** Converts an image that the learner has selected, pasted or photographed into a card image. */
import { failed, type Result } from '#base/result.ts';
import { MAX_IMAGE_BYTES } from '#content/own-cards/card-images.ts';
import { type CardImage, type ImageFileError, parseImageFile } from '#device/storage/image-file.ts';
import { createImageSrc } from './image-url.ts';

/** Larger than any phone photo, but small enough to fit in a phone's memory. */
export const MAX_PICKED_IMAGE_BYTES = 50_000_000;
/** A re-encoded image's long side is scaled down to this, which is enough to read a photo of a whiteboard. */
const TARGET_LONG_SIDE_PX = 2400;
/**
 * The short side isn't scaled below this, so that a long screenshot stays legible, unless the long side would then be
 * too large for a phone's canvas.
 */
const MIN_SHORT_SIDE_PX = 1080;
const MAX_CANVAS_SIDE_PX = 15_000;

/**
 * Re-encodes a photo, which shrinks it and strips its location metadata. Images that are too large, or in a format that
 * only this browser can decode, are re-encoded too. All other images are kept byte for byte.
 */
export async function preparePickedImage(file: Blob): Promise<Result<CardImage, ImageFileError>> {
  if (file.size > MAX_PICKED_IMAGE_BYTES) return failed({ kind: 'image-too-large' });
  const bytes = new Uint8Array(await file.arrayBuffer().catch(() => new ArrayBuffer(0)));
  const image = await parseImageFile(bytes);
  const element = new Image();
  element.src = createImageSrc(image.ok ? image.value : { type: '', bytes });
  try {
    await element.decode();
    // We treat a JPEG as a photo if it's over a fifth of the size limit, or has EXIF metadata.
    const isPhoto =
      image.ok && image.value.type === 'image/jpeg' && (bytes.length > MAX_IMAGE_BYTES / 5 || hasExif(bytes));
    return image.ok && !isPhoto ? image : await parseImageFile(await reencodeAsJpeg(element));
  } catch {
    return failed({ kind: 'not-an-image' });
  } finally {
    URL.revokeObjectURL(element.src);
  }
}

const hasExif = (bytes: Uint8Array): boolean => String.fromCharCode(...bytes.subarray(0, 4096)).includes('Exif\0');

/** Resolves with no bytes if the browser can't encode the image. */
async function reencodeAsJpeg(image: HTMLImageElement): Promise<Uint8Array> {
  const longSide = Math.max(image.naturalWidth, image.naturalHeight);
  const shortSide = Math.min(image.naturalWidth, image.naturalHeight);
  const targetScale = Math.max(TARGET_LONG_SIDE_PX / longSide, MIN_SHORT_SIDE_PX / shortSide);
  const scale = Math.min(1, targetScale, MAX_CANVAS_SIDE_PX / longSide);
  const [width = 1, height = 1] = [image.naturalWidth, image.naturalHeight].map((side) => Math.ceil(side * scale));
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d');
  if (!context) return new Uint8Array();
  // JPEG has no transparency, so transparent pixels would turn black without a white background.
  context.fillStyle = '#fff';
  context.fillRect(0, 0, width, height);
  context.drawImage(image, 0, 0, width, height);
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/jpeg', 0.85));
  return new Uint8Array((await blob?.arrayBuffer()) ?? new ArrayBuffer(0));
}
