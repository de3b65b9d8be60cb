import type { ConceptPages, Deck, ModuleContent, SearchFile } from '#content/compiled.ts';
import { buildSearchIndex, type CourseSearchIndex } from '#study/text-search/course-index.ts';
import { buildSearchDocuments, type SearchDocument } from '#study/text-search/search-documents.ts';
import { getPinnedFiles } from '#tests/support/pinned-course.ts';

export function buildIndexAtOnce(
  findables: readonly SearchDocument[],
  synonyms: CourseSearchIndex['synonyms'],
): CourseSearchIndex {
  const slices = buildSearchIndex(findables, synonyms);
  for (;;) {
    const { done, value } = slices.next();
    if (done) return value;
  }
}

/** The index that the app builds, for the pinned course, because added pages change the ranking. */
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
