/** The size limit for text files. Anki packages have their own limit, `MAX_PACKAGE_BYTES`. */
export const MAX_IMPORT_FILE_MEGABYTES = 20;
export const MAX_IMPORT_FILE_BYTES = MAX_IMPORT_FILE_MEGABYTES * 2 ** 20;
export const MAX_PACKAGE_BYTES = 2_000_000_000;
/**
 * The limit for a package's database, which holds its notes and reviews but not its images. Anki's own sync doesn't
 * accept a larger one either.
 */
export const MAX_COLLECTION_BYTES = 300 * 2 ** 20;
export const MAX_IMPORT_CARDS = 20_000;

/** Leaves room for answers that span several rows. A longer file is rejected before its cards are counted. */
export const MAX_IMPORT_ROWS = 5 * MAX_IMPORT_CARDS;

/** The maximum length of any header except `#columns`, because headers such as `#tags` are copied to every row. */
export const MAX_HEADER_CHARACTERS = 1000;

/** Any further columns are ignored. */
export const MAX_IMPORT_COLUMNS = 100;

/** Any further cells are joined into one, because every guess about a table goes through its rows' cells. */
export const MAX_ROW_CELLS = 10 * MAX_IMPORT_COLUMNS;

/** Long-running work calls this with the fraction that it has completed. */
export type ReportProgress = (fraction: number) => void;
