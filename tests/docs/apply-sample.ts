import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CodeBlock } from './code-blocks.ts';

/**
 * Applies a guide's code sample to a copy of the repository, as a reader would. A `diff` edits an existing file. Any
 * other sample creates its file.
 */
export function applySample(root: string, { language, file, text }: CodeBlock): void {
  if (file === undefined) return;
  const path = join(root, file);
  writeFileSync(path, language === 'diff' ? applyDiff(readFileSync(path, 'utf8'), text) : text);
}

/**
 * Applies a simplified diff, whose hunks are separated by blank lines. A hunk's context and removed lines (those
 * starting with a space or a minus) must appear in the file consecutively, and exactly once.
 */
export function applyDiff(original: string, diff: string): string {
  return diff.split(/\n\n/).reduce((source, hunk) => {
    const lines = hunk.split('\n').filter((line) => line !== '');
    const joinLinesExcept = (marker: string) =>
      lines.flatMap((line) => (line.startsWith(marker) ? [] : [`${line.slice(1)}\n`])).join('');
    const oldText = joinLinesExcept('+');
    const newText = joinLinesExcept('-');
    const matchCount = source.split(oldText).length - 1;
    if (matchCount !== 1) {
      throw new Error(`These lines are in the file ${matchCount} times instead of once:\n${oldText}`);
    }
    return source.replace(oldText, () => newText);
  }, original);
}
