import type { ModuleSummary } from '#content/compiled.ts';
import type { ProgressDot } from '#view/ui/drawing/progress-dots.tsx';

/** One bead for each card, in the hue of its module. */
export const buildReviewBeads = (
  cards: readonly string[],
  isLit: (card: string) => boolean,
  moduleOf: (card: string) => string | undefined,
  modules: readonly ModuleSummary[],
): readonly ProgressDot[] =>
  cards.map((card) => ({ isLit: isLit(card), hue: modules.find(({ id }) => id === moduleOf(card))?.hue }));
