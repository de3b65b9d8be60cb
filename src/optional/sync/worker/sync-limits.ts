/** Sync's limits, which are also documented in docs/formats.md. */

/** The largest single file that sync downloads. It must stay below the 10 MB that Gitea's API serves. */
export const MAX_SYNC_DOWNLOAD_BYTES = 6_000_000;
export const MAX_DECOMPRESSED_FILE_BYTES = 12_000_000;
/**
 * The largest HTTP response that we read. It must exceed 4/3 of `MAX_SYNC_DOWNLOAD_BYTES`, because a file can arrive in
 * base64.
 */
export const MAX_RESPONSE_BYTES = 10_000_000;
/** The maximum number of files in Quorum's folder. The longest accepted log needs about a quarter of this. */
export const MAX_REMOTE_FILES = 10_000;

/**
 * A device keeps appending to its latest file, by uploading it again, until it reaches this length. That's about 400
 * reviews, or 25 KB on the remote once compressed. A lower limit would mean more files to list, and a higher one would
 * mean larger uploads.
 */
export const MAX_APPENDABLE_FILE_CHARACTERS = 120_000;
/**
 * A device keeps adding to one of its own image bundles until it reaches this size, so that images added one at a time
 * don't each create a file. The limit is low because a repository keeps every version of a file.
 */
export const MAX_APPENDABLE_BUNDLE_BYTES = 300_000;
/**
 * The most text that's written to one file. Even at three bytes per character, this stays within
 * `MAX_SYNC_DOWNLOAD_BYTES` and `MAX_DECOMPRESSED_FILE_BYTES`.
 */
export const MAX_SYNC_FILE_CHARACTERS = 1_500_000;
/** Downloaded events are merged whenever their text reaches this length, which limits a sync's memory use. */
export const CHARACTERS_PER_MERGE = 30_000_000;
