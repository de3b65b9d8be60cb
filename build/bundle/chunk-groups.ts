/**
 * Decides which modules share a chunk. By default, the bundler creates a chunk for every set of screens that share a
 * module, but hundreds of small files need more requests and compress worse than a few large ones.
 */
import { existsSync, globSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath, type Rolldown } from 'vite';
import { readFolderImports } from './import-graph.ts';
import { WORKER_COPY_SUFFIX } from './shared-workers.ts';

/**
 * A chunk contains whole folders, only the small modules in some folders, or specific files and their static imports.
 */
export type ChunkRule =
  | { readonly folders: readonly string[] }
  | { readonly smallIn: readonly string[] }
  | { readonly files: readonly string[] };

/**
 * A module goes into the first chunk that matches it, along with any of its imports that aren't in an earlier chunk.
 * The list therefore runs from the lowest layer of the architecture to the highest. New modules don't need an entry.
 */
export const chunkRules: Readonly<Record<string, ChunkRule>> = {
  // The search worker loads these too, so they come before every chunk that only works in a page.
  base: { folders: ['src/base'] },
  simulator: { folders: ['src/simulation/simulator'] },
  'protocol-kit': { folders: ['src/simulation/protocols/kit'] },
  protocols: { folders: ['src/simulation/protocols'] },
  // Only the lab and the puzzles narrate moves, so searches and the design tool don't load this chunk.
  narration: { folders: ['src/simulation/narration'] },
  // A saved design review lists these losses, and shouldn't have to load the search code to do so.
  'unseen-losses': { files: ['src/optional/design/rules/unseen-losses.ts'] },
  // Only the pattern models need the protocols, so the database models get a separate chunk.
  'design-engine': { files: ['replies', 'paths', 'step-events'].map((name) => `src/optional/design/rules/${name}.ts`) },
  'design-patterns': { folders: ['lock', 'retry', 'outbox'].map((id) => `src/optional/design/rules/models/${id}`) },
  'design-databases': { folders: ['src/optional/design/rules/models'] },

  // The daily path, from the first page to the first card. Each extra file slows it down, even when it's cached.
  shell: { files: ['src/main.tsx', 'src/view/screens/today/today-screen.tsx'] },
  review: {
    files: [
      'src/view/screens/review/review-screen.tsx',
      'src/app/services/open-progress.ts',
      'src/device/services/backup/log-loss-detector.ts',
    ],
  },
  // Today's first render waits for the sync notice, so the notice mustn't need a file of its own.
  today: { files: ['src/view/screens/today/returning.tsx', 'src/optional/sync/screens/sync-problem-notice.tsx'] },
  // In the shared chunks below, these would have to wait for nine other files before the upgrade could begin.
  upgrade: {
    files: [
      'src/app/services/prepare-upgrade.ts',
      'src/app/shell/rebuild-notice.tsx',
      'src/device/services/study/worker-upgrade.ts',
    ],
  },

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

  // The timeline and the boards share these modules, and shouldn't have to load every diagram layout to get them.
  'picture-parts': {
    files: ['pixel-shapes.tsx', 'use-picture-space.ts', 'server-badge.tsx', 'table.module.css'].map(
      (file) => `src/view/figures/pictures/${file}`,
    ),
  },
  // A review loads this chunk while the learner is thinking about a card that has a figure.
  pictures: { folders: ['src/view/figures/pictures'] },

  // Otherwise, each small module would be a file of a few hundred bytes, with its own entry in the precache list.
  'storage-parts': { smallIn: ['src/device/page-freeze', 'src/device/storage'] },
  'service-parts': { smallIn: ['src/device/services', 'src/study/cards'] },
  'figure-parts': { smallIn: ['src/view/ui', 'src/view/figures'] },
  'feature-parts': { smallIn: ['src/view/features'] },
  notices: { smallIn: ['src/app'] },
  // Reading a section's text needs the rules of every step action, so these modules are too big to count as small.
  'section-text': { files: ['src/view/features/reading/load-paragraph.ts', 'src/content/lessons/step-pictures.ts'] },

  // An optional feature's small modules stay out of the chunks above, which nearly every page loads.
  'saved-config': {
    files: ['saved-config', 'review-options'].map((name) => `src/optional/design/services/${name}.ts`),
  },
  'sync-status': { files: ['src/optional/sync/screens/sync-status-link.tsx'] },
};

/**
 * Returns a chunk's compile hint. Nearly every function on the daily path runs at startup, so the hint tells Chromium
 * to compile them all off the main thread while the file loads. That happens on every launch, because these modules
 * don't get a code cache (docs/decisions/0004).
 */
export const getCompileHint = ({ name }: { readonly name: string }): string =>
  ['shell', 'review', 'today'].includes(name) ? '//# allFunctionsCalledOnLoad' : '';

/**
 * The bundler's helpers for dynamic imports and older browsers. They go in `base`, because the worker needs them too.
 */
const BUNDLER_HELPERS = /vite\/preload-helper|@oxc-project.runtime/;

