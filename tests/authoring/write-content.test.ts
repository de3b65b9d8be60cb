import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeContentFile } from '#authoring/write-content.ts';

test('a command that writes a file of the course again leaves its layout as the formatter made it', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-content-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const formatted = readFileSync(join(import.meta.dirname, '../../content/distributed-systems/track.json'), 'utf8');

  writeContentFile(join(folder, 'track.json'), JSON.stringify(JSON.parse(formatted), null, 2));

  expect(readFileSync(join(folder, 'track.json'), 'utf8')).toBe(formatted);
});
