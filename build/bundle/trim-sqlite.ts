/**
 * Removes two things from the SQLite package: the URLs of two storage workers that we don't use, so that the bundler
 * doesn't ship them, and the branch that caches its WebAssembly where other sites can detect it.
 */
import type { Plugin } from 'vite';

export function trimSqlitePlugin(): Plugin {
  return {
    name: 'quorum:sqlite-alone',
    enforce: 'pre',
    transform: {
      filter: { id: /@sqlite\.org\/sqlite-wasm\//, code: 'new Worker(' },
      handler: (code) =>
        code
          .replaceAll(/new URL\("sqlite3-[\w-]+\.m?js", import\.meta\.url\)/g, "'unused'")
          .replace('globalThis.navigator?.crossOriginStorage?.getFileHandle', 'false'),
    },
  };
}
