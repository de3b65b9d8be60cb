import type { ModuleSummary } from '#content/compiled.ts';
import type { ProgressDot } from '#view/ui/drawing/progress-dots.tsx';

/** Returns a progress dot for each card, in its module's hue. `isLit` decides which dots are filled in. */
export const buildReviewDots = (
  cardIds: readonly string[],
  isLit: (cardId: string) => boolean,
  getModuleId: (cardId: string) => string | undefined,
  modules: readonly ModuleSummary[],
): readonly ProgressDot[] =>
  cardIds.map((cardId) => ({ isLit: isLit(cardId), hue: modules.find(({ id }) => id === getModuleId(cardId))?.hue }));
