/**
 * Decides which modules share a file. Left alone, the bundler makes a file for every set of screens that share a
 * module, and hundreds of small files compress worse than a few large ones and need more requests.
 */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath, type Rolldown } from 'vite';
import { readFolderImports } from './import-graph.ts';
import { WORKER_COPY_SUFFIX } from './shared-workers.ts';

/** A chunk takes whole folders, only the small modules of folders, or some files with all that they import statically. */
export type ChunkRule =
  | { readonly folders: readonly string[] }
  | { readonly smallIn: readonly string[] }
  | { readonly files: readonly string[] };

/**
 * A module goes into the first chunk that asks for it, and brings along what it imports unless an earlier chunk has
 * that. So the list runs from the bottom of the architecture to its top. A new module needs no entry.
 */
export const chunkRules: Readonly<Record<string, ChunkRule>> = {
  // The worker that searches loads these too, so they come before every chunk that needs a page.
  base: { folders: ['src/base'] },
  simulator: { folders: ['src/simulation/simulator'] },
  'protocol-kit': { folders: ['src/simulation/protocols/kit'] },
  protocols: { folders: ['src/simulation/protocols'] },
  // Only the lab and the puzzles put moves into words, so a search and a design do not load this.
  narration: { folders: ['src/simulation/narration'] },
  // A saved review names these losses, and must not load the search for that.
  'unseen-losses': { files: ['src/simulation/design/unseen-losses.ts'] },
  // Only the patterns need the protocols, so the databases stand apart from them.
  'design-engine': { files: ['replies', 'paths', 'step-events'].map((name) => `src/simulation/design/${name}.ts`) },
  'design-patterns': { folders: ['lock', 'retry', 'outbox'].map((id) => `src/simulation/design/models/${id}`) },
  'design-databases': { folders: ['src/simulation/design/models'] },

  // The daily path: the first page, and the first card. Even from the device, each further file delays them.
  shell: { files: ['src/main.tsx', 'src/view/screens/today/today-screen.tsx'] },
  review: {
    files: [
      'src/view/screens/review/review-screen.tsx',
      'src/view/app/open-progress.ts',
      'src/device/services/backup/log-loss-detector.ts',
    ],
  },
  today: { files: ['src/view/screens/today/returning.tsx'] },

  rules: { folders: ['src/study/scheduling', 'src/view/features/formatting'] },
  progress: { folders: ['src/study/progress', 'src/study/planner'] },
  widgets: {
    folders: [
      'src/view/ui/controls',
      'src/view/ui/layout',
      'src/view/ui/text',
      'src/view/ui/charts',
      'src/view/ui/drawing',
      'src/view/ui/styles',
    ],
  },
  parts: {
    folders: [
      'src/view/features/page',
      'src/view/features/saving',
      'src/view/features/memory',
      'src/device/services/study',
    ],
  },

  // The timeline and the boards are made of the same parts, and must not load the layouts of all pictures for them.
  'scene-parts': {
    files: ['scene-shapes.tsx', 'use-picture-space.ts', 'server-badge.tsx', 'table.module.css'].map(
      (file) => `src/view/figures/pictures/${file}`,
    ),
  },
  // A review loads it while the learner thinks about a card that has a figure.
  pictures: { folders: ['src/view/figures/pictures'] },

  // Each of these would otherwise be a file of a few hundred bytes, and an entry in the service worker's list.
  'storage-parts': { smallIn: ['src/device/storage'] },
  'service-parts': { smallIn: ['src/device/services'] },
  'figure-parts': { smallIn: ['src/view/ui', 'src/view/figures'] },
  'feature-parts': { smallIn: ['src/view/features'] },
  notices: { smallIn: ['src/view/app'] },
  // What reads the text of a section needs the rules of all step actions, which are too much for a small module.
  'section-text': { files: ['src/view/features/reading/load-paragraph.ts', 'src/content/lessons/step-pictures.ts'] },
};

/**
 * Nearly every function of the daily path runs at every start. This comment makes Chromium compile them all while the
 * file loads, off the main thread. It does so at every start, because these modules get no code cache (docs/decisions/0007).
 */
export const getCompileHint = ({ name }: { readonly name: string }): string =>
  ['shell', 'review', 'today'].includes(name) ? '//# allFunctionsCalledOnLoad' : '';

