/** Makes an image for a card out of what the learner has chosen, pasted or photographed. */
import { failed, type Result } from '#base/result.ts';
import { MAX_IMAGE_BYTES } from '#content/own-cards/card-images.ts';
import { type CardImage, type ImageFileError, parseImageFile } from '#device/storage/image-file.ts';
import { createImageSrc } from './image-url.ts';

/** Larger than any photo of a phone, and small enough to be read into its memory. */
export const MAX_PICKED_IMAGE_BYTES = 50_000_000;
/** Enough to read a photographed whiteboard. */
const LONGEST_SIDE_PIXELS = 2400;
/** A long screenshot keeps this width, so that its text stays legible, as far as a phone's canvas can hold it. */
const SHORTEST_SIDE_PIXELS = 1080;
const LONGEST_CANVAS_PIXELS = 15_000;

/**
 * A photo is drawn anew, which makes it smaller and drops the place where it was taken. So is anything that is too large,
 * or of a kind that only this browser reads. Every other image keeps its bytes.
 */
export async function preparePickedImage(file: Blob): Promise<Result<CardImage, ImageFileError>> {
  if (file.size > MAX_PICKED_IMAGE_BYTES) return failed({ kind: 'image-too-large' });
  const bytes = new Uint8Array(await file.arrayBuffer().catch(() => new ArrayBuffer(0)));
  const image = await parseImageFile(bytes);
  const element = new Image();
  element.src = createImageSrc(image.ok ? image.value : { type: '', bytes });
  try {
    await element.decode();
    const isPhoto =
      image.ok && image.value.type === 'image/jpeg' && (bytes.length > MAX_IMAGE_BYTES / 5 || hasExif(bytes));
    return image.ok && !isPhoto ? image : await parseImageFile(await redrawn(element));
  } catch {
    return failed({ kind: 'not-an-image' });
  } finally {
    URL.revokeObjectURL(element.src);
  }
}

const hasExif = (bytes: Uint8Array): boolean => String.fromCharCode(...bytes.subarray(0, 4096)).includes('Exif\0');

async function redrawn(image: HTMLImageElement): Promise<Uint8Array> {
  const long = Math.max(image.naturalWidth, image.naturalHeight);
  const short = Math.min(image.naturalWidth, image.naturalHeight);
  const wanted = Math.max(LONGEST_SIDE_PIXELS / long, SHORTEST_SIDE_PIXELS / short);
  const scale = Math.min(1, wanted, LONGEST_CANVAS_PIXELS / long);
  const [width = 1, height = 1] = [image.naturalWidth, image.naturalHeight].map((side) => Math.ceil(side * scale));
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d');
  if (!context) return new Uint8Array();
  // JPEG has no transparency, and would make it black.
  context.fillStyle = '#fff';
  context.fillRect(0, 0, width, height);
  context.drawImage(image, 0, 0, width, height);
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/jpeg', 0.85));
  return new Uint8Array((await blob?.arrayBuffer()) ?? new ArrayBuffer(0));
}
