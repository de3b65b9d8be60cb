import { expect, test } from 'vitest';
import { createRandom } from '#base/random.ts';
import { computeStageGrid, placeButtonsOnGrid, SHARED_GROUP } from '#view/figures/stage/stage-buttons.ts';
import { assignButtonSlots } from '#view/figures/timeline/slots.ts';

test('every button gets a place of its own, however the moves are spread over the nodes', () => {
  const random = createRandom(1);
  const below = (limit: number): number => Math.floor(random() * limit);
  for (let run = 0; run < 300; run++) {
    const nodes = 2 + below(7);
    const grid = { ...computeStageGrid(nodes, [], run % 2 === 0), rows: 1 + below(4) };
    const buttons = Array.from({ length: below(18) }, (_, index) => ({
      key: `${index}`,
      label: '',
      isDisabled: false,
      group: SHARED_GROUP + below(nodes + 1),
    }));
    expect(new Set(placeButtonsOnGrid(assignButtonSlots(buttons, []), grid).map(({ slot }) => slot)).size).toBe(
      buttons.length,
    );
  }
});
