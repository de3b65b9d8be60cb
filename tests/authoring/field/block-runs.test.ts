import { join } from 'node:path';
import { expect, test } from 'vitest';
import { allSections } from '#authoring/course.ts';
import { allBlockRuns } from '#authoring/field/blocks/all-block-runs.ts';
import { findBlock } from '#authoring/field/blocks/run-blocks.ts';
import { parsedCourse } from '#build/compiled-content.ts';
import { blocksOf } from '#content/lessons/blocks.ts';

const root = join(import.meta.dirname, '../../..');
const sections = allSections(parsedCourse(root));

test('`npm run field` finds the block of each script, also in a section of steps', () => {
  for (const { block } of allBlockRuns) expect(findBlock(root, block).lines).not.toEqual([]);
});

test('each block that says it was run has a script', () => {
  const run = sections.flatMap(({ value }) =>
    blocksOf(value).flatMap((block) =>
      block.kind === 'code' && block.checked?.how === 'run' ? `${value.id}#${block.id}` : [],
    ),
  );
  expect(allBlockRuns.map(({ block }) => block).toSorted()).toEqual(run.toSorted());
});
