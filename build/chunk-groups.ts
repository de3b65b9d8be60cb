/**
 * Decides which modules share a file. Left alone, the bundler makes a file for every set of screens that share a
 * module, and hundreds of small files compress worse than a few large ones and need more requests.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath, type Rolldown } from 'vite';
import { filesLoadedWith } from './import-graph.ts';

/** A chunk takes whole folders, or whatever some files import statically. */
export type Chunk = { readonly folders: readonly string[] } | { readonly importsOf: readonly string[] };

/**
 * A module goes into the first chunk that asks for it, and brings along what it imports unless an earlier chunk has
 * that. So the list runs from the bottom of the architecture to its top. A new module needs no entry.
 */
export const chunks: Readonly<Record<string, Chunk>> = {
  // The worker that searches loads these too, so they come before every chunk that needs a page.
  base: { folders: ['src/base'] },
  simulator: { folders: ['src/simulator'] },
  'protocol-kit': { folders: ['src/protocols/kit'] },
  protocols: { folders: ['src/protocols'] },

  // The daily path: the first page, and the first card.
  shell: { importsOf: ['src/main.tsx', 'src/screens/today/today-screen.tsx'] },
  review: { importsOf: ['src/screens/review/review-screen.tsx', 'src/app/open-progress.ts'] },

  rules: { folders: ['src/scheduling', 'src/features/words'] },
  progress: { folders: ['src/progress'] },
  widgets: { folders: ['src/ui/controls', 'src/ui/layout', 'src/ui/text', 'src/ui/charts', 'src/ui/styles'] },
  parts: { folders: ['src/features/page', 'src/features/saving', 'src/features/memory', 'src/services/study'] },
};

/** The bundler's own helpers for dynamic imports and for older browsers, which the worker needs as well. */
const BUNDLER_HELPERS = /vite\/preload-helper|@oxc-project.runtime/;

/** Throws if a path of a chunk does not exist, because the modules meant by it would go astray. */
export function chunkGroups(root: string, wanted: typeof chunks): Rolldown.CodeSplittingGroup[] {
  const prefix = `${normalizePath(root)}/`;
  return Object.entries(wanted).map(([name, chunk]) => {
    const paths = 'folders' in chunk ? chunk.folders : chunk.importsOf;
    const missing = paths.find((path) => !existsSync(join(root, path)));
    if (missing !== undefined)
      throw new Error(
        `The chunk "${name}" lists ${missing}, which does not exist: correct it in build/chunk-groups.ts.`,
      );
    const takes = 'folders' in chunk ? isInside(paths) : isImportedBy(root, paths);
    return {
      name,
      test: (id: string) =>
        BUNDLER_HELPERS.test(id) ? name === 'base' : takes(normalizePath(id).replace(prefix, '').replace(/\?.*$/, '')),
    };
  });
}

const isInside =
  (folders: readonly string[]) =>
  (file: string): boolean =>
    folders.some((folder) => file.startsWith(`${folder}/`));

/** The files themselves stay out, because prerendered pages refer to them by name. */
function isImportedBy(root: string, entries: readonly string[]): (file: string) => boolean {
  const files = new Set(entries.flatMap((entry) => filesLoadedWith(root, entry, 'static')));
  return (file) => files.has(file) && !entries.includes(file);
}
