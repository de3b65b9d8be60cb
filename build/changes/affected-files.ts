/** Finds the code that a change can reach, because that code imports or reads a changed file. */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { readFileImports } from '../import-graph.ts';
import { getPathsReadBy } from './files-read.ts';

export interface ModuleInfo {
  readonly file: string;
  /** The files and packages that it can load. Types are left out, because they change nothing in a run. */
  readonly imports: readonly string[];
  /** The beginnings of the paths that it imports by a pattern. */
  readonly patterns: readonly string[];
  /** The beginnings of the paths that it reads from the disk. */
  readonly reads: readonly string[];
  /** Whether it has tests that Vitest runs only for a release. */
  readonly hasReleaseTests: boolean;
}

export const isCodeFile = (file: string): boolean => /\.(tsx?|mts|mjs)$/.test(file);

export function readModuleInfo(root: string, file: string): ModuleInfo {
  const text = readFileSync(join(root, file), 'utf8');
  const imports = readFileImports(root, file)
    .filter(({ isType }) => !isType)
    .map(({ to }) => to);
  const usesDisk =
    imports.some((name) => /^node:(fs|child_process)\b/.test(name)) ||
    imports.includes('build/import-graph.ts') ||
    /\.toMatch(File)?Snapshot\(/.test(text);
  const hasReleaseTests = /\.release\.test\./.test(file) || /^import .*\bsampleUntilRelease\b.*'#tests\//m.test(text);
  return {
    file,
    imports,
    hasReleaseTests,
    patterns: patternStartsIn(file, text),
    reads: usesDisk ? getPathsReadBy(file) : [],
  };
}

/** For each `import.meta.glob`, the part of its pattern before the first wildcard. */
function patternStartsIn(file: string, text: string): readonly string[] {
  return Array.from(text.matchAll(/import\.meta\.glob\b[^(\n]*\(\s*'(?<start>[^'*{]*)/g), ({ groups }) => {
    const start = groups?.start ?? '';
    return start.startsWith('/') ? start.slice(1) : posix.join(file, '..', start);
  });
}

/** The changed files, the modules that read one of them, and all modules that import any of these, however indirectly. */
export function findAffectedFiles(modules: readonly ModuleInfo[], changed: readonly string[]): ReadonlySet<string> {
  const isChanged = (start: string): boolean => changed.some((file) => file.startsWith(start));
  const readers = modules.filter(({ reads }) => reads.some(isChanged)).map(({ file }) => file);
  const affected = new Set([...changed, ...readers]);
  // The loop also visits the files that it adds.
  for (const file of affected) for (const importer of findImporters(modules, file)) affected.add(importer);
  return affected;
}

export const findImporters = (modules: readonly ModuleInfo[], imported: string): readonly string[] =>
  modules
    .filter(
      ({ imports, patterns }) => imports.includes(imported) || patterns.some((start) => imported.startsWith(start)),
    )
    .map(({ file }) => file);
