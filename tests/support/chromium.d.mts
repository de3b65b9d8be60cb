/** The path of an installed Chromium, or `undefined`. Throws if CHROME_PATH is set to something that cannot be run. */
export function findChromium(): Promise<string | undefined>;
/** The path of a Chromium. Installs one if there is none. */
export function ensureChromium(): Promise<string>;
/** The path of a headless Chromium, which is quicker, or else of any Chromium. Installs one if there is none. */
export function ensureHeadlessChromium(): Promise<string>;
/** Installs the font that phones use, if it's missing and can be installed. */
export function ensurePhoneFont(): void;
