/** The index of the course. MiniSearch holds each passage as a document of its own, so that a result can show the best one. */
import MiniSearch from 'minisearch';
import SearchableMap from 'minisearch/SearchableMap';
import type { SearchDocument, Passage } from './search-documents.ts';
import type { Vocabulary } from './vocabulary.ts';
import { stemWord, tokeniseWords } from './tokenise.ts';

/** A part of a findable thing, which is a document of the index. */
export interface IndexedField {
  readonly of: SearchDocument;
  readonly role: 'title' | 'keywords' | 'words' | 'passage';
  readonly passage?: Passage;
  /** As `stemsOf` gives them. */
  readonly stems: string;
}

export interface CourseSearchIndex {
  /** The id of a document is its position in this list. */
  readonly parts: readonly IndexedField[];
  readonly engine: MiniSearch<{ readonly id: number; readonly stems: string }>;
  /** For completing and correcting what is typed. */
  readonly vocabulary: Vocabulary;
  /** Groups of expressions that mean the same. */
  readonly synonyms: readonly (readonly string[])[];
}

/** A slow phone indexes so many findable things within a frame or two. */
const SLICE = 10;

/** Yields now and then, so that the caller can let the page respond. */
export function* buildSearchIndex(
  findables: readonly SearchDocument[],
  synonyms: CourseSearchIndex['synonyms'],
): Generator<void, CourseSearchIndex> {
  const parts: IndexedField[] = [];
  const counts = new Map<string, number>();
  const engine: CourseSearchIndex['engine'] = new MiniSearch({
    fields: ['stems'],
    tokenize: (stems) => stems.trim().split(' '),
    processTerm: (stem) => stem,
  });
  function add(of: SearchDocument, role: IndexedField['role'], text: string, passage?: Passage): void {
    const words = tokeniseWords(text);
    if (words.length === 0) return;
    for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
    const stems = ` ${words.map(stemWord).join(' ')} `;
    engine.add({ id: parts.length, stems });
    parts.push({ of, role, stems, ...(passage && { passage }) });
  }
  for (const [index, findable] of findables.entries()) {
    add(findable, 'title', findable.title);
    for (const keyword of findable.keywords ?? []) add(findable, 'keywords', keyword);
    add(findable, 'words', findable.words);
    for (const passage of findable.passages) add(findable, 'passage', passage.text, passage);
    if (index % SLICE === 0 || findable.kind === 'section') yield;
  }
  return { parts, engine, vocabulary: SearchableMap.from<number>(counts), synonyms };
}
