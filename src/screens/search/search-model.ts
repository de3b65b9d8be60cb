import { computed } from '@preact/signals';
import type { SearchEntry } from '#content/compiled.ts';
import { nullIfUnavailable } from '#services/content/null-if-unavailable.ts';
import { ContentUnavailable, type ContentService } from '#services/content/content-service.ts';
import type { Services } from '#services/services.ts';
import { passageFor, passagesOf, type Passages } from '#text-search/passages.ts';
import { grouped, meantWords, resultsFor } from '#text-search/rank.ts';
import { indexWords, type WordIndex } from '#text-search/word-index.ts';
import { stateOf } from '#features/page/screen-model.ts';

interface SearchState {
  readonly query: string;
  /** `null` until the index has been loaded. */
  readonly index: WordIndex | null;
  readonly passages: Passages;
  /** Whether the index is missing on this device and cannot be fetched. */
  readonly isUnavailable: boolean;
}

export type SearchModel = ReturnType<typeof createSearchModel>;

export function createSearchModel({ content }: Pick<Services, 'content'>) {
  const { state, set } = stateOf<SearchState>({ query: '', index: null, passages: new Map(), isUnavailable: false });
  /** All matches, the best first, or `null` until the index has been loaded. */
  const found = computed(
    () => state.value.index && resultsFor(state.value.index, state.value.query, state.value.passages),
  );
  const meant = computed(() => (state.value.index ? meantWords(state.value.index, state.value.query) : []));
  return {
    state,
    found,
    meant,
    passageIn: (entry: SearchEntry) => passageFor(state.value.passages, entry, state.value.query, meant.value),
    groups: computed(() => grouped(found.value ?? [])),
    load: async () => {
      set({ isUnavailable: false });
      try {
        // Both are set at once, so that results do not move after they have appeared.
        const [entries, passages] = await Promise.all([content.search(), loadPassages(content)]);
        set({ index: indexWords(entries), passages });
      } catch (error) {
        if (!(error instanceof ContentUnavailable)) throw error;
        set({ isUnavailable: true });
      }
    },
    find: (query: string) => set({ query }),
  };
}

/** A page whose file is unavailable has no passages, but the index still finds it. */
async function loadPassages(content: ContentService): Promise<Passages> {
  const track = await content.track().catch(nullIfUnavailable);
  const files = (track?.modules ?? []).flatMap(({ id }) => [content.module(id), content.deeper(id)]);
  const [glossary, ...parts] = await Promise.all([
    content.concepts().catch(nullIfUnavailable),
    ...files.map((file) => file.catch(nullIfUnavailable)),
  ]);
  return passagesOf(
    parts.flatMap((part) => part?.sections ?? []),
    glossary?.concepts ?? [],
  );
}
