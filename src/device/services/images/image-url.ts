import { toBase64 } from '#device/storage/encoding/base64.ts';
import type { CardImage } from '#device/storage/images/image-file.ts';

/**
 * Returns a URL for an `img` element. Release it with `URL.revokeObjectURL`. An SVG can contain scripts, which would
 * run with this site's origin if someone opened its `blob:` URL in a tab, so it gets a `data:` URL, which has an opaque
 * origin.
 */
export const createImageSrc = ({ type, bytes }: Pick<CardImage, 'type' | 'bytes'>): string =>
  type === 'image/svg+xml'
    ? `data:${type};base64,${toBase64(bytes)}`
    : URL.createObjectURL(new Blob([bytes], { type }));
