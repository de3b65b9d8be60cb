import { SUMMARY_ID } from '#content/lessons/summary.ts';
import { EXTRA_STEPS_FRAGMENT } from '#study/progress/course/played-steps.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { Standing } from '#study/progress/course/standing.ts';

/** For each finished or known section with unplayed extra steps: how many they are, and where its link leads. */
export type ExtraStepOffers = ReadonlyMap<string, { readonly count: number; readonly fragment: string }>;

/** The deck names the extra steps, and it is large, so it is only loaded once a section is done. */
export async function loadExtraStepOffers(
  content: ContentService,
  { sections, known, played }: Standing,
): Promise<ExtraStepOffers> {
  const deck = known.size > 0 ? await content.deck().catch(nullIfUnavailable) : null;
  return new Map(
    (deck?.extraSteps ?? []).flatMap(({ section, steps }) => {
      const count = steps.filter((step) => !played.has(step)).length;
      if (count === 0 || !known.has(section)) return [];
      // A section that only a passed check covers has not ended, so its link leads straight to the extra steps.
      const hasEnded = sections.some((row) => row.section === section && row.isRead);
      return [[section, { count, fragment: hasEnded ? SUMMARY_ID : EXTRA_STEPS_FRAGMENT }]];
    }),
  );
}
