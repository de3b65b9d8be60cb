import { signal } from '@preact/signals';

/** How much of the current rebuild of the progress rows is done, from 0 to 1. It's 1 if no rebuild is running. */
export const rebuildFraction = signal(1);
