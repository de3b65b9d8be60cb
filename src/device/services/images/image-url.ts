import { toBase64 } from '#device/sync/base64.ts';
import type { CardImage } from './image-service.ts';

/**
 * An address for an `img` element, to be given back with `URL.revokeObjectURL`. An SVG file may hold scripts, which would
 * run as this site if somebody opened its `blob:` address in a tab, so it gets a `data:` address, which belongs to no site.
 */
export const createImageSrc = ({ type, bytes }: Pick<CardImage, 'type' | 'bytes'>): string =>
  type === 'image/svg+xml'
    ? `data:${type};base64,${toBase64(bytes)}`
    : URL.createObjectURL(new Blob([bytes], { type }));
