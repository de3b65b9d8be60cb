import { expect, test } from 'vitest';
import { findBendPoint, layOutSeats } from '#view/figures/board/board-layout.ts';
import { distanceFromLine, NODE_OUTER_RADIUS } from '#view/figures/board/stage-geometry.ts';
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
  'at %i px, an arrow within a row never touches a third node, so it can’t be mistaken for a chain',
  (width) => {
    const seats = layOutSeats({ width, height: 240 }, nodes, rows, []);
    const positionOf = (node: number) => seats[node]!.place.at;
    for (const row of rows) {
      for (const from of row) {
        for (const to of row.filter((node) => node !== from)) {
          // An arrow without a bend is straight. Otherwise, check the line from each end to the bend.
          const bend = findBendPoint([from, to], seats) ?? positionOf(to);
          for (const thirdNode of row.filter((node) => node !== from && node !== to)) {
            for (const end of [from, to]) {
              expect(distanceFromLine(positionOf(thirdNode), positionOf(end), bend)).toBeGreaterThan(NODE_OUTER_RADIUS);
            }
          }
        }
      }
    }
  },
);
