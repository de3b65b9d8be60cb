/**
 * Defines which folders and packages each folder may import. This is the single source of truth for these rules.
 * `tests/architecture/imports.test.ts` checks them, and `npm run rules` lists the folders in docs/architecture.md.
 */

interface FolderRule {
  /** The folder's responsibility, as shown in docs/architecture.md. */
  readonly owns: string;
  /** The other folders whose code it may import. */
  readonly imports: readonly string[];
  /** The folders that it may import types from, but not code. */
  readonly importsTypes?: readonly string[];
}

/**
 * The six layers of `src`, each with its folders. A layer imports only from itself and from the layers before it.
 * `base` and `content` count as a single folder each.
 */
export const layers = {
  base: ['base'],
  content: ['content'],
  simulation: ['simulator', 'protocols', 'narration', 'puzzles', 'lab', 'design'],
  study: ['scheduling', 'assessment', 'progress', 'planner', 'drills', 'text-search', 'card-files'],
  device: ['storage', 'sync', 'workers', 'services', 'service-worker', 'fallbacks'],
  view: ['ui', 'figures', 'features', 'screens', 'app'],
} as const;

/**
 * These layers compile without DOM types and may not use a clock or randomness, so the same input always gives the same
 * result.
 */
export const pureLayers = ['base', 'content', 'simulation', 'study'] as const;

export const pureFolders: readonly string[] = pureLayers.flatMap((layer) => layers[layer]);

/**
 * Returns a folder's path, such as `src/view/ui` for `ui`. A folder outside the layers, such as `authoring`, is
 * returned unchanged.
 */
export function getFolderPath(folder: string): string {
  const [layer] = Object.entries<readonly string[]>(layers).find(([, folders]) => folders.includes(folder)) ?? [];
  if (layer === undefined) return folder;
  return layer === folder ? `src/${folder}` : `src/${layer}/${folder}`;
}

/**
 * The rules for the folders of `src`, and for `authoring`. Nothing in `src` may import `authoring`, `build`, `tests` or
 * `tools`.
 */
export const folderRules: Readonly<Record<string, FolderRule>> = {
  base: {
    owns: 'result types, assertions and seeded random numbers',
    imports: [],
  },
  content: {
    owns: 'content schemas, markup and the compiled format',
    imports: ['base'],
  },
  simulator: {
    owns: 'worlds, moves, search, replay and consistency checkers',
    imports: ['base'],
  },
  protocols: {
    owns: 'the protocols, each written as a reducer',
    imports: ['simulator', 'base'],
  },
  narration: {
    owns: 'text that explains each node’s decisions',
    imports: ['protocols', 'simulator', 'base'],
  },
  puzzles: {
    owns: 'games, goals, attempts, share links and proofs',
    imports: ['protocols', 'content', 'simulator', 'base'],
  },
  lab: {
    owns: 'lab configurations, runs and comparisons',
    imports: ['narration', 'protocols', 'content', 'simulator', 'base'],
  },
  design: {
    owns: 'models of real products, and their verdicts',
    imports: ['protocols', 'simulator', 'base'],
  },
  scheduling: {
    owns: 'FSRS, study days, due dates and the review session',
    imports: ['base'],
  },
  assessment: {
    owns: 'drawing and marking checks, quizzes and the exam',
    imports: ['scheduling', 'content', 'base'],
  },
  progress: {
    owns: 'events, event ordering and projections',
    imports: ['scheduling', 'assessment', 'content', 'base'],
  },
  planner: {
    owns: 'the day’s review, tasks, deadline and offers',
    imports: ['progress', 'scheduling', 'assessment', 'content', 'base'],
  },
  drills: {
    owns: 'drill generators',
    imports: ['protocols', 'simulator', 'assessment', 'content', 'base'],
  },
  'text-search': {
    owns: 'full-text search and ranking',
    imports: ['content', 'base'],
  },
  'card-files': {
    owns: 'parsing and writing card files',
    imports: ['scheduling', 'content', 'base'],
  },
  storage: {
    owns: 'the log and its rows in IndexedDB',
    imports: ['progress', 'scheduling', 'assessment', 'content', 'base'],
  },
  sync: {
    owns: 'syncing the log through a repository or bucket',
    imports: ['storage', 'progress', 'base'],
  },
  workers: {
    owns: 'code that runs off the main thread',
    imports: ['sync', 'storage', ...pureFolders],
  },
  services: {
    owns: 'the screens’ interface to the outside world',
    imports: ['sync', 'storage', 'workers', ...pureFolders],
  },
  'service-worker': {
    owns: 'caching the app for offline use',
    imports: ['storage'],
  },
  fallbacks: {
    owns: 'polyfills for older browsers',
    imports: [],
  },
  ui: {
    owns: 'course-independent widgets and styles',
    imports: ['base'],
    importsTypes: pureFolders,
  },
  figures: {
    owns: 'rendering diagrams, boards and simulated runs',
    imports: ['ui', 'services', ...pureFolders],
  },
  features: {
    owns: 'components shared by screens, such as a card',
    imports: ['figures', 'ui', 'services', ...pureFolders],
  },
  screens: {
    owns: 'each route’s view and model',
    imports: ['features', 'figures', 'ui', 'services', ...pureFolders],
  },
  app: {
    owns: 'routes, the app shell, startup and prerendering',
    imports: ['screens', 'features', 'figures', 'ui', 'services', 'storage', 'workers', ...pureFolders],
  },
  authoring: {
    owns: 'validating, proving and compiling `content/`',
    imports: ['figures', 'services', ...pureFolders],
  },
};

