/**
 * Checking and compiling the course takes longer than bundling the app, so the result is kept on disk, under a hash of
 * the content and of all the code that makes it. Builds and tests therefore compile the same content only once.
 * The result includes every issue, so each command still decides for itself whether to stop.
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
import { hashFiles } from './commands/file-hash.mjs';
import { listTransitiveImports } from './import-graph.ts';

export type CompiledContent = Omit<BuiltContent, 'course'>;

const compiler = 'authoring/build-content.ts';
const drillSearch = 'authoring/prove/drill-runs.ts';
const cacheFolder = 'node_modules/.cache/quorum-content';

export function loadCompiledContent(root: string): CompiledContent {
  // A folder that holds nothing but content, as in some tests, has no code from which to tell that the result is old.
  if (!existsSync(join(root, compiler))) return buildContent(root);
  const files = cacheFilesOf(root);
  if (existsSync(files.compiled)) return JSON.parse(readFileSync(files.compiled, 'utf8')) as CompiledContent;
  const { course: _course, ...compiled } = buildAndCache(root, files);
  return compiled;
}

/** The course as its authors wrote it, before it is compiled. Throws if its files cannot be parsed. */
export function loadParsedCourse(root: string): Course {
  const files = cacheFilesOf(root);
  if (existsSync(files.parsed)) return deserialize(readFileSync(files.parsed)) as Course;
  const { course, issues } = buildAndCache(root, files);
  if (course === undefined) throw new Error(formatIssueReport(issues));
  return course;
}

interface CacheFiles {
  readonly compiled: string;
  readonly parsed: string;
}

function cacheFilesOf(root: string): CacheFiles {
  const code = new Set([compiler, drillSearch].flatMap((entry) => listTransitiveImports(root, entry)));
  // Issues name their files by path, so a copy of the course in another folder needs its own entry.
  const inputs = [hashWithCourse(root, ['package-lock.json', ...code]), relative(root, findCourseFolder(root))];
  const name = join(root, cacheFolder, createHash('sha256').update(inputs.join()).digest('hex'));
  // A newer Node may write a format that an older one cannot read.
  return { compiled: `${name}.json`, parsed: `${name}.${process.versions.v8}` };
}

function buildAndCache(root: string, files: CacheFiles): BuiltContent {
  checkDrillRunsOnce(root);
  const built = buildContent(root);
  const { course, ...compiled } = built;
  if (course === undefined) return built;
  writeWhole(files.parsed, serialize(course));
  writeWhole(files.compiled, JSON.stringify(compiled));
  return built;
}

/** The search doesn't depend on the course, so it isn't repeated for an edit or for another course. */
function checkDrillRunsOnce(root: string): void {
  const inputs = hashFiles(root, ['package-lock.json', drillRunsPath, ...listTransitiveImports(root, drillSearch)]);
  const mark = join(root, cacheFolder, `${inputs}.drills`);
  if (existsSync(mark)) return;
  assertDrillRunsAreFresh(root);
  writeWhole(mark, '');
}

/** Another build may read the file at any moment, so it gets its name only when it is complete. */
function writeWhole(file: string, data: string | Buffer): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.${process.pid}`, data);
  renameSync(`${file}.${process.pid}`, file);
}
