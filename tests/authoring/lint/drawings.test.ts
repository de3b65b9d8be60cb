import { expect, test } from 'vitest';
import { lintFixtureAfter, fixturePaths } from '../fixture.ts';

const lintCover = (cover: object) =>
  lintFixtureAfter(({ module }) => void Object.assign(module, { cover: { meaning: 'A ferry crosses.', ...cover } }));
const ferry = { id: 'ferry', at: [200, 50] };

test('a wire may join nodes and points', () => {
  expect(lintCover({ isWide: true, nodes: [ferry], wires: [{ from: [20, 50], to: 'ferry' }] })).toEqual([]);
});

test('the linter reports every node that’s missing, duplicated or off the canvas', () => {
  expect(lintCover({ nodes: [{ ...ferry, at: [20, 50] }, ferry], wires: [{ from: 'ferry', to: 'pier' }] })).toEqual([
    `${fixturePaths.module}: cover.nodes[1].id: the drawing already has a node ferry`,
    `${fixturePaths.module}: cover.nodes[1].at: the canvas is 160 wide, unless the drawing has isWide`,
    `${fixturePaths.module}: cover.wires[0].to: the drawing has no node pier`,
  ]);
});
