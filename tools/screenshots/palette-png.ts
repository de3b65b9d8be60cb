import { createRequire } from 'node:module';
import type * as Upng from '@pdf-lib/upng';

// The package's types declare named exports, but it only has a default export.
const upng = (createRequire(import.meta.url)('@pdf-lib/upng') as { default: typeof Upng }).default;

/** Reduces a PNG file to 256 colours. Screenshots have few colours, so the difference isn't visible. */
export function toPalettePng(png: Buffer): Buffer {
  const image = upng.decode(new Uint8Array(png).buffer);
  return Buffer.from(upng.encode(upng.toRGBA8(image), image.width, image.height, 256));
}