interface OptionalFeature {
  /** The path prefixes of the feature's files. */
  readonly paths: readonly string[];
  /** The only one of its files that the rest of `src` may import. */
  readonly entry: string;
}

/** The routes file may also import an optional feature's screens. */
export const ROUTES_PATH = 'src/app/routes.ts';

/**
 * These files are in an optional feature's folder but belong to the core: the fields of a stored design review, and
 * base64 encoding.
 */
export const coreFiles: readonly string[] = [
  'src/study/progress/writing/design-review-fields.ts',
  'src/device/storage/base64.ts',
];

/**
 * The optional features, which a newcomer can skip. The rest of `src`, including the other optional features, must go
 * through a feature's `entry`, but `authoring` may import any file.
 */
export const optionalFeatureRules: Readonly<Record<string, OptionalFeature>> = {
  'the design tool': {
    paths: [
      'src/optional/design/rules/',
      'src/optional/design/worker/design-search.ts',
      'src/optional/design/services/',
      'src/optional/design/services/',
      'src/optional/design/screens/tool/',
      'src/optional/design/screens/review/',
    ],
    entry: 'src/optional/design/services/design-entry.ts',
  },
  'the lab': {
    paths: ['src/optional/lab/rules/', 'src/optional/lab/screens/'],
    entry: 'src/optional/lab/screens/lab-screen.tsx',
  },
  'the import of cards': {
    paths: [
      'src/optional/card-files/rules/',
      'src/optional/card-files/worker/import',
      'src/optional/card-files/worker/package',
      'src/optional/card-files/services/card-export.ts',
      'src/optional/card-files/services/card-file-text.ts',
      'src/optional/card-files/services/card-import.ts',
      'src/optional/card-files/services/course-note.ts',
      'src/device/services/cards/import-',
      'src/optional/card-files/services/source-preview.ts',
      'src/optional/card-files/screens/',
    ],
    entry: 'src/optional/card-files/services/card-export.ts',
  },
  sync: {
    paths: [
      'src/optional/sync/worker/',
      'src/optional/sync/worker/sync-worker.ts',
      'src/optional/sync/services/',
      'src/optional/sync/screens/',
      'src/optional/sync/screens/',
    ],
    entry: 'src/optional/sync/screens/sync-entry.ts',
  },
};

const preactFolders = ['ui', 'services', 'figures', 'features', 'screens', 'app'];

/**
 * The folders that may import each package. The build bundles these packages, so `package.json` lists them under
 * `devDependencies`, unless the `quorum` command imports them too.
 */
export const packageRules: Readonly<Record<string, readonly string[]>> = {
  preact: preactFolders,
  '@preact/signals': preactFolders,
  'preact-render-to-string': ['app'],
  'core-js': ['fallbacks'],
  fflate: ['fallbacks'],
  idb: ['storage', 'sync'],
  zod: ['content', 'storage', 'sync', 'authoring'],
  'jsonc-parser': ['authoring', 'card-files'],
  'ts-fsrs': ['scheduling'],
  'workbox-precaching': ['service-worker'],
  qr: ['screens'],
  htmlparser2: ['card-files'],
  '@sqlite.org/sqlite-wasm': ['workers'],
  '@zip.js/zip.js': ['workers', 'storage'],
  '@pdf-lib/upng': ['services'],
  fzstd: ['workers'],
  pbf: ['workers'],
  minisearch: ['text-search'],
  stemmer: ['text-search'],
  aws4fetch: ['sync'],
  '@noble/hashes': ['storage'],
  'markdown-it': ['content', 'card-files'],
  temml: ['features'],
  '@fontsource/stix-two-math': ['features'],
};
