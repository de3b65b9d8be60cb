/**
 * Sentence fragments about images in backups and exports. Each function returns either '' or text with a leading space,
 * ready to append to a message.
 */
import { formatCount } from '#base/plural.ts';
import type { MissingBackupImages } from '#device/services/backup/backup-with-images.ts';
import type { FileWithImages, StoreImagesResult } from '#device/services/images/image-files.ts';
import type { StorageError } from '#device/storage/progress-store.ts';

/** Returns, for example, " and 3 images". */
export const formatImageCountSuffix = (count: number): string =>
  count > 0 ? ` and ${formatCount(count, 'image')}` : '';

export const describeUnexportedImages = ({ missing: missingCount }: Pick<FileWithImages, 'missing'>): string =>
  missingCount > 0 ? ` It’s missing ${formatCount(missingCount, 'image')} that this device doesn’t have.` : '';

export const describeRestoredImages = ({ added: addedImages, damaged: damagedCount }: StoreImagesResult): string =>
  (addedImages.length > 0 ? ` Added ${formatCount(addedImages.length, 'image')}.` : '') +
  (damagedCount > 0
    ? ` Skipped ${formatCount(damagedCount, 'damaged image')}, which another backup may still have.`
    : '');

/** Keyed by the kind of backup: a `text` file, a ZIP `archive` or an automatic snapshot (`copy`). */
const missingImageReasons: Readonly<Record<MissingBackupImages['source'], string>> = {
  text: 'because this file contains only text. Choose the backup’s ZIP file instead. If you’ve unzipped it, compress its folder again, with “pictures” in it.',
  archive:
    'because this ZIP file is incomplete. Choose the original ZIP file instead, or a backup from a device that shows the images.',
  copy: 'because the copies on this device contain only text. To get images back, restore a ZIP backup.',
};

export const describeUnrestoredImages = ({ count, source }: MissingBackupImages): string =>
  count > 0 ? ` ${formatCount(count, 'image is', 'images are')} missing, ${missingImageReasons[source]}` : '';

/** Returns sentences with a leading space, ready to append to the report on a backup that only has its text. */
export const describeUnsavedImages = ({ kind }: StorageError): string =>
  kind === 'quota'
    ? ' It doesn’t include your images, because this device is out of space. Free up some space, then save another backup.'
    : ' It doesn’t include your images, because they couldn’t be read. Try saving another backup.';
