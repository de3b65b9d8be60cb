import { compileFiles } from '#authoring/compile/compile.ts';
import { parseFixture, type CourseFixture } from './fixture.ts';

const compiled = new Map<string, ReturnType<typeof compileFiles>>();

/** Hundreds of tests use the same few courses, so each is compiled only once. Clone a file before you hand it on. */
export function compileFixture(fixture: CourseFixture): ReadonlyMap<string, unknown> {
  const key = JSON.stringify(fixture);
  const files = compiled.get(key) ?? compileFiles(parseFixture(structuredClone(fixture)));
  compiled.set(key, files);
  return files;
}
