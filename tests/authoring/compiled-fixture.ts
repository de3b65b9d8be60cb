import { compileFiles } from '#authoring/compile/compile.ts';
import { parseFixture, type CourseFixture } from './fixture.ts';

const cache = new Map<string, ReturnType<typeof compileFiles>>();

/**
 * Hundreds of tests use the same few courses, so the result is cached and shared. Clone a file before passing it on.
 */
export function compileFixture(fixture: CourseFixture): ReadonlyMap<string, unknown> {
  const key = JSON.stringify(fixture);
  const files = cache.get(key) ?? compileFiles(parseFixture(structuredClone(fixture)));
  cache.set(key, files);
  return files;
}
