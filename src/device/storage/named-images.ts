/** Finds the pictures that the cards of an import name, among the files that came with them. It keeps none in memory. */
import { MAX_IMAGE_BYTES } from '#content/own-cards/card-images.ts';
import { type CardImage, parseImageFile } from './image-file.ts';

/** Resolves with `undefined` if there is no such file, and with `null` if it has more than `mostBytes`. */
export type ReadMediaFile = (name: string, mostBytes: number) => Promise<Uint8Array | null | undefined>;

export interface NamedImage {
  readonly name: string;
  readonly id: string;
  readonly size: number;
}

/** `known` are the pictures of an earlier reading of the same files, which are not read again. */
export function createImageFinder(
  read: ReadMediaFile,
  known: readonly NamedImage[] = [],
): {
  readonly find: (name: string) => Promise<string | undefined>;
  readonly found: () => readonly NamedImage[];
  readonly tooLarge: () => readonly string[];
} {
  const byName = new Map<string, NamedImage | undefined>(known.map((image) => [image.name, image]));
  const tooLarge = new Set<string>();
  return {
    tooLarge: () => [...tooLarge],
    find: async (name) => {
      if (!byName.has(name)) {
        const image = await readNamedImage(name, async (path, mostBytes) => {
          const bytes = await read(path, mostBytes);
          if (bytes === null) tooLarge.add(name);
          return bytes;
        });
        byName.set(name, image && { name, id: image.id, size: image.bytes.length });
      }
      return byName.get(name)?.id;
    },
    found: () => [...byName.values()].filter((image) => image !== undefined),
  };
}

/** Reads these pictures again, one after the other. Throws if one is no longer what it was. */
export async function* readNamedImages(
  images: readonly NamedImage[],
  read: ReadMediaFile,
  onProgress: (fraction: number) => void,
): AsyncGenerator<CardImage> {
  for (const [index, { name, id }] of images.entries()) {
    const image = await readNamedImage(name, read);
    if (image?.id !== id) throw new Error('An image has changed since the preview.');
    onProgress(index / images.length);
    yield image;
  }
}

/** A name may be escaped like an address, or be the picture itself in base64. */
export async function readNamedImage(name: string, read: ReadMediaFile): Promise<CardImage | undefined> {
  const bytes = name.startsWith('data:')
    ? bytesOfDataUrl(name)
    : ((await read(name, MAX_IMAGE_BYTES)) ??
      (name.includes('%') ? await read(unescaped(name), MAX_IMAGE_BYTES) : null));
  const image = bytes && (await parseImageFile(bytes));
  return image?.ok ? image.value : undefined;
}

function bytesOfDataUrl(url: string): Uint8Array | null {
  const base64 = url.slice(url.indexOf(',') + 1).replaceAll(/[\s=]/g, '');
  if (/[^a-z\d+/]/i.test(base64) || base64.length % 4 === 1) return null;
  return Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
}

const unescaped = (name: string): string =>
  name.replaceAll(/(?:%[\da-f]{2})+/gi, (escapes) =>
    new TextDecoder().decode(Uint8Array.from(escapes.split('%').slice(1), (hex) => Number.parseInt(hex, 16))),
  );
