export type { CardImage, ImageFileError } from '#device/storage/image-file.ts';
export type { ImageError, ImageStore } from '#device/storage/image-store.ts';
