import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

test.each([
  ['authoring/commands/field.ts --wirte', '--wirte'],
  ['build/commands/preview.ts --prot 80', '--prot'],
  ['build/commands/preview.ts --port eighty', 'eighty'],
])('`node %s` fails with a single line that names the bad argument', (command, badArgument) => {
  const { status, stderr } = spawnSync(process.execPath, command.split(' '), { encoding: 'utf8' });
  expect(status).toBe(1);
  expect(stderr.trim().split('\n')).toEqual([expect.stringContaining(badArgument)]);
});
