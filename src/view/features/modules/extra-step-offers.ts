import { ok } from '#base/result.ts';
import { SUMMARY_ID } from '#content/lessons/summary.ts';
import { EXTRA_STEPS_FRAGMENT } from '#study/progress/course/played-steps.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import { useProgress } from '#view/features/page/use-progress.ts';

/**
 * Keyed by section ID. For each section that's done but has optional extra steps left, this gives their count and the
 * URL fragment to link to.
 */
export type ExtraStepOffers = ReadonlyMap<string, { readonly count: number; readonly fragment: string }>;

/** The offers arrive after the rest of the page, because they aren't known until the whole deck has loaded. */
export function useExtraStepOffers(standing: Standing | undefined): ExtraStepOffers {
  const { value } = useProgress(
    async ({ content }) => (standing ? ok(await loadExtraStepOffers(content, standing)) : null),
    {
      kinds: [],
      rereadOn: [standing],
    },
  );
  return value ?? new Map();
}

/** The extra steps are listed in the deck, which is large, so it's only loaded once a section is done. */
async function loadExtraStepOffers(
  content: ContentService,
  { sections: sectionRows, known: knownSectionIds, played: playedSteps }: Standing,
): Promise<ExtraStepOffers> {
  const deck = knownSectionIds.size > 0 ? await content.deck().catch(nullIfUnavailable) : null;
  return new Map(
    (deck?.extraSteps ?? []).flatMap(({ section, steps }) => {
      const count = steps.filter((step) => !playedSteps.has(step)).length;
      if (count === 0 || !knownSectionIds.has(section)) return [];
      // A section that's only known through a passed check was never finished, so link straight to its extra steps.
      const isFinished = sectionRows.some((row) => row.section === section && row.isRead);
      return [[section, { count, fragment: isFinished ? SUMMARY_ID : EXTRA_STEPS_FRAGMENT }]];
    }),
  );
}
