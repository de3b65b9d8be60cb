export const LARGEST_FILE_MEGABYTES = 20;
export const LARGEST_FILE_BYTES = LARGEST_FILE_MEGABYTES * 2 ** 20;
export const MOST_CARDS = 20_000;

/** Leaves room for answers that run over several rows. A longer file is refused before its cards are counted. */
export const MOST_ROWS = 5 * MOST_CARDS;

/** No more columns than these are offered. */
export const MOST_COLUMNS = 100;

/** Long work calls this with the fraction that is done, so that its caller can let the page respond. */
export type Pause = (fraction: number) => Promise<void>;