/**
 * A module counts as small if its source, plus any static imports that aren't in an earlier chunk, fits in this many
 * bytes, not counting CSS.
 */
const MAX_SMALL_MODULE_BYTES = 8300;

/**
 * A module that needs the simulator, the diagrams or the timeline is never small, because every page that shares its
 * chunk would have to wait for them.
 */
const HEAVY_FOLDERS = /^src\/(simulation\/simulator|view\/figures\/(pictures|timeline))\//;

/** The packages that the daily path loads anyway. A module that imports any other package isn't small. */
const DAILY_PATH_PACKAGES = /^(preact|@preact\/signals|idb$)/;

/**
 * The import worker is too large for one file, so its copies of these modules and their imports get separate chunks.
 */
const IMPORT_WORKER_GROUPS = Object.entries({
  'import-log': '/storage/log/log-reader.ts',
  'import-rows': '/card-files/rules/json/json-table.ts',
}).map(([name, file]) => ({ name, test: (id: string) => id.endsWith(file + WORKER_COPY_SUFFIX) }));

/**
 * Converts the rules to Rolldown's code-splitting groups. Throws if a rule lists a path that doesn't exist, because the
 * intended modules would silently end up in other chunks.
 */
export function buildChunkGroups(root: string, rules: typeof chunkRules): Rolldown.CodeSplittingGroup[] {
  const rootPrefix = `${normalizePath(root)}/`;
  const getStaticImports = createStaticImportLookup(root);
  // The modules that earlier rules have claimed. It grows with each rule below, so the order of the rules matters.
  const assignedModules = new Set<string>();
  const isSmall = (file: string): boolean =>
    fitsSmallModuleLimit(root, listReachableModules([file], getStaticImports, assignedModules)) &&
    !listReachableModules([file], getStaticImports, new Set()).some((module) => HEAVY_FOLDERS.test(module));
  const groups = Object.entries(rules).map(([name, rule]) => {
    // A rule has exactly one property, which is its list of paths.
    const [paths = []]: (readonly string[])[] = Object.values(rule);
    const missingPath = paths.find((path) => !existsSync(join(root, path)));
    if (missingPath !== undefined) {
      throw new Error(
        `The chunk "${name}" lists ${missingPath}, which does not exist: correct it in build/bundle/chunk-groups.ts.`,
      );
    }
    const listUnassignedWithImports = (entryFiles: readonly string[]): readonly string[] =>
      listReachableModules(entryFiles, getStaticImports, assignedModules);
    const chunkFiles = new Set(
      'files' in rule
        ? listUnassignedWithImports(paths)
        : listModules(root, paths).filter((file) => !assignedModules.has(file) && ('folders' in rule || isSmall(file))),
    );
    // The chunk's imports end up in it too, so later rules mustn't claim them.
    for (const file of listUnassignedWithImports([...chunkFiles])) assignedModules.add(file);
    return {
      name,
      // Compare by the path from the root, without any query. The import worker's copies never match these rules.
      test: (id: string) =>
        BUNDLER_HELPERS.test(id)
          ? name === 'base'
          : !id.endsWith(WORKER_COPY_SUFFIX) &&
            chunkFiles.has(normalizePath(id).replace(rootPrefix, '').replace(/\?.*$/, '')),
    };
  });
  return [...groups, ...IMPORT_WORKER_GROUPS];
}

const listModules = (root: string, folders: readonly string[]): readonly string[] =>
  folders.flatMap((folder) =>
    globSync('**/*.{ts,tsx,css}', { cwd: join(root, folder) }).map((file) => `${folder}/${normalizePath(file)}`),
  );

function fitsSmallModuleLimit(root: string, modules: readonly string[]): boolean {
  const files = modules.filter((module) => !DAILY_PATH_PACKAGES.test(module) && !module.endsWith('.css'));
  if (!files.every((file) => file.startsWith('src/'))) return false;
  return files.reduce((totalBytes, file) => totalBytes + statSync(join(root, file)).size, 0) <= MAX_SMALL_MODULE_BYTES;
}

/** Returns the modules and their transitive imports, without including or traversing any of `excludedModules`. */
function listReachableModules(
  modules: readonly string[],
  getImports: (module: string) => readonly string[],
  excludedModules: ReadonlySet<string>,
): readonly string[] {
  const reachableModules = new Set(modules.filter((module) => !excludedModules.has(module)));
  for (const module of reachableModules) {
    for (const dependency of getImports(module)) if (!excludedModules.has(dependency)) reachableModules.add(dependency);
  }
  return [...reachableModules];
}

function createStaticImportLookup(root: string): (module: string) => readonly string[] {
  const importsByModule = new Map<string, string[]>();
  for (const { from, to, isType, isDynamic } of readFolderImports(root, 'src')) {
    if (!isType && !isDynamic) importsByModule.set(from, [...(importsByModule.get(from) ?? []), to]);
  }
  return (module) => importsByModule.get(module) ?? [];
}
