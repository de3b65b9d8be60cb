import { createRequire } from 'node:module';
import type * as Upng from '@pdf-lib/upng';

// Its types describe named exports, but it has only a default one.
const upng = (createRequire(import.meta.url)('@pdf-lib/upng') as { default: typeof Upng }).default;

/** Reduces a PNG file to 256 colours. Pictures of screens have few colours, so the difference is not visible. */
export function toPalettePng(png: Buffer): Buffer {
  const image = upng.decode(new Uint8Array(png).buffer);
  return Buffer.from(upng.encode(upng.toRGBA8(image), image.width, image.height, 256));
}
