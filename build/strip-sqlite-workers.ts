/**
 * The SQLite package refers to two extra workers for storage that we don't use. This removes their URLs, so that the
 * bundler doesn't ship them.
 */
import type { Plugin } from 'vite';

export function stripSqliteWorkersPlugin(): Plugin {
  return {
    name: 'quorum:sqlite-alone',
    enforce: 'pre',
    transform: {
      filter: { id: /@sqlite\.org\/sqlite-wasm\//, code: 'new Worker(' },
      handler: (code) => code.replaceAll(/new URL\('sqlite3-[\w-]+\.m?js', import\.meta\.url\)/g, "'unused'"),
    },
  };
}
