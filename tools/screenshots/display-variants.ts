import type { Page } from '@playwright/test';

/** A screen size and theme. Every scene is captured in each variant. */
export interface DisplayVariant {
  readonly name: `${'wide' | 'phone'}-${'light' | 'dark'}`;
  readonly width: number;
  readonly height: number;
  readonly colorScheme: 'light' | 'dark';
  /** Whether the screen has touch input instead of a mouse and a keyboard. */
  readonly isTouch: boolean;
}

const phone = { width: 360, height: 740, isTouch: true };
const wide = { width: 1280, height: 800, isTouch: false };

/** Touch screens come last, because Chromium can't switch back from touch to a mouse. */
export const displayVariants: readonly DisplayVariant[] = [
  { name: 'wide-light', ...wide, colorScheme: 'light' },
  { name: 'wide-dark', ...wide, colorScheme: 'dark' },
  { name: 'phone-light', ...phone, colorScheme: 'light' },
  { name: 'phone-dark', ...phone, colorScheme: 'dark' },
];

/** Applies the variant's size, theme and input method to an open page. */
export async function applyDisplayVariant(
  page: Page,
  { width, height, colorScheme, isTouch }: DisplayVariant,
): Promise<void> {
  if (isTouch) {
    const devTools = await page.context().newCDPSession(page);
    await devTools.send('Emulation.setTouchEmulationEnabled', { enabled: true });
  }
  await page.setViewportSize({ width, height });
  await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
}
