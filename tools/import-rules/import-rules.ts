/**
 * Which folder may import which, and which packages. This is the only place where these rules are written.
 * `tests/architecture/imports.test.ts` checks them, and `npm run rules` copies them into docs/architecture.md.
 */

interface Folder {
  /** What the folder is responsible for, as docs/architecture.md says it. */
  readonly owns: string;
  /** The other folders whose code it may import. */
  readonly imports: readonly string[];
  /** The folders of which it may import types, but no code. */
  readonly importsTypes?: readonly string[];
}

/**
 * The six layers of `src`, each with its folders. A layer imports only from itself and from the layers before it.
 * `base` and `content` are small enough to be a single folder each.
 */
export const layers = {
  base: ['base'],
  content: ['content'],
  simulation: ['simulator', 'protocols', 'narration', 'puzzles', 'lab', 'design'],
  study: ['scheduling', 'assessment', 'progress', 'drills', 'text-search', 'card-files'],
  device: ['storage', 'sync', 'workers', 'services', 'service-worker', 'fallbacks'],
  view: ['ui', 'figures', 'features', 'screens', 'app'],
} as const;

/** They compile without DOM types and may use neither a clock nor chance, so the same input gives the same result. */
export const pureLayers = ['base', 'content', 'simulation', 'study'] as const;

export const pureFolders: readonly string[] = pureLayers.flatMap((layer) => layers[layer]);

/** Where a folder lies, for example `src/view/ui`. */
export function pathOf(folder: string): string {
  const [layer] = Object.entries<readonly string[]>(layers).find(([, inside]) => inside.includes(folder)) ?? [];
  if (layer === undefined) return folder;
  return layer === folder ? `src/${folder}` : `src/${layer}/${folder}`;
}

/** The folders of `src`, and `authoring`. No other folder may import `authoring`, `build`, `tests` or `tools`. */
export const folders: Readonly<Record<string, Folder>> = {
  base: {
    owns: 'results, assertions, seeded random numbers',
    imports: [],
  },
  content: {
    owns: 'the content’s schemas, markup and compiled form',
    imports: ['base'],
  },
  simulator: {
    owns: 'worlds, moves, search, replay and consistency checkers',
    imports: ['base'],
  },
  protocols: {
    owns: 'each protocol as a reducer',
    imports: ['simulator', 'base'],
  },
  narration: {
    owns: 'what a node has decided and why, in words',
    imports: ['protocols', 'simulator', 'base'],
  },
  puzzles: {
    owns: 'games, goals, attempts, share links and proofs',
    imports: ['protocols', 'content', 'simulator', 'base'],
  },
  lab: {
    owns: 'the lab’s settings, runs and comparisons',
    imports: ['narration', 'protocols', 'content', 'simulator', 'base'],
  },
  design: {
    owns: 'models of real products, and their verdicts',
    imports: ['protocols', 'simulator', 'base'],
  },
  scheduling: {
    owns: 'FSRS, study days, due dates and the queue',
    imports: ['base'],
  },
  assessment: {
    owns: 'drawing a check and marking its answers',
    imports: ['content', 'base'],
  },
  progress: {
    owns: 'events, their order, and the projections',
    imports: ['scheduling', 'assessment', 'content', 'base'],
  },
  drills: {
    owns: 'the families of drills',
    imports: ['protocols', 'simulator', 'assessment', 'content', 'base'],
  },
  'text-search': {
    owns: 'finding and ranking texts',
    imports: ['content', 'base'],
  },
  'card-files': {
    owns: 'reading and writing files of cards',
    imports: ['scheduling', 'content', 'base'],
  },
  storage: {
    owns: 'the log and its rows in IndexedDB',
    imports: ['progress', 'scheduling', 'assessment', 'content', 'base'],
  },
  sync: {
    owns: 'exchanging the log with a repository or a bucket',
    imports: ['storage', 'progress', 'base'],
  },
  workers: {
    owns: 'what runs off the main thread',
    imports: ['sync', 'storage', ...pureFolders],
  },
  services: {
    owns: 'what screens may ask of the outside world',
    imports: ['sync', 'storage', 'workers', ...pureFolders],
  },
  'service-worker': {
    owns: 'keeping the app on the device',
    imports: [],
  },
  fallbacks: {
    owns: 'built-ins that older browsers lack',
    imports: [],
  },
  ui: {
    owns: 'widgets and styles that know nothing of the course',
    imports: ['base'],
    importsTypes: pureFolders,
  },
  figures: {
    owns: 'pictures, boards and runs on the screen',
    imports: ['ui', 'services', ...pureFolders],
  },
  features: {
    owns: 'what several screens show, such as a card',
    imports: ['figures', 'ui', 'services', ...pureFolders],
  },
  screens: {
    owns: 'the view and model of each route',
    imports: ['features', 'figures', 'ui', 'services', ...pureFolders],
  },
  app: {
    owns: 'routes, the frame, the start and prerendering',
    imports: ['screens', 'features', 'figures', 'ui', 'services', 'storage', 'workers', ...pureFolders],
  },
  authoring: {
    owns: 'checking, proving and compiling `content/`',
    imports: ['figures', 'services', ...pureFolders],
  },
};

interface OptionalPart {
  /** How the paths of its files begin. */
  readonly paths: readonly string[];
  /** The one file of it that the rest of `src` may import. */
  readonly entry: string;
}

/** The routes may also load the screens of a part. */
export const ROUTES = 'src/view/app/routes.ts';

/** These lie among the files of a part, but belong to the core: the fields of a stored review, and an encoding. */
export const coreFiles: readonly string[] = [
  'src/device/services/design-review/review-fields.ts',
  'src/device/sync/base64.ts',
];

/** What a newcomer may skip. Another part is outside like the rest of `src`, but `authoring` may import any file. */
export const optionalParts: Readonly<Record<string, OptionalPart>> = {
  'the design tool': {
    paths: [
      'src/simulation/design/',
      'src/device/workers/design-search.ts',
      'src/device/services/design/',
      'src/device/services/design-review/',
      'src/view/screens/design/',
      'src/view/screens/design-review/',
    ],
    entry: 'src/device/services/design-review/design-entry.ts',
  },
  'the lab': {
    paths: ['src/simulation/lab/', 'src/view/screens/lab/'],
    entry: 'src/view/screens/lab/lab-screen.tsx',
  },
  'the import of cards': {
    paths: [
      'src/study/card-files/',
      'src/device/workers/import',
      'src/device/workers/package',
      'src/device/services/cards/card-export.ts',
      'src/device/services/cards/card-file-text.ts',
      'src/device/services/cards/card-import.ts',
      'src/device/services/cards/course-note.ts',
      'src/device/services/cards/import-',
      'src/device/services/cards/package-service.ts',
      'src/device/services/cards/source-preview.ts',
      'src/view/screens/card-import/',
    ],
    entry: 'src/device/services/cards/card-export.ts',
  },
  sync: {
    paths: [
      'src/device/sync/',
      'src/device/workers/sync-worker.ts',
      'src/device/services/sync/',
      'src/view/features/sync/',
      'src/view/screens/sync/',
    ],
    entry: 'src/view/features/sync/sync-entry.ts',
  },
};

const drawing = ['ui', 'services', 'figures', 'features', 'screens', 'app'];

/**
 * The folders that may import each package. The build bundles these packages, so `package.json` lists them under
 * `devDependencies`, unless the `quorum` command imports them too.
 */
export const packages: Readonly<Record<string, readonly string[]>> = {
  preact: drawing,
  '@preact/signals': drawing,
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
