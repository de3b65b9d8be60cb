import type { DatabaseDependencies } from './database/database.ts';
import { newToken } from './new-token.ts';

/** The database's dependencies in a browser, for both pages and workers. */
export const browserDependencies: DatabaseDependencies = {
  newToken,
  setTimer: (callback, ms) => {
    const timer = setTimeout(callback, ms);
    return () => clearTimeout(timer);
  },
  onPageLeave: (callback) => {
    addEventListener('pagehide', callback);
    return () => removeEventListener('pagehide', callback);
  },
};
