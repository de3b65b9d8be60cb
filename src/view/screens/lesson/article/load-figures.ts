import { rejectExcludedImport } from '#base/excluded-import.ts';
import { getLessonBlocks } from '#content/lessons/lesson.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { preloadComponent } from '#view/ui/layout/deferred.tsx';
import { loadBookmarkNote } from '../bookmarks.tsx';
import type { LessonData } from '../lesson-positions.ts';
import { loadRecordInText } from '../text-block.tsx';

export const loadOwnWords = async () => (await import('../own-words.tsx')).OwnWordsQuestion;
export const loadModelMap = import.meta.env.WITHOUT_LAB
  ? rejectExcludedImport
  : async () => (await import('#view/figures/model-map/model-map.tsx')).ModelMap;
export const loadHashRing = import.meta.env.WITHOUT_LAB
  ? rejectExcludedImport
  : async () => (await import('#view/figures/hash-ring/hash-ring.tsx')).HashRing;

/**
 * Loads an article's figures before it's shown, so that they're prerendered and never cause a layout shift. Some are
 * optional downloads, and the article still opens without them.
 */
export async function loadFigures(
  { content, section }: LessonData,
  contentService: ContentService,
): Promise<LessonData> {
  const kinds = new Set(getLessonBlocks(section).map(({ kind }) => kind));
  const [recordPages] = await Promise.all([
    kinds.has('record') ? contentService.records().catch(nullIfUnavailable) : null,
    Promise.allSettled([
      preloadComponent(loadBookmarkNote),
      kinds.has('record') && preloadComponent(loadRecordInText),
      kinds.has('own-words') && preloadComponent(loadOwnWords),
      kinds.has('models') && preloadComponent(loadModelMap),
      kinds.has('hash-ring') && preloadComponent(loadHashRing),
    ]),
  ]);
  return { section, content: { ...content, recordPages } };
}
