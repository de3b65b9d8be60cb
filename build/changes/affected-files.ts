/** Finds the modules that a change can affect, because they import or read a changed file. */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { readFileImports } from '../import-graph.ts';
import { getPathsReadBy } from './files-read.ts';

export interface ModuleInfo {
  readonly file: string;
  /**
   * The files and packages that the module can load. Type-only imports are excluded, as they have no runtime effect.
   */
  readonly imports: readonly string[];
  /** The path prefixes that the module imports with a glob pattern. */
  readonly globPrefixes: readonly string[];
  /** The path prefixes that the module may read from disk, as listed in `files-read.ts`. */
  readonly reads: readonly string[];
  /** Whether the module has tests that Vitest only runs for a release. */
  readonly hasReleaseTests: boolean;
}

export const isCodeFile = (file: string): boolean => /\.(tsx?|mts|mjs)$/.test(file);

export function readModuleInfo(root: string, file: string): ModuleInfo {
  const text = readFileSync(join(root, file), 'utf8');
  const imports = readFileImports(root, file)
    .filter(({ isType }) => !isType)
    .map(({ to }) => to);
  // A module can also read files through `import-graph.ts`, or by comparing against a stored snapshot.
  const usesDisk =
    imports.some((name) => /^node:(fs|child_process)\b/.test(name)) ||
    imports.includes('build/import-graph.ts') ||
    /\.toMatch(File)?Snapshot\(/.test(text);
  const hasReleaseTests = /\.release\.test\./.test(file) || /^import .*\bsampleUntilRelease\b.*'#tests\//m.test(text);
  return {
    file,
    imports,
    hasReleaseTests,
    globPrefixes: findGlobPrefixes(file, text),
    reads: usesDisk ? getPathsReadBy(file) : [],
  };
}

/** Returns the part of each `import.meta.glob` pattern before its first wildcard, relative to the repository root. */
function findGlobPrefixes(file: string, text: string): readonly string[] {
  return Array.from(text.matchAll(/import\.meta\.glob\b[^(\n]*\(\s*'(?<start>[^'*{]*)/g), ({ groups }) => {
    const prefix = groups?.start ?? '';
    return prefix.startsWith('/') ? prefix.slice(1) : posix.join(file, '..', prefix);
  });
}

/** Returns the changed files, the modules that read them, and every module that transitively imports any of those. */
export function findAffectedFiles(
  modules: readonly ModuleInfo[],
  changedFiles: readonly string[],
): ReadonlySet<string> {
  const hasChangeUnder = (prefix: string): boolean => changedFiles.some((file) => file.startsWith(prefix));
  const readers = modules.filter(({ reads }) => reads.some(hasChangeUnder)).map(({ file }) => file);
  const affectedFiles = new Set([...changedFiles, ...readers]);
  // Iterating over a set also visits the entries that are added during the loop.
  for (const file of affectedFiles) for (const importer of findImporters(modules, file)) affectedFiles.add(importer);
  return affectedFiles;
}

/** Returns the modules that import the file directly, by name or through a glob. */
export const findImporters = (modules: readonly ModuleInfo[], importedFile: string): readonly string[] =>
  modules
    .filter(
      ({ imports, globPrefixes }) =>
        imports.includes(importedFile) || globPrefixes.some((prefix) => importedFile.startsWith(prefix)),
    )
    .map(({ file }) => file);
