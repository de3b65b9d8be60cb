/** Converts an image that the learner has selected, pasted or photographed into a card image. */
import { failed, type Result } from '#base/result.ts';
import { type CardImage, type ImageFileError, parseImageFile } from '#device/storage/images/image-file.ts';
import { shrinkToJpeg, withDecodedImage } from './redraw-image.ts';

/** Larger than any phone photo, but small enough to fit in a phone's memory. */
export const MAX_PICKED_IMAGE_BYTES = 50_000_000;

/**
 * Shrinks a JPEG, because it's usually a photo. Images that are too large, or in a format that only this browser can
 * decode, become JPEGs too. All other images are kept byte for byte.
 */
export async function preparePickedImage(file: Blob): Promise<Result<CardImage, ImageFileError>> {
  if (file.size > MAX_PICKED_IMAGE_BYTES) return failed({ kind: 'image-too-large' });
  const bytes = new Uint8Array(await file.arrayBuffer().catch(() => new ArrayBuffer(0)));
  const image = await parseImageFile(bytes);
  return withDecodedImage(image.ok ? image.value : { type: '', bytes }, async (element) =>
    image.ok && image.value.type !== 'image/jpeg' ? image : parseImageFile(await shrinkToJpeg(element)),
  ).catch(() => failed({ kind: 'not-an-image' }));
}
