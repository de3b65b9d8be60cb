import { signal } from '@preact/signals';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { ContentUnavailable, type ContentService } from '#device/services/content/content-service.ts';
import type { Services } from '#device/services/services.ts';
import { buildSearchIndex, type CourseSearchIndex } from '#study/text-search/course-index.ts';
import { buildSearchDocuments } from '#study/text-search/search-documents.ts';
import { createModelState } from '#view/features/page/screen-model.ts';

interface SearchState {
  /** The query that the results are for. It's debounced, so it lags behind the field while the learner types. */
  readonly query: string;
  /** `null` until the index has been built. */
  readonly index: CourseSearchIndex | null;
  /** Whether the index is missing on this device and cannot be fetched. */
  readonly isUnavailable: boolean;
}

/** Building the index yields to the event loop this often, so that typing stays smooth. */
const TIME_SLICE_MS = 30;
/** Ranking takes longer than a frame, so it waits for a pause in typing. */
const DEBOUNCE_MS = 100;

export type SearchModel = ReturnType<typeof createSearchModel>;

export function createSearchModel({ content }: Pick<Services, 'content'>) {
  const { state, set } = createModelState<SearchState>({ query: '', index: null, isUnavailable: false });
  const typedText = signal('');
  let debounceTimer: ReturnType<typeof setTimeout> | undefined;
  return {
    state,
    /** The text in the search field. */
    inputText: typedText,
    load: async () => {
      set({ isUnavailable: false });
      try {
        set({ index: await loadSearchIndex(content) });
      } catch (error) {
        if (!(error instanceof ContentUnavailable)) throw error;
        set({ isUnavailable: true });
      }
    },
    /** Searches immediately, without the debounce. */
    searchNow: (query: string) => {
      typedText.value = query;
      set({ query });
    },
    /** Updates the field at once, and searches after a pause in typing. */
    setInputText: (text: string) => {
      typedText.value = text;
      clearTimeout(debounceTimer);
      debounceTimer = setTimeout(() => set({ query: typedText.peek() }), DEBOUNCE_MS);
    },
  };
}

/**
 * Loads the course's text and builds the index. Only the list of search entries is required. If any other content file
 * is unavailable, its passages aren't indexed, but its pages can still be found by their entries.
 */
async function loadSearchIndex(content: ContentService): Promise<CourseSearchIndex> {
  const track = await content.track().catch(nullIfUnavailable);
  const modulePromises = (track?.modules ?? []).flatMap(({ id }) => [content.module(id), content.deeper(id)]);
  const [{ entries, synonyms }, glossary, deck, ...moduleFiles] = await Promise.all([
    content.search(),
    content.concepts().catch(nullIfUnavailable),
    content.deck().catch(nullIfUnavailable),
    ...modulePromises.map((promise) => promise.catch(nullIfUnavailable)),
  ]);
  const sections = moduleFiles.flatMap((moduleFile) => moduleFile?.sections ?? []);
  const indexBuilder = buildSearchIndex(
    buildSearchDocuments(entries, { sections, concepts: glossary?.concepts ?? [], cards: deck?.cards ?? [] }),
    synonyms,
  );
  // The builder is a generator, so run it in time slices until it returns the index.
  for (let sliceEndMs = performance.now() + TIME_SLICE_MS; ;) {
    const { done, value } = indexBuilder.next();
    if (done) return value;
    if (performance.now() < sliceEndMs) continue;
    await new Promise((resolve) => setTimeout(resolve));
    sliceEndMs = performance.now() + TIME_SLICE_MS;
  }
}
