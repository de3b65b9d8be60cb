import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { CodeBlock } from './code-blocks.ts';

/**
 * Does to a copy of the repository what a reader does with the sample. A `diff` changes lines of a file that exists. Any
 * other sample begins a file, or continues the one that an earlier sample has begun.
 */
export function applySample(root: string, { language, file, text }: CodeBlock): void {
  if (file === undefined) return;
  const path = join(root, file);
  if (language === 'diff') writeFileSync(path, applyDiff(readFileSync(path, 'utf8'), text));
  else {
    mkdirSync(dirname(path), { recursive: true });
    appendFileSync(path, text);
  }
}

/**
 * Lines that begin with a space or a minus must be in the file exactly once, one after the other. An empty line of the
 * diff separates two places of the file.
 */
export function applyDiff(before: string, diff: string): string {
  return diff.split(/\n\n/).reduce((source, place) => {
    const lines = place.split('\n').filter((line) => line !== '');
    const withoutSign = (sign: string) =>
      lines.flatMap((line) => (line.startsWith(sign) ? [] : [`${line.slice(1)}\n`])).join('');
    const old = withoutSign('+');
    const changed = withoutSign('-');
    const found = source.split(old).length - 1;
    if (found !== 1) throw new Error(`These lines are in the file ${found} times instead of once:\n${old}`);
    return source.replace(old, () => changed);
  }, before);
}
