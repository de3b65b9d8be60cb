import { signal } from '@preact/signals';

/** Set once the start is over, so that neither the first question nor the first card waits for the line's code. */
export const isInstallBannerDue = signal(false);
