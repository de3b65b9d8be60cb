import { expect, test } from 'vitest';
import { findBendPoint, layOutSeats } from '#view/figures/stage/board-layout.ts';
import { distanceFromLine, NODE_OUTER_RADIUS } from '#view/figures/stage/stage-geometry.ts';
import type { BoardNode } from '#simulation/simulator/board.ts';

const nodes = Array.from('ABCDEFGH', (name): BoardNode => ({
  name,
  status: 'up',
  role: null,
  troubles: [],
  summary: {},
}));
const rows = [
  [0, 1, 2, 3],
  [4, 5, 6, 7],
];

test.each([296, 336, 600])(
  'at %i px, an arrow within a row touches no third node, so it never looks like a chain',
  (width) => {
    const seats = layOutSeats({ width, height: 240 }, nodes, rows, []);
    const at = (node: number) => seats[node]!.place.at;
    for (const row of rows) {
      for (const from of row) {
        for (const to of row.filter((node) => node !== from)) {
          const bend = findBendPoint([from, to], seats) ?? at(to);
          for (const third of row.filter((node) => node !== from && node !== to)) {
            for (const end of [from, to])
              expect(distanceFromLine(at(third), at(end), bend)).toBeGreaterThan(NODE_OUTER_RADIUS);
          }
        }
      }
    }
  },
);
