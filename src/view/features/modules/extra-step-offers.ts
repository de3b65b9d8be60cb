import { ok } from '#base/result.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import { useProgress } from '#view/features/page/use-progress.ts';

/** The IDs of the finished sections that have optional extra steps left, which their summaries offer. */
export type ExtraStepOffers = ReadonlySet<string>;

/** The offers arrive after the rest of the page, because they aren't known until the whole deck has loaded. */
export function useExtraStepOffers(standing: Standing | undefined): ExtraStepOffers {
  const { value } = useProgress(
    async ({ content }) => (standing ? ok(await loadExtraStepOffers(content, standing)) : null),
    {
      kinds: [],
      rereadOn: [standing],
    },
  );
  return value ?? new Set();
}

/** The extra steps are listed in the deck, which is large, so it's only loaded once a section is done. */
async function loadExtraStepOffers(
  content: ContentService,
  { sections: sectionRows, played: playedSteps }: Standing,
): Promise<ExtraStepOffers> {
  const finishedIds = new Set(sectionRows.filter(({ isRead }) => isRead).map(({ section }) => section));
  const deck = finishedIds.size > 0 ? await content.deck().catch(nullIfUnavailable) : null;
  return new Set(
    deck?.extraSteps
      .filter(({ section, steps }) => finishedIds.has(section) && steps.some((step) => !playedSteps.has(step)))
      .map(({ section }) => section),
  );
}
