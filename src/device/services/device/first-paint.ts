/** Keeps what the first paint needs in `localStorage`, where `public/boot.js` reads it before anything else runs. */
import type { Settings } from '#study/progress/log/settings.ts';
import { writeWebStorage, readWebStorage } from './web-storage.ts';

/**
 * A copy of the settings, which is there before the log has been read. Each one is an attribute of the page's root
 * element too, so that styles can depend on it.
 */
export type FirstPaint = Partial<Settings> & { readonly isReturning?: boolean };

const paper = { light: '#faf8f3', dark: '#15161a' } as const;

export function readFirstPaint(): FirstPaint {
  try {
    const kept: unknown = JSON.parse(readWebStorage('localStorage', 'firstPaint') ?? '{}');
    return typeof kept === 'object' && kept !== null ? kept : {};
  } catch {
    // The text is not valid, so the first paint follows the system's settings.
    return {};
  }
}

/** Saves a change, and applies it to the page at once. */
export function saveFirstPaint(change: FirstPaint): void {
  const first = { ...readFirstPaint(), ...change };
  showFirstPaint(first);
  // If storage is denied or full, this page looks right, but the next one starts with the default look.
  writeWebStorage('localStorage', 'firstPaint', JSON.stringify(first));
}

function showFirstPaint({ isReturning = false, textSize: text = 'normal', ...look }: FirstPaint): void {
  const page = document.documentElement;
  Object.assign(page.dataset, look, { text });
  page.toggleAttribute('data-returning', isReturning);
  const { theme = 'system' } = look;
  for (const meta of document.querySelectorAll<HTMLMetaElement>('meta[name="theme-color"]')) {
    const ofSystem = meta.matches('[media*=dark]') ? 'dark' : 'light';
    meta.content = paper[theme === 'system' ? ofSystem : theme];
  }
}
