import { compileFiles } from '#authoring/compile/compile.ts';
import { parseFixture, type CourseFixture } from './fixture.ts';

const cache = new Map<string, ReturnType<typeof compileFiles>>();

/**
 * Compiles a fixture, and returns the output files by name. Hundreds of tests use the same few courses, so the result
 * is cached and shared. Clone a file before passing it to code that might change it.
 */
export function compileFixture(fixture: CourseFixture): ReadonlyMap<string, unknown> {
  const key = JSON.stringify(fixture);
  const files = cache.get(key) ?? compileFiles(parseFixture(structuredClone(fixture)));
  cache.set(key, files);
  return files;
}
