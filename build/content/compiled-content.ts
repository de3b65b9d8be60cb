/**
 * Checking and compiling the course takes longer than bundling the app, so the result is cached on disk, keyed by a
 * hash of the content and all the code that compiles it. Builds and tests therefore only compile the same content once.
 * The result includes every issue, so each command can still decide whether to fail.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { buildContent, type BuiltContent } from '#authoring/build-content.ts';
import type { Course } from '#authoring/course.ts';
import { findCourseFolder } from '#authoring/course-folder.ts';
import { assertDrillRunsAreFresh, drillRunsPath } from '#authoring/prove/drill-runs.ts';
import { formatIssueReport } from '#authoring/verdict.ts';
import { hashWithCourse } from './build-id.ts';
import { hashFiles } from '#build/commands/file-hash.ts';
import { listTransitiveImports } from '#build/bundle/import-graph.ts';

export type CompiledContent = Omit<BuiltContent, 'course'>;

const COMPILER_ENTRY = 'authoring/build-content.ts';
const DRILL_SEARCH_ENTRY = 'authoring/prove/drill-runs.ts';
const CACHE_FOLDER = 'node_modules/.cache/quorum-content';

/** Returns the compiled course and its issues, from the cache if possible. */
export function loadCompiledContent(root: string): CompiledContent {
  // Some tests use a folder that only has content. Without the compiler's code to hash, we can't detect a stale cache.
  if (!existsSync(join(root, COMPILER_ENTRY))) return buildContent(root);
  const cacheFiles = getCacheFiles(root);
  if (existsSync(cacheFiles.compiled)) return JSON.parse(readFileSync(cacheFiles.compiled, 'utf8')) as CompiledContent;
  const { course: _course, ...compiled } = buildAndCache(root, cacheFiles);
  return compiled;
}

/**
 * Loads the course as its authors wrote it, before compilation. Throws if its files can't be parsed.
 * @internal Only the tests and the tools use this.
 */
export function loadParsedCourse(root: string): Course {
  const cacheFiles = getCacheFiles(root);
  if (existsSync(cacheFiles.parsed)) return deserialize(readFileSync(cacheFiles.parsed)) as Course;
  const { course, issues } = buildAndCache(root, cacheFiles);
  if (course === undefined) throw new Error(formatIssueReport(issues));
  return course;
}

interface CacheFiles {
  readonly compiled: string;
  readonly parsed: string;
}

function getCacheFiles(root: string): CacheFiles {
  const codeFiles = new Set(
    [COMPILER_ENTRY, DRILL_SEARCH_ENTRY].flatMap((entry) => listTransitiveImports(root, entry)),
  );
  // Issues include file paths, so a copy of the course in another folder needs its own cache entry.
  const inputs = [hashWithCourse(root, ['package-lock.json', ...codeFiles]), relative(root, findCourseFolder(root))];
  const basePath = join(root, CACHE_FOLDER, createHash('sha256').update(inputs.join()).digest('hex'));
  // The parsed file's name includes the V8 version, because an older Node may not be able to read a newer one's format.
  return { compiled: `${basePath}.json`, parsed: `${basePath}.${process.versions.v8}` };
}

/** Compiles the course and caches the result, unless parsing failed. */
function buildAndCache(root: string, cacheFiles: CacheFiles): BuiltContent {
  checkDrillRunsOnce(root);
  const builtContent = buildContent(root);
  const { course, ...compiled } = builtContent;
  if (course === undefined) return builtContent;
  writeAtomically(cacheFiles.parsed, serialize(course));
  writeAtomically(cacheFiles.compiled, JSON.stringify(compiled));
  return builtContent;
}

/**
 * Checks that the stored drill runs are up to date, and records success in a marker file. The search behind this check
 * doesn't depend on the course, so it isn't repeated after a content edit or for another course.
 */
function checkDrillRunsOnce(root: string): void {
  const inputHash = hashFiles(root, [
    'package-lock.json',
    drillRunsPath,
    ...listTransitiveImports(root, DRILL_SEARCH_ENTRY),
  ]);
  const markerFile = join(root, CACHE_FOLDER, `${inputHash}.drills`);
  if (existsSync(markerFile)) return;
  assertDrillRunsAreFresh(root);
  writeAtomically(markerFile, '');
}

/** Another build may read the file at any moment, so this writes a temporary file and then renames it. */
function writeAtomically(file: string, data: string | Buffer): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.${process.pid}`, data);
  renameSync(`${file}.${process.pid}`, file);
}
