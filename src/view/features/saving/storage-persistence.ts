import { signal } from '@preact/signals';

/**
 * Set when the browser grants the app's automatic request for persistent storage, so that an open screen can show it.
 */
export const isPersistenceGranted = signal(false);
