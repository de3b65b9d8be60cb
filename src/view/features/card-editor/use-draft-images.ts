import { useRef, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { imageMarkdown } from '#content/own-cards/card-images.ts';
import type { ImageFileError } from '#device/storage/images/image-file.ts';
import { MAX_PICKED_IMAGE_BYTES, preparePickedImage } from '#device/services/images/picked-image.ts';
import { removeUnusedImages } from '#device/services/images/unused-images.ts';
import { useServices } from '#device/services/services.ts';
import { describeBackupError, formatMegabytes } from '#view/features/backup/backup-messages.ts';

const rejectionReasons: Readonly<Record<ImageFileError['kind'], string>> = {
  'not-an-image': 'is damaged, or isn’t an image this browser can read. PNG, JPEG, GIF, WebP and SVG work everywhere.',
  'image-too-large': `is too large. Choose an image of at most ${formatMegabytes(MAX_PICKED_IMAGE_BYTES)}.`,
};

/** Stores the images for a card that's being edited. They're stored at once, so that the draft can refer to them. */
export function useDraftImages() {
  const services = useServices();
  const { images } = services;
  const [isAdding, setAdding] = useState(false);
  const addedIds = useRef<string[]>([]);
  const storeImages = async (
    files: readonly File[],
  ): Promise<{ readonly markdown: string; readonly words: string }> => {
    const preparedImages = [];
    for (const file of files) {
      const image = await preparePickedImage(file);
      if (!image.ok) return { markdown: '', words: `“${file.name}” ${rejectionReasons[image.error.kind]}` };
      preparedImages.push(image.value);
    }
    const result = await images.add(preparedImages);
    if (!result.ok) return { markdown: '', words: describeBackupError(result.error) };
    addedIds.current.push(...result.value);
    return {
      markdown: preparedImages.map(({ id }) => imageMarkdown(id)).join('\n'),
      words: `Added ${formatCount(preparedImages.length, 'image')}. You can describe an image between its square brackets.`,
    };
  };
  return {
    isAdding,
    /**
     * Resolves to the images' Markdown and a status message (`words`). If any file is rejected or storing fails, no
     * images are added, and the Markdown is empty.
     */
    add: (files: readonly File[]): ReturnType<typeof storeImages> => {
      setAdding(true);
      return storeImages(files).finally(() => setAdding(false));
    },
    /** Removes the images that were added in this form, but that no card or draft refers to. */
    removeUnused: (): void => void removeUnusedImages(services, addedIds.current),
  };
}
