import { signal } from '@preact/signals';

/**
 * `idle-tasks.ts` sets this to true after start-up, unless the app is installed. It starts false so that loading the
 * install banner's code never delays the first question or card.
 */
export const isInstallBannerDue = signal(false);
