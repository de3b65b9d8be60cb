import { findCitations } from '#content/text/markup.ts';
import type { Source } from '#content/reference/source.ts';

/**
 * Returns the sources that any string in `content` cites (as in `[@id]`) or is the ID of, in order of first occurrence.
 * A page's citations are numbered in this order. `content` can be any nested data.
 */
export function listCitedSources(content: unknown, sources: readonly Source[]): readonly Source[] {
  const sourcesById = new Map(sources.map((source) => [source.id, source]));
  const ids = collectStrings(content).flatMap((text) => {
    if (sourcesById.has(text)) return text;
    // Most strings are labels or cite nothing, and parsing them all would slow down every step of a lesson.
    return text.includes('[@') ? findCitations(text) : [];
  });
  return [...new Set(ids)].flatMap((id) => sourcesById.get(id) ?? []);
}

function collectStrings(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(collectStrings) : [];
}
