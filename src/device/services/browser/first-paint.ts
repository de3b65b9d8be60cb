/** Stores what the first paint needs in `localStorage`, where `public/boot.js` reads it before anything else runs. */
import { parseJsonOrNull } from '#base/parse-json.ts';
import type { Settings } from '#study/progress/log/settings.ts';
import { writeWebStorage, readWebStorage } from './web-storage.ts';

/**
 * A copy of the settings that's available before the log has been read. Each setting is also a `data-` attribute on the
 * root element, so that styles can depend on it (`textSize` becomes `data-text`). `isReturning` is whether anyone has
 * studied on this device before.
 */
export type FirstPaint = Partial<Settings> & { readonly isReturning?: boolean };

/**
 * The page's background colour in each theme, for the `theme-color` meta tags. Keep these in sync with `--paper` in
 * `tokens.css`, and with `public/boot.js`, `index.html` and `build/site/web-manifest.ts`.
 */
const themeColours = { light: '#faf8f3', dark: '#15161a' } as const;

export function readFirstPaint(): FirstPaint {
  const savedValue = parseJsonOrNull(readWebStorage('localStorage', 'firstPaint'));
  return typeof savedValue === 'object' && savedValue !== null ? savedValue : {};
}

/** Saves a change, and applies it to the page immediately. */
export function saveFirstPaint(change: FirstPaint): void {
  const firstPaint = { ...readFirstPaint(), ...change };
  applyFirstPaint(firstPaint);
  // If storage is blocked or full, this page still looks right, but the next one starts with the default appearance.
  writeWebStorage('localStorage', 'firstPaint', JSON.stringify(firstPaint));
}

/** `public/boot.js` sets the same attributes before the app loads, so keep the two in sync. */
function applyFirstPaint({ isReturning = false, textSize = 'normal', ...otherSettings }: FirstPaint): void {
  const root = document.documentElement;
  Object.assign(root.dataset, otherSettings, { text: textSize });
  root.toggleAttribute('data-returning', isReturning);
  const { theme = 'system' } = otherSettings;
  for (const meta of document.querySelectorAll<HTMLMetaElement>('meta[name="theme-color"]')) {
    const systemTheme = meta.matches('[media*=dark]') ? 'dark' : 'light';
    meta.content = themeColours[theme === 'system' ? systemTheme : theme];
  }
}
