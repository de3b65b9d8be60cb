import { signal } from '@preact/signals';

/**
 * Set after start-up, unless the app is installed, so that the banner's code never delays the first question or card.
 */
export const isInstallBannerDue = signal(false);
