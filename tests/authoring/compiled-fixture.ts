import { compile } from '#authoring/compile/compile.ts';
import { courseOf, type Fixture } from './fixture.ts';

const compiled = new Map<string, ReturnType<typeof compile>>();

/** Hundreds of tests use the same few courses, so each is compiled only once. Clone a file before you hand it on. */
export function compiledFixture(fixture: Fixture): ReadonlyMap<string, unknown> {
  const key = JSON.stringify(fixture);
  const files = compiled.get(key) ?? compile(courseOf(structuredClone(fixture)));
  compiled.set(key, files);
  return files;
}
