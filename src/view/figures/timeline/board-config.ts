/** What stays the same during a game, including the room that keeps its buttons in place. */
import { most } from '#view/figures/pictures/sketch.ts';
import type { Budget } from '#simulation/simulator/world.ts';
import { actionButtons, type Controls } from './action-buttons.ts';
import type { Offer } from './move-offer.ts';
import { stripLines, type StripSetting } from './strip-lines.ts';

export interface BoardSetting extends Controls, StripSetting {
  /** For each machine, the longest texts that the strip is expected to show. */
  readonly longestFacts: readonly (readonly string[])[];
  readonly actionColumns: number;
  readonly actionRows: number;
}

/** So many letters fit a button that has a quarter of a phone's width. */
const NARROW_LABEL = 27;

/** The `samples` are positions that a game typically passes through. */
export function boardSetting(
  setting: Controls & StripSetting,
  samples: readonly (Offer & { readonly budget?: Budget })[],
): BoardSetting {
  const buttons = samples.map((offer) => actionButtons(offer, setting, offer.budget));
  const count = most(buttons.map(({ length }) => length));
  const isNarrow = buttons.flat().every(({ label }) => label.length <= NARROW_LABEL);
  const actionRows = Math.ceil(count / (isNarrow ? 4 : 3));
  const longestFacts = (samples[0]?.state.nodes ?? []).map((_, self) => [
    ...new Set(
      samples.map(({ state }) =>
        state.nodes
          .slice(self, self + 1)
          .flatMap((node) => stripLines(node, undefined, setting).map(({ text }) => text))
          .join('\n'),
      ),
    ),
  ]);
  return { ...setting, longestFacts, actionRows, actionColumns: count === 0 ? 2 : Math.ceil(count / actionRows) };
}
