import { expect, test } from 'vitest';
import { randomFrom } from '#base/random.ts';
import { gridFor, onGrid, SHARED } from '#view/figures/stage/stage-buttons.ts';
import { slotted } from '#view/figures/timeline/slots.ts';

test('every button gets a place of its own, however the moves are spread over the nodes', () => {
  const random = randomFrom(1);
  const below = (limit: number): number => Math.floor(random() * limit);
  for (let run = 0; run < 300; run++) {
    const nodes = 2 + below(7);
    const grid = { ...gridFor(nodes, [], run % 2 === 0), rows: 1 + below(4) };
    const buttons = Array.from({ length: below(18) }, (_, index) => ({
      key: `${index}`,
      label: '',
      isOff: false,
      group: SHARED + below(nodes + 1),
    }));
    expect(new Set(onGrid(slotted(buttons, []), grid).map(({ slot }) => slot)).size).toBe(buttons.length);
  }
});
