/** Finds the images that imported cards refer to by name, among the accompanying files. No image is kept in memory. */
import { MAX_IMAGE_BYTES } from '#content/own-cards/card-images.ts';
import { type CardImage, parseImageFile } from './image-file.ts';

/** Resolves with `undefined` if the file doesn't exist, and with `null` if it's larger than `maxBytes`. */
export type ReadMediaFile = (name: string, maxBytes: number) => Promise<Uint8Array | null | undefined>;

export interface NamedImage {
  readonly name: string;
  readonly id: string;
  /** In bytes. */
  readonly size: number;
}

/**
 * Returns a finder that reads each name only once. `find` resolves a name to an image ID, or to `undefined` if there's
 * no usable image. `found` lists the images found so far, and `tooLarge` the names of files that were over the size
 * limit. `cachedImages` come from an earlier pass over the same files, and aren't read again.
 */
export function createImageFinder(
  readFile: ReadMediaFile,
  cachedImages: readonly NamedImage[] = [],
): {
  readonly find: (name: string) => Promise<string | undefined>;
  /** Lists the images found so far, and the names of those that are too large to import. */
  readonly list: () => { readonly images: readonly NamedImage[]; readonly largeImages: readonly string[] };
} {
  const imagesByName = new Map<string, NamedImage | undefined>(cachedImages.map((image) => [image.name, image]));
  const tooLargeNames = new Set<string>();
  return {
    find: async (name) => {
      if (!imagesByName.has(name)) {
        const image = await readNamedImage(name, async (path, maxBytes) => {
          const bytes = await readFile(path, maxBytes);
          if (bytes === null) tooLargeNames.add(name);
          return bytes;
        });
        imagesByName.set(name, image && { name, id: image.id, size: image.bytes.length });
      }
      return imagesByName.get(name)?.id;
    },
    list: () => ({
      images: [...imagesByName.values()].filter((image) => image !== undefined),
      largeImages: [...tooLargeNames],
    }),
  };
}

/** Reads the images again, one at a time. Throws if any of them has changed. */
export async function* readNamedImages(
  images: readonly NamedImage[],
  readFile: ReadMediaFile,
  onProgress: (fraction: number) => void,
): AsyncGenerator<CardImage> {
  for (const [index, { name, id }] of images.entries()) {
    const image = await readNamedImage(name, readFile);
    if (image?.id !== id) throw new Error('An image has changed since the preview.');
    onProgress(index / images.length);
    yield image;
  }
}

/**
 * Returns `undefined` if the image is missing, too large or not a supported type. `name` is either a base64 `data:` URL
 * or a file name. A file name is tried as it is, and then percent-decoded.
 */
export async function readNamedImage(name: string, readFile: ReadMediaFile): Promise<CardImage | undefined> {
  const bytes = name.startsWith('data:')
    ? decodeDataUrl(name)
    : ((await readFile(name, MAX_IMAGE_BYTES)) ??
      (name.includes('%') ? await readFile(percentDecode(name), MAX_IMAGE_BYTES) : null));
  const image = bytes && (await parseImageFile(bytes));
  return image?.ok ? image.value : undefined;
}

function decodeDataUrl(url: string): Uint8Array | null {
  const base64 = url.slice(url.indexOf(',') + 1).replaceAll(/[\s=]/g, '');
  // Rule out the input that would make `atob` throw.
  if (/[^a-z\d+/]/i.test(base64) || base64.length % 4 === 1) return null;
  return Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
}

/** Unlike `decodeURIComponent`, this doesn't throw on invalid input. */
const percentDecode = (name: string): string =>
  name.replaceAll(/(?:%[\da-f]{2})+/gi, (escapes) =>
    new TextDecoder().decode(Uint8Array.from(escapes.split('%').slice(1), (hex) => Number.parseInt(hex, 16))),
  );
