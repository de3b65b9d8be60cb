import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync } from 'vite';
import packageJson from '../../package.json' with { type: 'json' };

export interface ImportEdge {
  /** The importing file's path from the repository root, such as `src/app/app.tsx`. */
  readonly from: string;
  /** The imported file's path from the repository root, or a package name. */
  readonly to: string;
  /** Whether it's a type-only import, which is erased at compile time. */
  readonly isType: boolean;
  /** Whether it's a dynamic `import()` or a worker URL, which only loads the file when that code runs. */
  readonly isDynamic: boolean;
}

/** Reads the static, dynamic, type-only and worker imports of every TypeScript file in a folder under `root`. */
export function readFolderImports(root: string, folder: string): readonly ImportEdge[] {
  return globSync('**/*.{ts,tsx}', { cwd: join(root, folder) })
    .toSorted()
    .flatMap((file) => readFileImports(root, `${folder}/${file.replaceAll('\\', '/')}`));
}

/**
 * Lists a TypeScript file and every file in `src`, `authoring` or `build` that it can load at runtime, directly or
 * indirectly.
 */
export function listTransitiveImports(root: string, entry: string): readonly string[] {
  const files = new Set([entry]);
  for (const file of files) {
    if (!/\.tsx?$/.test(file)) continue;
    for (const { to, isType } of readFileImports(root, file)) {
      if (!isType && /^(src|authoring|build)\//.test(to)) files.add(to);
    }
  }
  return [...files].toSorted();
}

/** A build looks up the same files several times, and parsing a file takes far longer than reading it. */
const importCache = new Map<string, { readonly text: string; readonly imports: readonly ImportEdge[] }>();

export function readFileImports(root: string, from: string): readonly ImportEdge[] {
  const text = readFileSync(join(root, from), 'utf8');
  const cachedEntry = importCache.get(from);
  if (cachedEntry?.text === text) return cachedEntry.imports;
  const imports = parseImports(from, text);
  importCache.set(from, { text, imports });
  return imports;
}

/** Matches a worker's URL, as in `new URL('./sync-worker.ts', import.meta.url)`. */
const WORKER_URL_PATTERN = /new URL\(\s*'(\.[^']*\.tsx?)',\s*import\.meta\.url/g;

/** Parses the imports and re-exports in `text`, which is the source of the file `from`. Throws on a syntax error. */
export function parseImports(from: string, text: string): readonly ImportEdge[] {
  const { module, errors } = parseSync(from, text);
  if (errors.length > 0) throw new Error(`${from} cannot be parsed: ${errors[0]?.message}`);
  const toEdge = (specifier: string, isType: boolean, isDynamic = false) => ({
    from,
    to: resolveSpecifier(from, specifier),
    isType,
    isDynamic,
  });
  return [
    ...module.staticImports.map(({ moduleRequest, entries }) =>
      toEdge(moduleRequest.value, entries.length > 0 && entries.every((entry) => entry.isType)),
    ),
    ...module.staticExports.flatMap(({ entries }) =>
      entries.flatMap(({ moduleRequest, isType }) => (moduleRequest ? [toEdge(moduleRequest.value, isType)] : [])),
    ),
    // Skip specifiers that are computed at runtime, because they don't name a file or package.
    ...module.dynamicImports
      .map(({ moduleRequest }) => text.slice(moduleRequest.start, moduleRequest.end))
      .filter((expression) => /^['"`]/.test(expression))
      .map((literal) => toEdge(literal.slice(1, -1), false, true)),
    ...Array.from(text.matchAll(WORKER_URL_PATTERN), ([, path = '']) => toEdge(path, false, true)),
  ];
}

/**
 * Resolves a relative path or an alias from `package.json` to a path from the repository root. For example,
 * `#view/ui/styles/icon.tsx` becomes `src/view/ui/styles/icon.tsx`. Package names are returned unchanged.
 */
function resolveSpecifier(from: string, specifier: string): string {
  if (specifier.startsWith('.')) return join(from, '..', specifier).replaceAll('\\', '/');
  const [, folder = '', file = ''] = /^(#[^/]+)\/(.+)$/.exec(specifier) ?? [];
  const alias: string | undefined = (packageJson.imports as Record<string, string>)[`${folder}/*`];
  return alias?.replace('./', '').replace('*', file) ?? specifier;
}
