/** Adds the example module, and the guide's section and question to ask, to a copy of our course. */
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { copyRepository, followGuide, runGuideCommand } from './follow-guide.ts';

const copy = copyRepository();
const course = join(copy, 'content/distributed-systems');

beforeAll(async () => {
  cpSync(join(copy, 'examples/module'), course, { recursive: true });
  const track = JSON.parse(readFileSync(join(course, 'track.json'), 'utf8'));
  track.path.modules.push('5.4');
  writeFileSync(join(course, 'track.json'), JSON.stringify(track));
  await followGuide(copy, 'docs/writing-content.md');
});

afterAll(() => rmSync(copy, { recursive: true }));

test('the content check passes', async () => {
  expect(await runGuideCommand(copy, 'npm run content:check -- --counts')).toContain('one-cell-at-a-time');
});

test('the Node tests that read the course pass', async () => {
  const projects = ['pure', 'shared', 'page', 'isolated', 'site'].map((name) => `--project ${name}`).join(' ');
  const printed = await runGuideCommand(
    copy,
    `npx vitest related authoring/parse/read-content.ts --run --reporter tap ${projects}`,
  );
  expect(printed).toMatch(/^ok .*tests\/authoring\/course\.test\.ts/m);
});
