import type { ConceptPages, Deck, ModuleContent, SearchFile } from '#content/compiled.ts';
import { buildSearchIndex, type CourseSearchIndex } from '#study/text-search/course-index.ts';
import { buildSearchDocuments, type SearchDocument } from '#study/text-search/search-documents.ts';
import { getPinnedFiles } from './pinned-course.ts';

/** Builds a search index synchronously, instead of in slices as the app does. */
export function buildIndexAtOnce(
  documents: readonly SearchDocument[],
  synonyms: CourseSearchIndex['synonyms'],
): CourseSearchIndex {
  const slices = buildSearchIndex(documents, synonyms);
  for (;;) {
    const { done, value } = slices.next();
    if (done) return value;
  }
}

/** Builds the app's search index for the pinned course, because any added pages would change the ranking. */
export function buildPinnedCourseIndex(): CourseSearchIndex {
  const files = getPinnedFiles();
  const { entries, synonyms } = files.get('search') as SearchFile;
  const sections = [...files].flatMap(([name, file]) =>
    /module-|deeper-/.test(name) ? (file as ModuleContent).sections : [],
  );
  const { concepts } = files.get('concepts') as ConceptPages;
  return buildIndexAtOnce(
    buildSearchDocuments(entries, { sections, concepts, cards: (files.get('cards') as Deck).cards }),
    synonyms,
  );
}
