/**
 * Adds the example module to a copy of our course, along with the writing guide's section and "question to ask".
 */
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { copyRepository, followGuide, runGuideCommand } from './follow-guide.ts';

const repoCopy = copyRepository();
const courseFolder = join(repoCopy, 'content/distributed-systems');

beforeAll(async () => {
  cpSync(join(repoCopy, 'examples/module'), courseFolder, { recursive: true });
  const track = JSON.parse(readFileSync(join(courseFolder, 'track.json'), 'utf8'));
  track.path.modules.push('5.4');
  writeFileSync(join(courseFolder, 'track.json'), JSON.stringify(track));
  await followGuide(repoCopy, 'docs/writing-content.md');
});

afterAll(() => rmSync(repoCopy, { recursive: true }));

test('the content check passes', async () => {
  expect(await runGuideCommand(repoCopy, 'npm run content:check -- --counts')).toContain('one-cell-at-a-time');
});

test('the Node tests that read the course pass', async () => {
  const output = await runGuideCommand(
    repoCopy,
    'npx vitest related authoring/parse/read-content.ts --run --reporter tap --project "core*" --project "rest*" --project site',
  );
  expect(output).toMatch(/^ok .*tests\/authoring\/course\.test\.ts/m);
});
