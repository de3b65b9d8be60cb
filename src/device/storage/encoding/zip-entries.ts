import { BlobReader, configure, type FileEntry, ZipReader } from '@zip.js/zip.js/lib/zip-core-native.js';

configure({ useWebWorkers: false });

/** Lists the files in a ZIP archive, without its folders. Rejects if the archive is damaged. */
export async function listZipFiles(archive: Blob): Promise<readonly FileEntry[]> {
  // By default, zip.js rejects a whole archive for one absolute name, such as the `/` entry in a folder downloaded from
  // Dropbox. That protects programs that extract to disk, which we never do.
  const entries = await new ZipReader(new BlobReader(archive), { filenameValidation: 'tolerant' }).getEntries();
  return entries.filter((entry) => !entry.directory);
}
