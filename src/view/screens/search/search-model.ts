import { signal } from '@preact/signals';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { ContentUnavailable, type ContentService } from '#device/services/content/content-service.ts';
import type { Services } from '#device/services/services.ts';
import { buildSearchIndex, type CourseSearchIndex } from '#study/text-search/course-index.ts';
import { buildSearchDocuments } from '#study/text-search/search-documents.ts';
import { createModelState } from '#view/features/page/screen-model.ts';

interface SearchState {
  /** What the results are for, which lags behind the field while the learner types. */
  readonly query: string;
  /** `null` until the index has been built. */
  readonly index: CourseSearchIndex | null;
  /** Whether the index is missing on this device and cannot be fetched. */
  readonly isUnavailable: boolean;
}

/** The page gets its turn after so long, so that typing stays smooth while the index is built. */
const TURN_MS = 30;
/** Ranking takes longer than a frame, so it waits for a pause in the typing. */
const DEBOUNCE_MS = 100;

export type SearchModel = ReturnType<typeof createSearchModel>;

export function createSearchModel({ content }: Pick<Services, 'content'>) {
  const { state, set } = createModelState<SearchState>({ query: '', index: null, isUnavailable: false });
  const typed = signal('');
  let timer: ReturnType<typeof setTimeout> | undefined;
  return {
    state,
    typed,
    load: async () => {
      set({ isUnavailable: false });
      try {
        set({ index: await builtIndex(content) });
      } catch (error) {
        if (!(error instanceof ContentUnavailable)) throw error;
        set({ isUnavailable: true });
      }
    },
    find: (query: string) => {
      typed.value = query;
      set({ query });
    },
    type: (text: string) => {
      typed.value = text;
      clearTimeout(timer);
      timer = setTimeout(() => set({ query: typed.peek() }), DEBOUNCE_MS);
    },
  };
}

/** A page whose file is unavailable has no passages, but its entry still finds it. */
async function builtIndex(content: ContentService): Promise<CourseSearchIndex> {
  const track = await content.track().catch(nullIfUnavailable);
  const files = (track?.modules ?? []).flatMap(({ id }) => [content.module(id), content.deeper(id)]);
  const [{ entries, synonyms }, glossary, deck, ...parts] = await Promise.all([
    content.search(),
    content.concepts().catch(nullIfUnavailable),
    content.deck().catch(nullIfUnavailable),
    ...files.map((file) => file.catch(nullIfUnavailable)),
  ]);
  const sections = parts.flatMap((part) => part?.sections ?? []);
  const slices = buildSearchIndex(
    buildSearchDocuments(entries, { sections, concepts: glossary?.concepts ?? [], cards: deck?.cards ?? [] }),
    synonyms,
  );
  for (let turnEnd = performance.now() + TURN_MS; ;) {
    const { done, value } = slices.next();
    if (done) return value;
    if (performance.now() < turnEnd) continue;
    await new Promise((resolve) => setTimeout(resolve));
    turnEnd = performance.now() + TURN_MS;
  }
}
