import { join } from 'node:path';
import { expect, test } from 'vitest';
import { allSections } from '#authoring/course.ts';
import { allCodeBlockRuns } from '#authoring/real-servers/blocks/all-block-runs.ts';
import { loadCodeBlock } from '#authoring/real-servers/blocks/run-blocks.ts';
import { loadParsedCourse } from '#build/content/compiled-content.ts';
import { getSectionBlocks } from '#content/lessons/blocks.ts';

const root = join(import.meta.dirname, '../../..');
const sections = allSections(loadParsedCourse(root));

test('`npm run field` finds each script’s code block, even in a section made of steps', () => {
  for (const { block } of allCodeBlockRuns) expect(loadCodeBlock(root, block).lines).not.toEqual([]);
});

test('every block that claims to have been run has a script', () => {
  const executedRefs = sections.flatMap(({ value }) =>
    getSectionBlocks(value).flatMap((block) =>
      block.kind === 'code' && block.checked?.how === 'run' ? `${value.id}#${block.id}` : [],
    ),
  );
  expect(allCodeBlockRuns.map(({ block }) => block).toSorted()).toEqual(executedRefs.toSorted());
});
