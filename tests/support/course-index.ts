import type { ConceptPages, Deck, ModuleContent, SearchFile } from '#content/compiled.ts';
import { indexing, type CourseIndex } from '#study/text-search/course-index.ts';
import { findablesOf, type Findable } from '#study/text-search/search-documents.ts';
import { pinnedFiles } from '#tests/support/pinned-course.ts';

export function indexOf(findables: readonly Findable[], synonyms: CourseIndex['synonyms']): CourseIndex {
  const slices = indexing(findables, synonyms);
  for (;;) {
    const { done, value } = slices.next();
    if (done) return value;
  }
}

/** The index that the app builds, for the pinned course, because added pages change the ranking. */
export function realCourseIndex(): CourseIndex {
  const files = pinnedFiles();
  const { entries, synonyms } = files.get('search') as SearchFile;
  const sections = [...files].flatMap(([name, file]) =>
    /module-|deeper-/.test(name) ? (file as ModuleContent).sections : [],
  );
  const { concepts } = files.get('concepts') as ConceptPages;
  return indexOf(findablesOf(entries, { sections, concepts, cards: (files.get('cards') as Deck).cards }), synonyms);
}
