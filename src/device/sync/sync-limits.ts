/** The limits of sync, which docs/formats.md states too. */

/** The largest file that is downloaded. Gitea hands out no more than 10 MB through its API. */
export const MAX_SYNC_DOWNLOAD_BYTES = 6_000_000;
/** The most that a file may hold once it is decompressed. */
export const MAX_DECOMPRESSED_FILE_BYTES = 12_000_000;
/** The longest answer that is read. It has room for the largest file in base64. */
export const MAX_RESPONSE_BYTES = 10_000_000;
/** The most files that are listed. The longest log that Quorum accepts needs about a quarter of them. */
export const MAX_REMOTE_FILES = 10_000;

/**
 * A device rewrites its last file until that holds this much, which is about 400 reviews or 25 KB in the storage. A
 * smaller number would make the list of files longer, and a larger one each upload.
 */
export const MAX_APPENDABLE_FILE_CHARACTERS = 120_000;
/**
 * A device adds to a bundle that it has written until that is this large, so that pictures which come one by one do not
 * each make a file. A repository keeps every version, which is why the number is not larger.
 */
export const MAX_APPENDABLE_BUNDLE_BYTES = 300_000;
/** The most that is written into one file. Even at three bytes for a character, it stays below the limits above. */
export const MAX_SYNC_FILE_CHARACTERS = 1_500_000;
/** Downloaded events are merged whenever their text has grown this long, which limits the memory that a sync needs. */
export const CHARACTERS_PER_MERGE = 30_000_000;
