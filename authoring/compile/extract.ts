/** What the files that screens load take over from the course: values, and whatever their texts refer to. */
import { findCitations } from '#content/text/markup.ts';
import type { Source } from '#content/reference/source.ts';
import type { Course } from '../course.ts';
import type { Located } from '../issue.ts';
import { memoiseByObject } from '../memoise.ts';

/** The value as its author wrote it, without the `$schema` key, which only editors need. */
export function stripSchemaKey<Value extends object>(located: Pick<Located<Value>, 'value'>): Value {
  const { $schema: _, ...rest } = located.value as Value & { readonly $schema?: string };
  return rest as Value;
}

/** The meaning of every concept that a text links to. */
export function collectConceptMeanings(value: unknown, course: Course): Readonly<Record<string, string>> {
  const linked = new Set([...JSON.stringify(value).matchAll(/\]\(concept:([a-z0-9-]+)\)/g)].map((match) => match[1]));
  const concepts = course.concepts.filter(({ value: { id } }) => linked.has(id));
  return Object.fromEntries(concepts.map(({ value: { id, meaning } }) => [id, meaning]));
}

/** In the order in which the value names them, so that it does not matter how the files in `sources/` are arranged. */
export function collectCitedSources(value: unknown, course: Course): readonly Source[] {
  const byId = sourcesById(course.sources);
  const ids = new Set<string>();
  addSourceIds(ids, value);
  return [...ids].flatMap((id) => byId.get(id) ?? []);
}

const sourcesById = memoiseByObject(
  (sources: Course['sources']): ReadonlyMap<string, Source> =>
    new Map(sources.map((source) => [source.value.id, stripSchemaKey(source)])),
);

/** Adds every source that a value refers to: in citations, in a list called `sources`, or in a field called `source`. */
function addSourceIds(ids: Set<string>, value: unknown, key = ''): void {
  if (typeof value === 'string') {
    if (key === 'source' || key === 'sources') ids.add(value);
    else if (value.includes('[@')) for (const id of findCitations(value)) ids.add(id);
  } else if (Array.isArray(value)) for (const each of value) addSourceIds(ids, each, key);
  else if (typeof value === 'object' && value !== null) {
    for (const [inner, each] of Object.entries(value)) addSourceIds(ids, each, inner);
  }
}

/** Only these fields of an object. Fields that it does not have stay absent. */
export const pick = <Value extends object, Key extends keyof Value>(
  value: Value,
  ...keys: readonly Key[]
): Pick<Value, Key> =>
  Object.fromEntries(keys.flatMap((key) => (key in value ? [[key, value[key]]] : []))) as Pick<Value, Key>;
