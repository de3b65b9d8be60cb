/** What stays the same during a game, including the room that keeps its buttons in place. */
import { maxOrZero } from '#view/figures/pictures/sketch.ts';
import type { FaultBudget } from '#simulation/simulator/world.ts';
import { buildActionButtons, type ActionButtonConfig } from './action-buttons.ts';
import type { MoveOffer } from './move-offer.ts';
import { buildStripLines, type StripConfig } from './strip-lines.ts';

export interface TimelineBoardConfig extends ActionButtonConfig, StripConfig {
  /** For each machine, the longest texts that the strip is expected to show. */
  readonly longestFacts: readonly (readonly string[])[];
  readonly actionColumns: number;
  readonly actionRows: number;
}

/** So many letters fit a button that has a quarter of a phone's width. */
const NARROW_LABEL = 27;

/** The `samples` are positions that a game typically passes through. */
export function buildTimelineBoardConfig(
  setting: ActionButtonConfig & StripConfig,
  samples: readonly (MoveOffer & { readonly budget?: FaultBudget })[],
): TimelineBoardConfig {
  const buttons = samples.map((offer) => buildActionButtons(offer, setting, offer.budget));
  const count = maxOrZero(buttons.map(({ length }) => length));
  const isNarrow = buttons.flat().every(({ label }) => label.length <= NARROW_LABEL);
  const actionRows = Math.ceil(count / (isNarrow ? 4 : 3));
  const longestFacts = (samples[0]?.state.nodes ?? []).map((_, self) => [
    ...new Set(
      samples.map(({ state }) =>
        state.nodes
          .slice(self, self + 1)
          .flatMap((node) => buildStripLines(node, undefined, setting).map(({ text }) => text))
          .join('\n'),
      ),
    ),
  ]);
  return { ...setting, longestFacts, actionRows, actionColumns: count === 0 ? 2 : Math.ceil(count / actionRows) };
}
