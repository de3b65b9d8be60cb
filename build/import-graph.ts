import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync } from 'vite';
import packageJson from '../package.json' with { type: 'json' };

export interface ImportEdge {
  /** The file that imports, as a path from the root, for example `src/view/app/app.tsx`. */
  readonly from: string;
  /** What it imports: another file, as a path from the root, or the name of a package. */
  readonly to: string;
  /** Whether only types are imported, so that nothing of the import is left at run time. */
  readonly isType: boolean;
  /** Whether it is an `import()` or the address of a worker, which loads its file only when it runs. */
  readonly isDynamic: boolean;
}

/** Reads every import of the TypeScript files in a folder of `root`: static and dynamic ones, types and workers. */
export function readFolderImports(root: string, folder: string): readonly ImportEdge[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file))
    .toSorted()
    .flatMap((file) => readFileImports(root, `${folder}/${file.replaceAll('\\', '/')}`));
}

/** A TypeScript file and all files of the project whose code it can load, directly or through others. */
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

/** A build asks about the same files several times, and parsing a file takes far longer than reading it. */
const parsedFiles = new Map<string, { readonly text: string; readonly imports: readonly ImportEdge[] }>();

/** The imports of one file. */
export function readFileImports(root: string, from: string): readonly ImportEdge[] {
  const text = readFileSync(join(root, from), 'utf8');
  const known = parsedFiles.get(from);
  if (known?.text === text) return known.imports;
  const imports = parseImports(from, text);
  parsedFiles.set(from, { text, imports });
  return imports;
}

const WORKER_ADDRESS = /new URL\(\s*'(\.[^']*\.tsx?)',\s*import\.meta\.url/g;

export function parseImports(from: string, text: string): readonly ImportEdge[] {
  const { module, errors } = parseSync(from, text);
  if (errors.length > 0) throw new Error(`${from} cannot be parsed: ${errors[0]?.message}`);
  const found = (specifier: string, isType: boolean, isDynamic = false) => ({
    from,
    to: target(from, specifier),
    isType,
    isDynamic,
  });
  return [
    ...module.staticImports.map(({ moduleRequest, entries }) =>
      found(moduleRequest.value, entries.length > 0 && entries.every((entry) => entry.isType)),
    ),
    ...module.staticExports.flatMap(({ entries }) =>
      entries.flatMap(({ moduleRequest, isType }) => (moduleRequest ? [found(moduleRequest.value, isType)] : [])),
    ),
    // An address that is computed at run time names no file or package.
    ...module.dynamicImports
      .map(({ moduleRequest }) => text.slice(moduleRequest.start, moduleRequest.end))
      .filter((written) => /^['"`]/.test(written))
      .map((quoted) => found(quoted.slice(1, -1), false, true)),
    ...Array.from(text.matchAll(WORKER_ADDRESS), ([, path = '']) => found(path, false, true)),
  ];
}

/** Turns `#view/ui/styles/icon.tsx` into `src/view/ui/styles/icon.tsx`, as `package.json` says. The names of packages stay as they are. */
function target(from: string, specifier: string): string {
  if (specifier.startsWith('.')) return join(from, '..', specifier).replaceAll('\\', '/');
  const [, folder = '', file = ''] = /^(#[^/]+)\/(.+)$/.exec(specifier) ?? [];
  const alias: string | undefined = (packageJson.imports as Record<string, string>)[`${folder}/*`];
  return alias?.replace('./', '').replace('*', file) ?? specifier;
}

/** Finds the import circles. Each is a shortest chain that leads from a file back to itself: `a.ts → b.ts → a.ts`. */
export function findImportCycles(imports: readonly ImportEdge[]): readonly string[] {
  const importsFrom = new Map<string, string[]>();
  for (const { from, to } of imports) importsFrom.set(from, [...(importsFrom.get(from) ?? []), to]);

  const chainBackTo = (start: string): readonly string[] | undefined => {
    const reached = new Set<string>();
    let chains: readonly (readonly string[])[] = [[start]];
    while (chains.length > 0) {
      const longer: (readonly string[])[] = [];
      for (const chain of chains) {
        for (const next of importsFrom.get(chain.at(-1)!) ?? []) {
          if (next === start) return chain;
          if (reached.has(next)) continue;
          reached.add(next);
          longer.push([...chain, next]);
        }
      }
      chains = longer;
    }
    return undefined;
  };

  const circles = new Set<string>();
  for (const start of importsFrom.keys()) {
    const chain = chainBackTo(start);
    if (!chain) continue;
    // The same circle is found from each of its files, so it is always written from the first one in the alphabet.
    const first = chain.indexOf(chain.toSorted()[0]!);
    const files = [...chain.slice(first), ...chain.slice(0, first)];
    circles.add([...files, files[0]].join(' → '));
  }
  return [...circles];
}
