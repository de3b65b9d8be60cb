import { useRef, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { imageMarkdown } from '#content/own-cards/card-images.ts';
import type { ImageFileError } from '#device/services/images/image-service.ts';
import { MAX_PICKED_IMAGE_BYTES, preparePickedImage } from '#device/services/images/picked-image.ts';
import { removeUnusedImages } from '#device/services/images/unused-images.ts';
import { useServices } from '#device/services/services.ts';
import { describeBackupError, formatMegabytes } from '#view/features/backup/backup-messages.ts';

const refusals: Readonly<Record<ImageFileError['kind'], string>> = {
  'not-an-image': 'is damaged, or isn’t an image this browser can read. PNG, JPEG, GIF, WebP and SVG work everywhere.',
  'image-too-large': `is too large. Choose an image of at most ${formatMegabytes(MAX_PICKED_IMAGE_BYTES)}.`,
};

/** Stores the pictures of a card that is being written. They are stored at once, so that its draft can name them. */
export function useDraftImages() {
  const services = useServices();
  const { images } = services;
  const [isAdding, setAdding] = useState(false);
  const added = useRef<string[]>([]);
  const store = async (files: readonly File[]): Promise<{ readonly markdown: string; readonly words: string }> => {
    const picked = [];
    for (const file of files) {
      const image = await preparePickedImage(file);
      if (!image.ok) return { markdown: '', words: `“${file.name}” ${refusals[image.error.kind]}` };
      picked.push(image.value);
    }
    const stored = await images.add(picked);
    if (!stored.ok) return { markdown: '', words: describeBackupError(stored.error) };
    added.current.push(...stored.value);
    return {
      markdown: picked.map(({ id }) => imageMarkdown(id)).join('\n'),
      words: `Added ${formatCount(picked.length, 'image')}. You can describe an image between its square brackets.`,
    };
  };
  return {
    isAdding,
    /** Resolves with the text that names the pictures, which is empty if they were refused, and a sentence about it. */
    add: (files: readonly File[]): ReturnType<typeof store> => {
      setAdding(true);
      return store(files).finally(() => setAdding(false));
    },
    /** Removes the pictures that were added in this form and that neither a card nor a draft names. */
    removeUnused: (): void => void removeUnusedImages(services, added.current),
  };
}
