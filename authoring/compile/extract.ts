/**
 * Helpers for copying course data into the compiled files, along with the concepts and sources that its text refers to.
 */
import { findCitations } from '#content/text/markup.ts';
import type { Source } from '#content/reference/source.ts';
import type { Course } from '../course.ts';
import type { Located } from '../issue.ts';
import { memoiseByObject } from '../memoise.ts';

/** Returns the value without the `$schema` key, which only editors need. */
export function stripSchemaKey<Value extends object>(located: Pick<Located<Value>, 'value'>): Value {
  const { $schema: _, ...rest } = located.value as Value & { readonly $schema?: string };
  return rest as Value;
}

/** Returns the meaning of every concept that's linked from any text in `value`, keyed by concept ID. */
export function collectConceptMeanings(value: unknown, course: Course): Readonly<Record<string, string>> {
  const linkedIds = new Set(
    [...JSON.stringify(value).matchAll(/\]\(concept:([a-z0-9-]+)\)/g)].map((match) => match[1]),
  );
  const concepts = course.concepts.filter(({ value: { id } }) => linkedIds.has(id));
  return Object.fromEntries(concepts.map(({ value: { id, meaning } }) => [id, meaning]));
}

/**
 * Returns the sources that `value` cites, in order of first citation, so the layout of the files in `sources/` doesn't
 * matter.
 */
export function collectCitedSources(value: unknown, course: Course): readonly Source[] {
  const sourcesById = indexSourcesById(course.sources);
  const ids = new Set<string>();
  addSourceIds(ids, value);
  return [...ids].flatMap((id) => sourcesById.get(id) ?? []);
}

const indexSourcesById = memoiseByObject(
  (sources: Course['sources']): ReadonlyMap<string, Source> =>
    new Map(sources.map((source) => [source.value.id, stripSchemaKey(source)])),
);

/** Adds the ID of every source that a value refers to, whether in a citation, a `sources` list or a `source` field. */
function addSourceIds(ids: Set<string>, value: unknown, key = ''): void {
  if (typeof value === 'string') {
    if (key === 'source' || key === 'sources') ids.add(value);
    else if (value.includes('[@')) for (const id of findCitations(value)) ids.add(id);
  } else if (Array.isArray(value)) for (const child of value) addSourceIds(ids, child, key);
  else if (typeof value === 'object' && value !== null) {
    for (const [childKey, child] of Object.entries(value)) addSourceIds(ids, child, childKey);
  }
}

/** Returns a copy with only these keys. Keys that the object doesn't have stay absent. */
export const pick = <Value extends object, Key extends keyof Value>(
  value: Value,
  ...keys: readonly Key[]
): Pick<Value, Key> =>
  Object.fromEntries(keys.flatMap((key) => (key in value ? [[key, value[key]]] : []))) as Pick<Value, Key>;
