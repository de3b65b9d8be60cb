import type { ModuleSummary } from '#content/compiled.ts';
import type { Bead } from '#view/ui/drawing/progress-dots.tsx';

/** One bead for each card, in the hue of its module. */
export const reviewBeads = (
  cards: readonly string[],
  isLit: (card: string) => boolean,
  moduleOf: (card: string) => string | undefined,
  modules: readonly ModuleSummary[],
): readonly Bead[] =>
  cards.map((card) => ({ isLit: isLit(card), hue: modules.find(({ id }) => id === moduleOf(card))?.hue }));
