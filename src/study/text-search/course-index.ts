/**
 * Builds the course's search index. Each passage is a separate MiniSearch document, so that a result can show its best
 * passage.
 */
import MiniSearch from 'minisearch';
import SearchableMap from 'minisearch/SearchableMap';
import type { SearchDocument, Passage } from './search-documents.ts';
import type { Vocabulary } from './vocabulary.ts';
import { stemWord, tokeniseWords } from './tokenise.ts';

/** One field or passage of a `SearchDocument`. MiniSearch indexes each of these as a separate document. */
export interface IndexedField {
  readonly searchDocument: SearchDocument;
  /**
   * Which property of the document the text comes from. `words` holds extra search terms that aren't shown as a
   * passage.
   */
  readonly role: 'title' | 'keywords' | 'words' | 'passage';
  readonly passage?: Passage;
  /** The field's stems, in the format that `stemText` returns. */
  readonly stems: string;
}

export interface CourseSearchIndex {
  /** A field's MiniSearch ID is its index in this list. */
  readonly fields: readonly IndexedField[];
  readonly engine: MiniSearch<{ readonly id: number; readonly stems: string }>;
  /** Used for prefix completion and typo correction. */
  readonly vocabulary: Vocabulary;
  /** Groups of words or phrases with the same meaning. */
  readonly synonyms: readonly (readonly string[])[];
}

/** A slow phone can index this many documents in a frame or two. */
const DOCUMENTS_PER_SLICE = 10;

/** Returns the index. It's a generator that yields regularly, so that the caller can keep the page responsive. */
export function* buildSearchIndex(
  documents: readonly SearchDocument[],
  synonyms: CourseSearchIndex['synonyms'],
): Generator<void, CourseSearchIndex> {
  const fields: IndexedField[] = [];
  const wordCounts = new Map<string, number>();
  const engine: CourseSearchIndex['engine'] = new MiniSearch({
    fields: ['stems'],
    tokenize: (stems) => stems.trim().split(' '),
    processTerm: (stem) => stem,
  });
  function addField(searchDocument: SearchDocument, role: IndexedField['role'], text: string, passage?: Passage): void {
    const words = tokeniseWords(text);
    if (words.length === 0) return;
    for (const word of words) wordCounts.set(word, (wordCounts.get(word) ?? 0) + 1);
    const stems = ` ${words.map(stemWord).join(' ')} `;
    engine.add({ id: fields.length, stems });
    fields.push({ searchDocument, role, stems, ...(passage && { passage }) });
  }
  for (const [index, searchDocument] of documents.entries()) {
    addField(searchDocument, 'title', searchDocument.title);
    for (const keyword of searchDocument.keywords ?? []) addField(searchDocument, 'keywords', keyword);
    addField(searchDocument, 'words', searchDocument.words);
    for (const passage of searchDocument.passages) addField(searchDocument, 'passage', passage.text, passage);
    // A section is much longer than the other documents, so yield after each one.
    if (index % DOCUMENTS_PER_SLICE === 0 || searchDocument.kind === 'section') yield;
  }
  return { fields, engine, vocabulary: SearchableMap.from<number>(wordCounts), synonyms };
}
