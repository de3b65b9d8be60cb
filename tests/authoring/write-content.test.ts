import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeContentFile } from '#authoring/write-content.ts';

test('rewriting a content file keeps the formatter’s layout', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-content-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const formattedJson = readFileSync(join(import.meta.dirname, '../../content/distributed-systems/track.json'), 'utf8');

  writeContentFile(join(folder, 'track.json'), JSON.stringify(JSON.parse(formattedJson), null, 2));

  expect(readFileSync(join(folder, 'track.json'), 'utf8')).toBe(formattedJson);
});
