export const MAX_IMPORT_FILE_MEGABYTES = 20;
export const MAX_IMPORT_FILE_BYTES = MAX_IMPORT_FILE_MEGABYTES * 2 ** 20;
export const MAX_PACKAGE_BYTES = 2_000_000_000;
/** The database of a package, which has its notes and reviews but no pictures. Anki's own sync takes no larger one either. */
export const MAX_COLLECTION_BYTES = 300 * 2 ** 20;
export const MAX_IMPORT_CARDS = 20_000;

/** Leaves room for answers that run over several rows. A longer file is refused before its cards are counted. */
export const MAX_IMPORT_ROWS = 5 * MAX_IMPORT_CARDS;

/** Every row repeats the tags and the note type of the headers. Only the names of the columns may be longer. */
export const MAX_HEADER_CHARACTERS = 1000;

/** No more columns than these are read. */
export const MAX_IMPORT_COLUMNS = 100;

/** Long work calls this with the fraction that is done, so that its caller can let the page respond. */
export type YieldWithProgress = (fraction: number) => Promise<void>;
