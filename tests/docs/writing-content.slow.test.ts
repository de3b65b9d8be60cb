import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { buildContent } from '#authoring/build-content.ts';
import { allCards } from '#authoring/course.ts';
import { readContent } from '#authoring/parse/read-content.ts';
import { findCodeBlocks } from './code-blocks.ts';

const root = resolve(import.meta.dirname, '../..');

test('the guide’s first card passes the content check in the file that the guide names', () => {
  const guide = readFileSync(join(root, 'docs/writing-content.md'), 'utf8');
  const card = findCodeBlocks(guide).find(({ language }) => language === 'json')!;
  const path = /`(content\/\S+\/cards\/\S+\.json)`/.exec(guide)![1];
  // A reader may already have pasted the card into the course.
  const files = readContent(root).map((file) =>
    file.path === path && !file.text.includes('"what-a-failover-is"')
      ? { ...file, text: file.text.replace('"cards": [', `"cards": [${card.text}`) }
      : file,
  );
  const { course, issues } = buildContent(root, files);
  expect(issues).toEqual([]);
  expect(allCards(course!).map(({ value }) => value.id)).toContain('what-a-failover-is');
});
