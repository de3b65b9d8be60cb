import { signal } from '@preact/signals';

/** Set when the browser agrees to a request that the app has made by itself, so that an open screen can say so. */
export const isPersistenceGranted = signal(false);