/** The bundler's own helpers for dynamic imports and for older browsers, which the worker needs as well. */
const BUNDLER_HELPERS = /vite\/preload-helper|@oxc-project.runtime/;

/**
 * A module is small if it has at most so many bytes of source, with whatever it adds by its static imports. A part of the
 * design screens never is, because no other page may load it.
 */
const SMALL_BYTES = 7000;

/** Nor is a module that needs the simulator, the pictures or the timeline, because every page that shares its file would wait for them. */
const HEAVY_FOLDERS = /^src\/(simulation\/simulator|view\/figures\/(pictures|timeline))\//;

/** The packages that the daily path loads anyway. A module that imports any other is not small. */
const LOADED_PACKAGES = /^(preact|@preact\/signals|idb$)/;

/** The import worker would be too large as one file, so its copies of these modules, with their imports, get their own. */
const IMPORT_WORKER_PARTS = Object.entries({
  'import-log': '/storage/log-reader.ts',
  'import-rows': '/card-files/json/json-table.ts',
}).map(([name, file]) => ({ name, test: (id: string) => id.endsWith(file + WORKER_COPY_SUFFIX) }));

/** Throws if a path of a chunk does not exist, because the modules meant by it would go astray. */
export function buildChunkGroups(root: string, wanted: typeof chunkRules): Rolldown.CodeSplittingGroup[] {
  const prefix = `${normalizePath(root)}/`;
  const staticImports = staticImportsIn(root);
  const taken = new Set<string>();
  const isSmall = (file: string): boolean =>
    !file.includes('/design/') &&
    isLight(root, reachable([file], staticImports, taken)) &&
    !reachable([file], staticImports, new Set()).some((module) => HEAVY_FOLDERS.test(module));
  const groups = Object.entries(wanted).map(([name, chunk]) => {
    const [paths = []]: (readonly string[])[] = Object.values(chunk);
    const missing = paths.find((path) => !existsSync(join(root, path)));
    if (missing !== undefined) {
      throw new Error(
        `The chunk "${name}" lists ${missing}, which does not exist: correct it in build/chunk-groups.ts.`,
      );
    }
    const added = (files: readonly string[]): readonly string[] => reachable(files, staticImports, taken);
    const files = new Set(
      'files' in chunk
        ? added(paths)
        : modulesIn(root, paths).filter((file) => !taken.has(file) && ('folders' in chunk || isSmall(file))),
    );
    for (const file of added([...files])) taken.add(file);
    return {
      name,
      test: (id: string) =>
        BUNDLER_HELPERS.test(id)
          ? name === 'base'
          : !id.endsWith(WORKER_COPY_SUFFIX) && files.has(normalizePath(id).replace(prefix, '').replace(/\?.*$/, '')),
    };
  });
  return [...groups, ...IMPORT_WORKER_PARTS];
}

const modulesIn = (root: string, folders: readonly string[]): readonly string[] =>
  folders.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.(tsx?|css)$/.test(file))
      .map((file) => `${folder}/${normalizePath(file)}`),
  );

function isLight(root: string, modules: readonly string[]): boolean {
  const files = modules.filter((module) => !LOADED_PACKAGES.test(module) && !module.endsWith('.css'));
  if (!files.every((file) => file.startsWith('src/'))) return false;
  return files.reduce((bytes, file) => bytes + statSync(join(root, file)).size, 0) <= SMALL_BYTES;
}

/** These modules and all that they import, without going through those that are `taken`. */
function reachable(
  modules: readonly string[],
  importsOf: (module: string) => readonly string[],
  taken: ReadonlySet<string>,
): readonly string[] {
  const found = new Set(modules.filter((module) => !taken.has(module)));
  for (const module of found) for (const next of importsOf(module)) if (!taken.has(next)) found.add(next);
  return [...found];
}

function staticImportsIn(root: string): (module: string) => readonly string[] {
  const imports = new Map<string, string[]>();
  for (const { from, to, isType, isDynamic } of readFolderImports(root, 'src')) {
    if (!isType && !isDynamic) imports.set(from, [...(imports.get(from) ?? []), to]);
  }
  return (module) => imports.get(module) ?? [];
}
