/** SQLite's package starts two more workers for storage that we do not use, and the bundler would ship both. */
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
