import { findCitations } from '#content/text/markup.ts';
import type { Source } from '#content/reference/source.ts';

/**
 * The sources that the texts in `content` cite, or that it names by their ids, in the order in which they first occur.
 * The citations on a page are numbered in this order.
 */
export function listCitedSources(content: unknown, sources: readonly Source[]): readonly Source[] {
  const byId = new Map(sources.map((source) => [source.id, source]));
  const ids = stringsIn(content).flatMap((text) => {
    if (byId.has(text)) return text;
    // Most strings are labels or cite nothing, and parsing them all would slow down every step of a lesson.
    return text.includes('[@') ? findCitations(text) : [];
  });
  return [...new Set(ids)].flatMap((id) => byId.get(id) ?? []);
}

function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}
