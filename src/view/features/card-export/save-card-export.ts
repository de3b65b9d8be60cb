import { formatCount } from '#base/plural.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import type { StudyCard } from '#study/cards/study-card.ts';
import { buildFileWithImages } from '#device/services/images/image-files.ts';
import type { ExportedFile } from '#device/services/optional-features.ts';
import type { Services } from '#device/services/services.ts';
import { describeBackupError } from '#view/features/backup/backup-messages.ts';
import { formatImageCountSuffix, describeUnexportedImages } from '#view/features/backup/image-messages.ts';
import type { CommandOutcome } from '#view/features/backup/outcome-notice.tsx';
import { saveFile } from '#view/features/files/save-file.ts';
import { describeDownloadFailure } from '#view/features/page/download-failure.tsx';

const LOAD_FAILED_MESSAGE = 'Couldn’t load the export. Go online, reload the page and try again.';

/** Loads the exporter on demand and saves the file. Resolves to `null` if the learner cancels. */
export async function saveCardExport(
  { device, images, optional }: Services,
  cards: readonly StudyCard[],
  rows: ReadonlyMap<string, CardRow>,
  deckNamesByCard: ReadonlyMap<string, string>,
): Promise<CommandOutcome | null> {
  const modules = await Promise.all([
    optional.loadCardExporter(),
    import('#device/services/images/clean-image.ts'),
  ]).catch(() => null);
  if (!modules) return { isSuccess: false, message: await describeDownloadFailure(device, LOAD_FAILED_MESSAGE) };
  const [exporter, { cleanImage }] = modules;
  const cardExport = exporter.exportCards(cards, rows, deckNamesByCard);
  // The callback below captures the text files, so that they can be checked against the import limits.
  let textFiles: readonly ExportedFile[] = [];
  let stillCount = 0;
  const file = await buildFileWithImages(
    images,
    cardExport.images,
    cardExport.name,
    (imageNames) => (textFiles = cardExport.buildFiles(imageNames)),
    async (image) => {
      const copy = await cleanImage(image);
      if (copy?.hasLostAnimation) stillCount++;
      return copy;
    },
  );
  if (!file.ok) return { isSuccess: false, message: describeBackupError(file.error) };
  const { name, content, images: imageCount, missing: missingImageCount, leftOut: leftOutCount } = file.value;
  if (!(await saveFile(device, name, 'text/plain', content))) return null;
  const canBeReimported = exporter.isWithinImportLimits(cardExport.count, textFiles);
  const sentences = [
    `Saved ${formatCount(cardExport.count, 'card')}${formatImageCountSuffix(imageCount)} as ${name}.${describeUnexportedImages(file.value)}`,
    leftOutCount > 0 &&
      `It leaves out ${formatCount(leftOutCount, 'image')} whose location data this browser can’t remove.`,
    stillCount > 0 && `Any animation in ${formatCount(stillCount, 'image')} is reduced to its first frame.`,
    typeof content !== 'string' && 'Anki needs it unzipped.',
    imageCount > 0 && 'Copy the files in “pictures” into your Anki profile’s “collection.media” folder.',
    textFiles.length > 1
      ? 'In Anki, choose File, Import for each text file, with the note type that’s in its name.'
      : `In Anki, choose File, Import, with the note type “${textFiles[0]?.type}”.`,
    'Anki keeps notes from an earlier export as they are. To overwrite them and their tags, set “Existing notes” to “Update”.',
    !canBeReimported && 'The file is too large for Quorum, so export fewer cards at a time for a colleague.',
  ];
  return {
    isSuccess: true,
    isPartial: missingImageCount + leftOutCount > 0,
    message: sentences.filter(Boolean).join(' '),
  };
}
