import { leftOut } from '#base/excluded-import.ts';
import { blocksOfLesson } from '#content/lessons/lesson.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { loadAhead } from '#view/ui/layout/deferred.tsx';
import { loadBookmarkNote } from '../bookmarks.tsx';
import type { LessonData } from '../lesson-positions.ts';
import { loadRecord } from '../text-block.tsx';

export const loadOwnWords = async () => (await import('../own-words.tsx')).OwnWordsQuestion;
export const loadModelMap = import.meta.env.WITHOUT_LAB
  ? leftOut
  : async () => (await import('#view/figures/model-map/model-map.tsx')).ModelMap;
export const loadHashRing = import.meta.env.WITHOUT_LAB
  ? leftOut
  : async () => (await import('#view/figures/hash-ring/hash-ring.tsx')).HashRing;

/**
 * Loads an article's figures before it's shown, so that they're prerendered and never move its text. Some are optional
 * downloads, and the article still opens without them.
 */
export async function loadFigures({ content, section }: LessonData, files: ContentService): Promise<LessonData> {
  const kinds = new Set(blocksOfLesson(section).map(({ kind }) => kind));
  const [recordPages] = await Promise.all([
    kinds.has('record') ? files.records().catch(nullIfUnavailable) : null,
    Promise.allSettled([
      loadAhead(loadBookmarkNote),
      kinds.has('record') && loadAhead(loadRecord),
      kinds.has('own-words') && loadAhead(loadOwnWords),
      kinds.has('models') && loadAhead(loadModelMap),
      kinds.has('hash-ring') && loadAhead(loadHashRing),
    ]),
  ]);
  return { section, content: { ...content, recordPages } };
}
